package roster

import (
	"cmp"
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
)

var (
	proseDate = lazyregexp.New(`\b(\d\d?[./-]\d\d?[./-](\d\d){1,2}|\d{4}-\d\d-\d\d|(\d\d? )?\pL{3,9}\.? (19|20)\d\d)($|[^\w/-])`)
	// proseNumber matches a number with its series, also one that is written in groups.
	proseNumber = lazyregexp.New(`\b(?:[A-Z]{1,2}[ /-])?[A-Z]*\d[A-Z\d]*(?:[ ./-]{1,2}\d[A-Z\d]*|[/-][A-Z][A-Z\d]*)*\b`)
	// These two match the folded words before a number: those that announce a further document, and those of any other number.
	furtherNumber = lazyregexp.New(`^(and|or|et|ou|e)?$|\b(pass?[ea]?porte?|card|id|cni)( (no?|nr|number|numero))?$`)
	foreignNumber = lazyregexp.New(`\b(tel\w*|phone|issue|ref|dossier|pv|case|box)( (no?|nr|number|numero))?$`)
)

// readDescribedNumbers reads a cell that describes each document in a sentence. err is what cell.Documents says of the whole cell.
func (r *Row) readDescribedNumbers(text Text, err *cell.Error) (all []watchlist.Document) {
	listed := cell.SplitItems(text.Value, ";\n")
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
