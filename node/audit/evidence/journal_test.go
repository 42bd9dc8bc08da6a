package evidence

import (
	"testing"

	"vigie/watchlist"
)

// TestJournalHidesDiscreetChecks: a journal that asks for no entry does not name an entry that is checked discreetly.
func TestJournalHidesDiscreetChecks(t *testing.T) {
	ev := watchlist.AuditEvent{Kind: watchlist.AuditRead, Entries: []watchlist.EntryID{"SEN-1", "SEN-watched"}}
	watched := func(id watchlist.EntryID) bool { return id == "SEN-watched" }
	if !(&JournalQuery{Post: "Rosso"}).trim(&ev, watched) || len(ev.Entries) != 1 {
		t.Errorf("an entry for a discreet check is told of: %+v", ev)
	}
}
