package manifest

import (
	"slices"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist/cell"
	"vigie/watchlist/roster"
	"vigie/watchlist/sheet"
)

// These patterns match folded texts. The words are model-written.
var (
	// replacedThing matches a remark that may be about a paper or a seat, and not about who travels.
	replacedThing = lazyregexp.New(`\b(?:billet|ticket|bilhete|pass?[ea]?porte?|cni|carte|card|siege|seat|cabine?|repas|meal)\b`)
	remarkHeader  = lazyregexp.New(`\b(?:obs|observ\w*|remar\w*|comm?ent\w*|not[ea]s?)\b`)
)

var (
	capitalisedWords = lazyregexp.New(`\p{Lu}[\pL'’-]+ \p{Lu}[\pL'’-]+`)
	// personInRemark matches a name that is written like "Awa SOW" behind other words, and any name behind an arrow.
	personInRemark = lazyregexp.New(`\S (?:\p{Lu}\p{Ll}+ \p{Lu}{2,}|\p{Lu}{2,} \p{Lu}\p{Ll}+)|` +
		`(?:[-=]>|→) ?` + capitalisedWords.String())
)

// replacementStems are the folded beginnings of words that announce a replacement. The list is model-written.
var replacementStems = strings.Split("remplac,rempl.,replac,reempla,substitu,sustitu,swapped,a la place,a sa place,au lieu d,instead,"+
	"in place of,his place,her place,em vez d,en vez d,no lugar d,en lugar d,seu lugar,cede a,cedee a,cedido a,revendu,utilise par,"+
	"name change,changement de nom,given to,sold to,transferred to,used by,بدلا,بديل,استبد", ",")

func hasReplacementWord(folded string) bool {
	return slices.ContainsFunc(replacementStems, func(stem string) bool {
		at := strings.Index(folded, stem)
		return at == 0 || at > 0 && folded[at-1] < 'a'
	})
}

// saysReplaced reports whether a text says that one person travels in another's place.
func saysReplaced(text string) bool {
	folded := cell.Fold(text)
	return hasReplacementWord(folded) && (!replacedThing.MatchString(folded) || capitalisedWords.MatchString(text))
}

// warnOfReplacement warns if a row says that its traveller was replaced, or has a remark that names somebody in any other words.
func (p *Person) warnOfReplacement(row *roster.Row, columns *unreadColumns) {
	isReplaced := slices.ContainsFunc(row.Cells, saysReplaced)
	for _, text := range row.Remarks {
		isReplaced = isReplaced || saysReplaced(text.Value) || personInRemark.MatchString(text.Value)
	}
	for _, text := range row.Texts(roster.Unused) {
		c := columns.get(row.Sheet, text.Column)
		yes, isAnswer := sheet.Yes(text.Value)
		isFilledIn := c.replacementHeader && (yes || !isAnswer)
		namesSomebody := c.remarkHeader && personInRemark.MatchString(text.Value)
		isReplaced = isReplaced || isFilledIn || namesSomebody
	}
	if isReplaced {
		p.warn(warnReplaced(row.Line))
	}
}

// listReplacementNotes returns a traveller without a name for each skipped line that announces a replacement.
func listReplacementNotes(book *sheet.Book, skipped []roster.Problem) (persons []Person) {
	for _, note := range skipped {
		if slices.ContainsFunc(book.Sheets, func(s sheet.Sheet) bool {
			at, found := slices.BinarySearchFunc(s.Rows, note.Line, func(row sheet.Row, line int) int { return row.Line - line })
			return found && (note.Sheet == "" || note.Sheet == s.Name) && saysReplaced(strings.Join(s.Rows[at].Cells, " "))
		}) {
			persons = append(persons, Person{Sheet: note.Sheet, Line: note.Line, Warnings: []Warning{warnReplaced(note.Line)}})
		}
	}
	return persons
}
