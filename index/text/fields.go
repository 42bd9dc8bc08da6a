package text

import (
	"maps"
	"slices"
	"strings"
	"unicode"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/names"
	"vigie/watchlist/object"
)

// The fields of an entry, as queries and answers name them. watchlist.Details has more.
const (
	fieldName        = "name"
	fieldCase        = "case"
	fieldDocument    = "document"
	fieldNationality = "nationality"
	fieldBirth       = "birth"
	fieldCategory    = "category"
	fieldAuthority   = "authority"
	fieldCaveat      = "caveat"
	fieldParent      = "parent"
	fieldWarning     = "warning"
	fieldObject      = "object"
	fieldWithdrawn   = "withdrawn"
	fieldID          = "id"
	// Found only when the query names them: nearly every entry has their words.
	fieldAction = "action"
	fieldStatus = "status"
)

// allFields is the field of a word for which the query names none.
const allFields = "_all"

// weights of the fields in the order of answers: where a word is looked for most.
// Chosen, not measured.
var weights = weighDetails(map[string]int{
	fieldName: 4, fieldDocument: 4, fieldID: 4,
	fieldNationality: 2, fieldBirth: 2, fieldCategory: 2, fieldAuthority: 2,
	fieldCaveat: 1, fieldWithdrawn: 1, fieldAction: 1, fieldStatus: 1,
	fieldParent: 1, fieldWarning: 1, fieldObject: 2,
})

func weighDetails(weights map[string]int) map[string]int {
	for _, d := range watchlist.Details {
		if d.SearchedAs != "" {
			weights[d.SearchedAs] = d.Weight
		}
	}
	return weights
}

// Fields lists the fields that a query may name, sorted.
func Fields() []string {
	return slices.Sorted(maps.Keys(weights))
}

// contents is what is indexed of an entry: for each field its folded texts, with a textBreak between two.
type contents map[string]string

// addFolded adds a folded text to a field, unless it is empty.
func (c contents) addFolded(field, text string) {
	if text == "" {
		return
	}
	if before := c[field]; before != "" {
		text = before + " " + textBreak + " " + text
	}
	c[field] = text
}

// usualFields is how many fields an entry from an office's list fills.
const usualFields = 14

// contentsOf gives what is indexed of an entry. Photos and templates are not.
func contentsOf(e *watchlist.Entry) contents {
	texts := make(contents, usualFields)
	add := func(field string, values ...string) {
		for _, v := range values {
			texts.addFolded(field, foldText(v))
		}
	}
	// number adds a number as it is written and without its separators.
	number := func(field, v string) {
		text := foldText(v)
		texts.addFolded(field, text)
		if strings.Contains(text, " ") {
			texts.addFolded(field, joined(strings.Fields(text)))
		}
	}
	for _, n := range e.Names {
		add(fieldName, n.Full)
		if !latin(n.Full) {
			add(fieldName, names.Fold(n.Full))
		}
	}
	for _, d := range watchlist.Details {
		if d.SearchedAs == fieldCase {
			number(fieldCase, *d.Of(e))
		} else if d.SearchedAs != "" {
			add(d.SearchedAs, *d.Of(e))
		}
	}
	for _, reference := range e.References {
		number(fieldCase, reference)
	}
	for _, d := range e.Documents {
		number(fieldDocument, d.Number)
		if n := docnum.Read(d.Number); n.Bare != n.Written {
			add(fieldDocument, n.Bare)
		}
		add(fieldDocument, string(d.Issuer))
	}
	for _, c := range e.Nationalities {
		add(fieldNationality, string(c))
	}
	for _, b := range e.Births {
		add(fieldBirth, b.From.String(), b.To.String(), b.Place)
	}
	add(fieldCategory, string(e.Category))
	add(fieldAuthority, e.Origin.Authority, string(e.Origin.Country))
	add(fieldCaveat, e.Caveats...)
	add(fieldParent, e.Parents.Father, e.Parents.Mother)
	for _, w := range e.Warnings {
		add(fieldWarning, string(w))
	}
	for _, o := range e.Objects {
		number(fieldObject, o.Value)
		add(fieldObject, object.Keys(o)...)
	}
	add(fieldWithdrawn, e.WithdrawnReason)
	add(fieldID, string(e.ID))
	add(fieldAction, string(e.Action))
	add(fieldStatus, string(e.Status))
	return texts
}

// latin reports whether all letters of a name are Latin.
func latin(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(unicode.Latin, r) })
}
