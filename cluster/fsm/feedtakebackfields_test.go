package fsm

import (
	"strings"
	"testing"

	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/list/entrytest"
	"vigie/watchlist/sharing"
)

// A new field of Entry fails this test until a recipient's copy brings it back, or it is named here as staying home.
func TestEveryEntryFieldHasItsPlaceInBackfill(t *testing.T) {
	full := entrytest.MakeFull(t)
	var x returning
	x.fillEntry(&command.ReturnedEntry{Entry: *full, Groups: sharing.All}, feed.ExtrasOf(full))
	// A face that comes back gets an id and a date of its own.
	x.entry.Faces[0].ID, x.entry.Faces[0].AddedAt = full.Faces[0].ID, full.Faces[0].AddedAt
	entrytest.CheckCarried(t, "a backfill", x.entry,
		strings.Fields("ReleasableTo WithdrawnReason End Extensions Distinct Creation Source References"))
}
