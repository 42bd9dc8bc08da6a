package evidence

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// TestExcerptsKeepOnlyTheirOwnFaceScore checks that no score gives a discreet check away.
func TestExcerptsKeepOnlyTheirOwnFaceScore(t *testing.T) {
	isDiscreet := func(id watchlist.EntryID) bool { return id == "SEN-discreet" }
	for name, trim := range map[string]func(*watchlist.AuditEvent) bool{
		"court file":      (&EvidenceQuery{Entry: "SEN-hit"}).trim,
		"entry's journal": func(e *watchlist.AuditEvent) bool { return (&JournalQuery{Entry: "SEN-hit"}).trim(e, isDiscreet) },
		"whole journal":   func(e *watchlist.AuditEvent) bool { return (&JournalQuery{}).trim(e, isDiscreet) },
	} {
		e := &watchlist.AuditEvent{Kind: watchlist.AuditSearch, Entries: []watchlist.EntryID{"SEN-hit"}}
		e.Findings = []watchlist.Finding{{Encounter: watchlist.Encounter{Entry: "SEN-discreet"}}}
		face := []watchlist.Evidence{{Kind: watchlist.EvidenceFace, Score: 0.75}}
		lifecycle.NoteFaceScores(e, []watchlist.Candidate{
			{Entry: &watchlist.Entry{ID: "SEN-hit"}, Evidence: face}, {Entry: &watchlist.Entry{ID: "SEN-discreet"}, Evidence: face},
		})
		trim(e)
		if len(e.Changes) != 1 || lifecycle.FindFaceScore(e, "SEN-hit") != 0.75 {
			t.Errorf("%s: %v", name, e.Changes)
		}
	}
}
