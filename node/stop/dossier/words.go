package dossier

import (
	"cmp"
	"fmt"
	"strings"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// nameModel returns the French for a key of a search's versions.
func nameModel(key string) string { return cmp.Or(texts.Find("court_model", key).French, Word(key)) }

// Word returns the French for a code, or the code itself if it is unknown. A code may have a value, as in
// "verdict=confirmed".
func Word(code any) string {
	s := fmt.Sprint(code)
	if what, value, ok := strings.Cut(s, "="); ok {
		return Word(what) + " : " + Word(value)
	}
	return cmp.Or(texts.Find("court", s).French, texts.Label(s).French, s)
}

// describeEntry returns the texts of an entry's description by their French labels.
func describeEntry(e *watchlist.Entry) map[string]string {
	byLabel := map[string]string{}
	for _, d := range watchlist.DescriptionDetails {
		if text := *d.Of(e); text != "" {
			byLabel[texts.Find("column", d.Key).French] = text
		}
	}
	return byLabel
}
