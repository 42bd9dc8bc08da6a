package edition

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/list/entrytest"
)

func TestEveryEntryFieldHasItsPlaceInALineThatComesAgain(t *testing.T) {
	view := func(e *watchlist.Entry) any { return Diff(&watchlist.Entry{}, e, EntryFields) }
	entrytest.CheckShown(t, "EntryFields", view, entrytest.LeftOut{
		"the node sets them":                          "ID Origin Revision CreatedAt UpdatedAt Extensions Creation Corrected",
		"the importer has a step of its own for each": "Faces Person Source References WithdrawnReason",
		"only administrators decide it":               "AlertOverride",
	})
}
