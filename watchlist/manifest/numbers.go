package manifest

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

var (
	dateInText = lazyregexp.New(`(?i)\b(?:\d\d?[./-]\d\d?[./-](?:\d\d){1,2}|\d{4}[/-]\d\d[/-]\d\d|` +
		`\d\d?(?:er)?[ -]?(?:jan|f[eé][bv]|ma[riy]|a[bpv]r|ju[iln]|a[ogu]|se[pt]|o[cu]t|nov|d[eéi][cz])\pL{0,6}\.?[ -]?(?:\d\d){1,2})\b`)
	// lostNumber matches what a spreadsheet leaves of a number that is too long for it.
	lostNumber = lazyregexp.New(`^(?:\d[.,]\d+[eE]\+?\d+|##+)$`)
	// beforeNextNumber matches a number that may have run into an age, a seat or a phone. Its group is the number alone.
	beforeNextNumber = lazyregexp.New(`^(.*?\d{5}|.*\d{3}) \d\d?\b`)
	// numberInText matches a number with the letters of its series, or digits in groups.
	numberInText = lazyregexp.New(`\b[A-Za-z]{1,4}\d{6}[A-Za-z\d]*|\b\d{8}[A-Za-z\d]*|` +
		`\+?\b(?:[A-Z]{1,2}[ -])?[A-Za-z]*\d[A-Za-z\d]*(?:[ .-]\d+\b)*`)
)

// labelledNumber is a number within a text, with the words that stand before it.
type labelledNumber struct{ label, number string }

// findNumbers returns the numbers in a text that may be a document's. It leaves out dates, and what is called a phone or a ticket.
func findNumbers(text string) (found []labelledNumber) {
	if countDigits(text) < 4 { // Most cells are spared the slow patterns.
		return nil
	}
	text = dateInText.ReplaceAllString(docnum.Digits(text), ";")
	from := 0
	for _, at := range numberInText.FindAllStringIndex(text, 10*MaxDocuments) {
		before := text[from:at[0]]
		n := labelledNumber{before[strings.LastIndexAny(before, ",;")+1:], text[at[0]:at[1]]}
		from = at[1]
		isOther := cell.FindDocumentType(n.label) == "" && otherHeader.MatchString(cell.Fold(n.label))
		if !isOther && n.number[0] != '+' && docnum.Identifies(docnum.Normalise(n.number)) {
			found = append(found, n)
			if m := beforeNextNumber.FindStringSubmatch(n.number); m != nil && docnum.Identifies(docnum.Normalise(m[1])) {
				found = append(found, labelledNumber{n.label, m[1]})
			}
		}
	}
	return found
}

func countDigits(text string) (digits int) {
	for _, r := range text {
		if unicode.IsDigit(r) {
			digits++
		}
	}
	return digits
}

// addNumberCell searches a cell of a column that only its values show to hold document numbers. It reports whether all was read.
func (p *Person) addNumberCell(text roster.Text) bool {
	documents, err := cell.Documents(text.Value)
	for _, d := range documents {
		p.addFoundDocument(d)
	}
	isWord := err == cell.ErrNoNumber && !sheet.Failed(text.Value)
	if err != nil && !isWord {
		p.warn(warnColumnUnread(FieldDocument, text.Column, p.Line))
	}
	return err == nil
}

// addStrayNumbers searches the document numbers in a cell that is meant for something else. A number counts if the cell calls it a
// document's, or if it looks like one and the traveller has no other.
func (p *Person) addStrayNumbers(text roster.Text, lacksDocument bool, today time.Time) {
	for _, n := range findNumbers(text.Value) {
		d := watchlist.Document{Type: cell.FindDocumentType(n.label), Number: n.number}
		isAnnounced := cell.FindDocumentType(text.Column) != "" && !strings.Contains(cell.Fold(text.Column), "boarding")
		looksLikeOne := lacksDocument && (isAnnounced ||
			cell.GuessColumn(text.Column+" "+n.label, slices.Values([]string{n.number}), today) == cell.DocumentNumbers)
		if d.Type != "" || looksLikeOne {
			p.addFoundDocument(d)
		}
	}
}

// addBareNumbers searches each number without the codes around it too.
func (p *Person) addBareNumbers() {
	for _, d := range p.Documents {
		if number, ok := cell.TrimAffixes(d.Number); ok {
			d.Number = number
			p.addFoundDocument(d)
		}
	}
}

// addFoundDocument adds a document unless the person has its number already.
func (p *Person) addFoundDocument(d watchlist.Document) {
	d.Type = cmp.Or(d.Type, "other")
	number := docnum.Read(d.Number).Bare
	if !slices.ContainsFunc(p.Documents, func(have watchlist.Document) bool { return docnum.Read(have.Number).Bare == number }) {
		p.addDocument(d, p.Line)
	}
}
