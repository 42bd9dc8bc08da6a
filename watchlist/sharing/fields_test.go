package sharing_test

import (
	"testing"

	"vigie/watchlist/list/entrytest"
	"vigie/watchlist/sharing"
)

func TestEveryEntryFieldHasItsPlaceInAServicesPart(t *testing.T) {
	// For all groups Part returns the entry itself, so one is held back.
	part := sharing.Part(entrytest.MakeFull(t), sharing.Whole&^sharing.Objects)
	entrytest.CheckCarried(t, "Part", part, entrytest.LeftOut{
		"its group is held back here":            "Objects",
		"they belong to the owner's own program": "References",
		"only the state machine reads them":      "Creation Corrected",
	}.ListFields())
}
