package manifest

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// maxTypedLine is the length in bytes of the longest line of a typed manifest.
const maxTypedLine = 1000

var (
	// lineNumber matches the number or the bullet that a line begins with. Either group is the rest of the line.
	lineNumber = lazyregexp.New(`^(?:(?:[Nn]° ?)?\d{1,4}(?: ?[-–.)/:°]+\s*| +)|[-–•*·]\s*)(\pL.*)|^\d{1,3}[.)]\s+(.+)`)
	// tableLine matches a line that a program has written: its separators have no space behind them.
	tableLine = lazyregexp.New(`[;,|]\S|\t`)
	// titleLine matches the folded beginning of a line about the journey, and roleLabel what may stand before a name.
	titleLine = lazyregexp.New(`^(?:(?:list[ea]?|manif\w+|passag\w+|passengers?|voyageurs|bus|ferry|vol|flight|depart\w*|dat[ea]|` +
		`nom[es]?|names?)\b|[\pL ]+:)`)
	roleLabel = lazyregexp.New(`(?i)^(?:` + crewWords + `|nome?|name|passager|passenger)[ \d]*: *`)
	// nameEnd matches the first separator or number behind a name, and pieceEnd any separator.
	pieceEnd = lazyregexp.New(`[,;\t|]| [-–—/] | \d\d?[.)] `)
	nameEnd  = lazyregexp.New(pieceEnd.String() + `|\([^)]*\d|(?:\b[A-Z] )?[\pL+]*\d`)
	// detailWord matches the folded words between a name and a number, beside the types of document.
	detailWord = lazyregexp.New(`^(?:[mfh]|n[°ºo]?|ne\(?e?\)?|le|born|on|dob|ddn|tel|)$`)
	bornBefore = lazyregexp.New(`\b(?:nee?|born|nas?cid[oa]|dob|ddn|naissance)\b[^\d,;]*$`)
)

// typedHeaders head the table that typed lines are turned into. It is only read.
var typedHeaders = []string{"Full name", "Date of birth", "Document number", "Remarks"}

// typedLine is what a line of a typed manifest says.
type typedLine struct {
	name, birth, numbers, rest string
	isNumbered                 bool
}

// lacksHeaders reports whether the table reader found no headers, or took a title or a traveller for them.
func lacksHeaders(list *roster.List) bool {
	understood := 0
	for _, c := range list.Columns {
		if len(findNumbers(c.Header)) > 0 {
			return true
		}
		if columnFields[c.Field] != "" {
			understood++
		}
	}
	hasProblems := slices.ContainsFunc(list.Rows, func(row roster.Row) bool {
		line := strings.Join(row.Cells, "")
		isSentence := len(row.Cells) == 1 && (lineNumber.MatchString(line) || len(findNumbers(line)) > 0)
		return isSentence || len(row.Problems) > 0
	})
	return understood == 0 || understood == 1 && hasProblems
}

// tabulateTyped turns a text with one traveller a line into a table, and lists its titles. The book is nil for any other text.
func tabulateTyped(file []byte, today time.Time) (book *sheet.Book, titles []roster.Problem) {
	text, err := sheet.Text(file)
	if err != nil {
		return nil, nil
	}
	rows := []sheet.Row{{Cells: typedHeaders}}
	number, travellers := 0, 0
	for line := range strings.Lines(string(text)) {
		number++
		line = strings.TrimSpace(strings.ReplaceAll(line, "\u00a0", " "))
		if len(line) > maxTypedLine || len(rows) > 2*MaxPersons {
			return nil, nil
		}
		if len(cell.Words(line)) == 0 {
			continue
		}
		t := parseTypedLine(line, today)
		if t.isTitle(line) {
			titles = append(titles, roster.Problem{Line: number})
			continue
		}
		isName := capitalisedWords.MatchString(t.name) && len(strings.Fields(t.name)) < 7
		isPerson := isName || t.name != "" && t.birth+t.numbers != ""
		if t.isNumbered || isPerson && !tableLine.MatchString(line) {
			travellers++
		}
		if t.name+t.birth+t.numbers == "" {
			t.name = "?" // The line stays a traveller's, and is not taken for a remark on the one above.
		}
		rows = append(rows, sheet.Row{Line: number, Cells: []string{t.name, t.birth, t.numbers, t.rest}})
	}
	if 2*travellers < len(rows) {
		return nil, nil
	}
	return &sheet.Book{Format: "csv", Sheets: []sheet.Sheet{{Rows: rows}}}, titles
}

// isTitle reports whether a line is about the journey. A line in doubt is searched.
func (t typedLine) isTitle(line string) bool {
	_, labelled, _ := strings.Cut(line, ":")
	if t.isNumbered || t.birth != "" || capitalisedWords.MatchString(labelled) || roleLabel.MatchString(line) || saysReplaced(line) {
		return false
	}
	if t.numbers != "" && cell.FindDocumentType(line) != "" {
		return false
	}
	return titleLine.MatchString(cell.Fold(line)) || roster.IsFooter([]string{line})
}

func parseTypedLine(line string, today time.Time) (t typedLine) {
	if m := lineNumber.FindStringSubmatch(line); m != nil {
		line, t.isNumbered = m[1]+m[2], true
	}
	t.name, t.rest = cutTypedName(roleLabel.ReplaceAllString(line, ""))
	for _, at := range dateInText.FindAllStringIndex(t.rest, -1) {
		date, before := t.rest[at[0]:at[1]], cell.Fold(t.rest[:at[0]])
		// A date behind a document may be that of its issue, and a wrong birth could rule a listed person out.
		isFirstDetail := !strings.ContainsFunc(before, unicode.IsDigit) && cell.FindDocumentType(before) == ""
		standsAlone := strings.TrimRight(before, ",;-–|") != before
		isLikely := (isFirstDetail || standsAlone) && t.birth == "" && isOldDate(date, today)
		if isLikely || bornBefore.MatchString(before) {
			t.birth = date
		}
	}
	numbers := watchlist.Map(findNumbers(t.rest), func(n labelledNumber) string { return n.number })
	t.numbers = strings.Join(numbers, " / ")
	return t
}

// cutTypedName returns the name that a line begins with, and the rest. A further name joins the first one behind "et", which the
// table reader takes for several persons.
func cutTypedName(line string) (name, rest string) {
	name, rest = cutWords(line)
	if next, after := cutWords(strings.TrimLeft(rest, ",;\t|-–—/ ")); next != "" && !isDetail(next) {
		isSurname := !strings.Contains(name, " ") || name == strings.ToUpper(name) && next != strings.ToUpper(next) && isCapitalised(next)
		if isSurname {
			name, rest = name+" "+next, after
		}
	}
	for _, piece := range pieceEnd.Split(rest, -1) {
		other, _ := cutWords(piece)
		if strings.Contains(other, " ") && isCapitalised(other) && !isDetail(other) {
			name += " et " + other
		}
	}
	return name, strings.TrimSpace(rest)
}

// cutWords cuts a text before its first separator or number, and before the labels of that number.
func cutWords(text string) (words, rest string) {
	at := nameEnd.FindStringIndex(text)
	if at == nil {
		return strings.TrimSpace(text), ""
	}
	words = strings.TrimRight(text[:at[0]], " ")
	for endsAtNumber := unicode.IsDigit(rune(text[at[1]-1])); endsAtNumber && words != ""; {
		from := strings.LastIndex(words, " ") + 1
		last := words[from:]
		followsName := last == strings.ToLower(last) && capitalisedWords.MatchString(words)
		isLabel := detailWord.MatchString(strings.Trim(cell.Fold(last), ".:-")) || cell.FindDocumentType(last) != ""
		if !followsName && !isLabel {
			break
		}
		words = strings.TrimRight(words[:from], " ")
	}
	return strings.TrimSpace(words), text[len(words):]
}

// isDetail reports whether some words are a sex, a nationality or a type of document.
func isDetail(words string) bool {
	_, err := cell.Countries(words)
	return err == nil || detailWord.MatchString(cell.Fold(words)) || cell.FindDocumentType(words) != ""
}

func isCapitalised(words string) bool {
	return !slices.ContainsFunc(strings.Fields(words), func(word string) bool { return strings.IndexFunc(word, unicode.IsUpper) != 0 })
}
