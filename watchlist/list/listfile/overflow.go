package listfile

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"vigie/watchlist"
)

// shorten returns a text of at most limit characters.
func shorten(text string, limit int) string {
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	return string([]rune(text)[:limit-1]) + "…"
}

// overflow collects the values of a table's person for which an entry has no room.
type overflow struct {
	pointers, texts []string
}

func (o *overflow) cutText(pointer string, text *string, limit int) {
	if short := shorten(*text, limit); short != *text {
		o.pointers = append(o.pointers, pointer)
		o.texts = append(o.texts, *text)
		*text = short
	}
}

// takeOddAlias collects an alias that an entry can't have as a name, and reports whether it is one.
func (o *overflow) takeOddAlias(n watchlist.Name) bool {
	isName := strings.ContainsFunc(n.Full, unicode.IsLetter) && utf8.RuneCountInString(n.Full) <= watchlist.MaxName
	if isName || n.Kind == watchlist.NamePrimary {
		return false
	}
	o.pointers = append(o.pointers, "/names")
	o.texts = append(o.texts, n.Full)
	return true
}

func cutList[T any](o *overflow, pointer string, list []T, limit int, format func(T) string) []T {
	if len(list) <= limit {
		return list
	}
	rest := watchlist.Map(list[limit:], format)
	o.pointers = append(o.pointers, pointer)
	o.texts = append(o.texts, strings.Join(rest, "; "))
	return list[:limit]
}

// moveOverflow puts what exceeds an entry's limits among the facts, as far as those have room, and warns of it.
func (l *List) moveOverflow(r *Record) {
	var o overflow
	e := &r.Entry
	e.Names = slices.DeleteFunc(e.Names, o.takeOddAlias)
	e.Names = cutList(&o, "/names", e.Names, watchlist.MaxNames, func(n watchlist.Name) string { return n.Full })
	e.Births = cutList(&o, "/births", e.Births, watchlist.MaxBirths, func(b watchlist.Birth) string { return b.From.String() })
	e.Documents = cutList(&o, "/documents", e.Documents, watchlist.MaxDocuments, func(d watchlist.Document) string { return d.Number })
	for i := range e.Births {
		o.cutText("/births", &e.Births[i].Place, watchlist.MaxShort)
	}
	o.cutText("/offence", &e.Offence, watchlist.MaxText)
	o.cutText("/legal_basis", &e.LegalBasis, watchlist.MaxText)
	for _, d := range watchlist.DescriptionDetails {
		o.cutText("/"+d.Key, d.Of(e), d.Limit)
	}
	if o.texts != nil {
		e.Facts = strings.TrimSpace(e.Facts + "\n" + strings.Join(slices.Compact(o.texts), "\n"))
	}
	o.cutText("/facts", &e.Facts, watchlist.MaxText)
	for _, pointer := range slices.Compact(o.pointers) {
		l.Warnings = append(l.Warnings, Problem{Line: r.Line, Field: pointer, Code: "value_cut", Detail: "this is more than an entry " +
			"holds: the rest is not compared, and is kept among the facts as far as they have room"})
	}
}
