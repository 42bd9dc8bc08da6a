package manifest

import (
	"slices"
	"strings"

	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/names"
)

// WasReferredAs reports whether a referred traveller has the name, the birth and the documents that the manifest gives for p. The
// traveller may have more, which the desk has added. Without a document it takes a true day of birth: namesakes share a name, and
// often a year or a register's default day.
func (p *Person) WasReferredAs(t *watchlist.Traveller) bool {
	birth := p.Birth.From.String()
	hasTrueDay := p.Birth.From.Day != 0 && !p.Birth.From.IsRegisterDefault()
	if !hasTrueDay && len(p.Documents) == 0 {
		return false
	}
	if birth != "" && birth != t.Birth {
		return false
	}
	for _, d := range p.Documents {
		hasNumber := func(shown watchlist.TravellerDocument) bool {
			return docnum.Normalise(shown.Number) == docnum.Normalise(d.Number)
		}
		if !slices.ContainsFunc(t.Documents, hasNumber) {
			return false
		}
	}
	if len(p.Names) == 0 {
		return len(p.Documents) > 0
	}
	return slices.ContainsFunc(t.Names, func(name string) bool { return slices.Equal(sortWords(name), sortWords(p.Names[0].Full)) })
}

// sortWords returns the words of a name without case and accents, and in one order: a passport has the surname first.
func sortWords(name string) []string {
	return slices.Sorted(strings.FieldsSeq(names.Fold(name)))
}
