package cell

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/country"
	"vigie/watchlist/docnum"
)

// The errors of document numbers.
var (
	ErrRounded  = &Error{"number_rounded", "a spreadsheet has rounded this number: format the column as text, and enter the number again"}
	ErrDecimals = &Error{
		"number_decimals", "a spreadsheet has given this number decimals, and taken away any 0 at its beginning: format the column as text",
	}
	ErrTwoNumbers  = &Error{"number_several", "two document numbers stand in one cell: separate them with / and leave out the words"}
	ErrNumberWords = &Error{"number_words", "there are words beside the document number: leave the number alone"}
	ErrNoNumber    = &Error{"number_missing", "a word stands in place of the number: give the number, or clear the cell"}
	ErrNumberDate  = &Error{"number_date", "a date stands in place of the number: check the column, and format it as text"}
)

const wholeNumber = `(?:[A-Za-z]{1,3}\d{6,}[A-Z]?|[A-Z]{1,2} \d{6,}|\d{7,}[A-Z]?|\d\d[A-Z]{2}\d{5}|[A-Z]\d[A-Z\d]{7})`

var (
	exponent = lazyregexp.New(`^[0-9]([.,][0-9]+[eE][+]?|[eE][+])[0-9]+$`)
	decimals = lazyregexp.New(`^[0-9]+[.,]0{1,2}$`)
	onlyDate = lazyregexp.New(`^(\d\d?/\d\d?/(19|20)\d\d|(19|20)\d\d-\d\d-\d\d)$`)
	plain    = lazyregexp.New(`^[A-Z]{0,2}[0-9]*[1-9][0-9]*$`)
	// numberSeparator matches what people write between two numbers, and rangeSeparator between the ends of a run.
	numberSeparator = lazyregexp.New(`(?i)[/;,|&+\n]|\s(et|ou|and|or|e)\s`)
	rangeSeparator  = lazyregexp.New(`(?i)\s([-–]|à|a|au|to|até)\s`)
	// spacedNumbers has the gap between two numbers as its group. No single number is written in groups that long.
	spacedNumbers = lazyregexp.New(`\b` + wholeNumber + `(\s+)` + wholeNumber + `\b`)
	// digitGroups matches a number among remarks.
	digitGroups = lazyregexp.New(`\pL?[0-9][0-9 .-]*`)
	// strayWords matches words that remain within a number, or a date that remains of the words.
	strayWords = lazyregexp.New(`[:°º№]|\(\pL{2}|\p{Ll}\)|^\d\d\.\d\d\.[12]\d{3}$|(^|[^\pL\pN])(\p{Ll}{3,}|\pL{5,})([^\pL\pN]|$)`)
)

// Documents reads the document numbers of a cell without their labels and remarks: "CNI n° 1751198401238",
// "A04817297 du 12/03/2020", "A0123456 / A0234567". Type and Issuer are set where a label or remark names them.
func Documents(text string) ([]watchlist.Document, *Error) {
	if plain.MatchString(text) {
		return []watchlist.Document{{Number: text}}, nil
	}
	text = strings.TrimPrefix(docnum.Digits(text), "'")
	switch {
	case Empty(text) || strings.Trim(text, "0 .-") == "":
		return nil, nil
	case onlyDate.MatchString(text):
		return nil, ErrNumberDate
	case exponent.MatchString(text):
		return nil, ErrRounded
	}
	if listed := splitListed(text); len(listed) > 0 && listed[0] != text {
		return readListed(listed)
	}
	parts := slices.DeleteFunc(numberSeparator.Split(text, watchlist.MaxDocuments+1),
		func(s string) bool { return strings.TrimSpace(s) == "" })
	if len(parts) < 2 || countNumbers(parts) < len(parts) || slices.ContainsFunc(parts[1:], isRemark) {
		parts = []string{text}
	}
	var out []watchlist.Document
	for _, part := range parts {
		d, err := readDocument(strings.TrimSpace(part))
		if err != nil {
			return nil, err
		}
		out = append(out, d)
	}
	return out, nil
}

// splitListed cuts a text at the numbers of its items, or else between two whole numbers that only a space parts.
func splitListed(text string) []string {
	listed := SplitItems(text, "")
	if len(listed) != 1 {
		return listed
	}
	var parts []string
	text = listed[0]
	for len(parts) < watchlist.MaxDocuments {
		at := spacedNumbers.FindStringSubmatchIndex(text)
		if at == nil {
			break
		}
		parts = append(parts, text[:at[2]])
		text = text[at[3]:]
	}
	return append(parts, text)
}

// readListed reads the items of a cell.
func readListed(listed []string) (all []watchlist.Document, _ *Error) {
	if len(listed) > watchlist.MaxDocuments {
		return nil, ErrTwoNumbers
	}
	for _, item := range listed {
		documents, err := Documents(item)
		if err != nil {
			return nil, err
		}
		all = append(all, documents...)
	}
	return all, nil
}

// isRemark reports whether a text has no number of its own, although it has digits: "délivré le 12.03.2020".
func isRemark(text string) bool {
	_, err := readDocument(strings.TrimSpace(text))
	return err != nil || onlyDate.MatchString(strings.ReplaceAll(strings.TrimSpace(text), ".", "/"))
}

func readDocument(text string) (watchlist.Document, *Error) {
	if at := strings.IndexAny(text, "0123456789"); at > len("sid ") && text[at-1] == ' ' {
		if DocumentTypes.loadPhrases()[strings.TrimSuffix(key(text[:at]), " n")] == "other" { // docnum knows no such labels
			d, err := readDocument(text[at:])
			d.Type = "other"
			return d, err
		}
	}
	number, remarks := docnum.Cut(text)
	number = strings.TrimPrefix(strings.TrimRight(strings.TrimSpace(number), "."), "no ") // A series is in capitals.
	several := max(countNumbers(numberSeparator.Split(number, -1)), countNumbers(rangeSeparator.Split(number, -1)))
	switch {
	case !strings.ContainsAny(number, "0123456789"):
		return watchlist.Document{}, ErrNoNumber
	case exponent.MatchString(number):
		return watchlist.Document{}, ErrRounded
	case decimals.MatchString(number):
		return watchlist.Document{}, ErrDecimals
	case several+countNumbers(digitGroups.FindAllString(remarks, -1)) > 1:
		return watchlist.Document{}, ErrTwoNumbers
	case strayWords.MatchString(number):
		return watchlist.Document{}, ErrNumberWords
	}
	label, _, _ := strings.Cut(text, number)
	if bare := docnum.Read(text).Bare; !strings.HasSuffix(bare, docnum.Normalise(number)) {
		label += " " + strings.TrimSuffix(docnum.Normalise(number), bare)
		number = bare
	}
	d := watchlist.Document{Number: number, Type: FindDocumentType(label)}
	for _, word := range Words(label + " " + remarks) {
		if code := watchlist.Country(strings.ToUpper(word)); len(word) == 3 && strings.Contains(text, string(code)) &&
			country.Assigned(code) {
			d.Issuer = code
		}
	}
	if countries, err := Countries(strings.Trim(remarks, "()[] ")); err == nil && len(countries) == 1 && len(remarks) > 3 {
		d.Issuer = countries[0]
	}
	return d, nil
}

// countNumbers counts the texts that could each be a whole document number.
func countNumbers(texts []string) (n int) {
	return watchlist.Count(texts, func(s string) bool { return docnum.Identifies(docnum.Normalise(s)) })
}
