package text

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
)

func TestEveryEntryFieldHasItsPlaceInTheTextIndex(t *testing.T) {
	view := func(e *watchlist.Entry) any { return contentsOf(e) }
	entrytest.CheckShown(t, "the text index", view, entrytest.LeftOut{
		"they are no words to search for":    "Revision Sex Faces Specimen Issued ReviewBy ExpiresAt CreatedAt UpdatedAt",
		"they serve the keeping of the list": "ReleasableTo Extensions Distinct Creation AlertOverride Source End Person Corrected",
	})
}
