package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
	"vigie/watchlist/internal/items"
)

var (
	proseDate = regexp.MustCompile(`\b(\d\d?[./-]\d\d?[./-](\d\d){1,2}|\d{4}-\d\d-\d\d|(\d\d? )?\pL{3,9}\.? (19|20)\d\d)($|[^\w/-])`)
	// proseNumber matches a number with its series, also one that is written in groups.
	proseNumber = regexp.MustCompile(`\b(?:[A-Z]{1,2}[ /-])?[A-Z]*\d[A-Z\d]*(?:[ ./-]{1,2}\d[A-Z\d]*|[/-][A-Z][A-Z\d]*)*\b`)
	// These two match the folded words before a number: those that announce a further document, and those of any other number.
	furtherNumber = regexp.MustCompile(`^(and|or|et|ou|e)?$|\b(pass?[ea]?porte?|card|id|cni)( (no?|nr|number|numero))?$`)
	foreignNumber = regexp.MustCompile(`\b(tel\w*|phone|issue|ref|dossier|pv|case|box)( (no?|nr|number|numero))?$`)

	// labelledValue matches a clause that opens with what it gives. Its groups are a birth, a nationality, an alias and a document.
	labelledValue = regexp.MustCompile(`(?i)^(?:alt\. )?(?:(?:dob|date of birth)[: ]+(.+)|(?:nationality|citizen)[: ]+(.+)|` +
		`[af]\.k\.a\. '(.+)'|((?:(\pL+) )?(?:passe?port|national id\w*)\b[^\d]{0,45}\d.*))`)
	fullStop = regexp.MustCompile(`([\pL\d)]{4}|\))\. +(\p{Lu}\p{Ll})`)
)

// readDescribedNumbers reads a cell that describes each document in a sentence. err is what cell.Documents says of the whole cell.
func (r *Row) readDescribedNumbers(text Text, err *cell.Error) (all []watchlist.Document) {
	listed := items.Split(text.Value, ";\n")
	for _, item := range listed {
		documents, itemErr := findDocuments(strings.Trim(item, `"`))
		all = append(all, documents...)
		if itemErr != nil && documents != nil {
			r.keepUnread(text)
		} else if itemErr != nil && hasNumber(item) {
			r.noteUnread(text, itemErr)
		}
	}
	if len(all) == 0 && !slices.ContainsFunc(listed, hasNumber) {
		r.noteUnread(text, err)
	}
	return all
}

func hasNumber(text string) bool {
	return strings.ContainsAny(proseDate.ReplaceAllString(text, " "), digits)
}

// findDocuments returns the documents that a sentence names. With an error, the sentence has a number that is not among them.
func findDocuments(text string) (found []watchlist.Document, unread *cell.Error) {
	found, err := cell.Documents(text)
	if err != cell.ErrTwoNumbers && err != cell.ErrNumberWords {
		return found, err
	}
	text = proseDate.ReplaceAllString(text, " date $5")
	end := 0
	for _, at := range proseNumber.FindAllStringIndex(text, 2*watchlist.MaxDocuments) {
		number, label := text[at[0]:at[1]], joinWords(text[end:at[0]])
		if !docnum.Identifies(docnum.Normalise(number)) {
			continue
		}
		end = at[1]
		documents, _ := cell.Documents(number)
		if documents == nil || foreignNumber.MatchString(label) || len(found) > 0 && !furtherNumber.MatchString(label) {
			unread = err
			continue
		}
		for _, d := range documents {
			d.Type = cmp.Or(d.Type, cell.FindDocumentType(label))
			found = append(found, d)
		}
	}
	if found == nil {
		return nil, err
	}
	return found, unread
}

// readLabelledValues reads the clauses of a published table's free text that open with a label, as in "DOB 28 Jul 1963; Passport
// P0017003". The text stays among the facts, so what can't be read needs no warning.
func (r *Row) readLabelledValues() {
	for i := range r.table.columns {
		c := &r.table.columns[i]
		if !c.isProse {
			continue
		}
		text := r.readText(c)
		if !strings.Contains(text.Value, " ") {
			continue
		}
		text.Dates.Future = false
		for clause := range strings.SplitSeq(fullStop.ReplaceAllString(text.Value, "$1;$2"), ";") {
			if words := joinWords(clause); kinWord.MatchString(words) || bystanderWord.MatchString(words) {
				break // What follows may be about somebody else.
			}
			if m := labelledValue.FindStringSubmatch(strings.Trim(clause, " .\n")); m != nil {
				r.readLabelledValue(text.Dates, m)
			}
		}
	}
}

// readLabelledValue takes the groups of labelledValue.
func (r *Row) readLabelledValue(dates cell.Dates, m []string) {
	birth, nationality, alias, document, adjective := m[1], m[2], m[3], m[4], m[5]
	if !r.table.columns.has(Birth) {
		births, _, _ := dates.ReadBirths(birth)
		r.Births = appendMissing(r.Births, births...)
	}
	countries, _ := cell.Countries(nationality)
	r.addNationalities(countries)
	if len(r.Names) > 0 {
		r.Names = cell.AppendNames(r.Names, markWeak(cell.FullNames(alias))...)
	}
	if _, err := cell.Country(adjective); err != nil && !strings.EqualFold(adjective, "diplomatic") {
		return // A "stolen passport" has an innocent holder.
	}
	for _, item := range items.Split(document, "") {
		documents, _ := findDocuments(issuerCode.ReplaceAllString(item, ""))
		for _, d := range documents {
			d.Type = cmp.Or(d.Type, cell.FindDocumentType(document), string(IdentityCard))
			r.addDocument(d)
		}
	}
}

var (
	// proseHeader matches the result of splitHeader for the columns in which publishers write labelled values.
	proseHeader = regexp.MustCompile(`^((other |additional |identifying )?(information|remarks?|comments?\d?|notes?)|ids|)$`)
	kinWord     = regexp.MustCompile(`^(\w+ )?(wife|husband|spouse|son|daughter|brother|sister|associate|married)\b`)
	// issuerCode matches the end of "Passport, U00242309, TR", which would pass for a part of the number.
	issuerCode = regexp.MustCompile(`, [A-Z]{2}(,.*)?$`)
)
