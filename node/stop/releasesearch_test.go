package stop

import (
	"testing"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

func TestPostAndHomeOpenTheSameLead(t *testing.T) {
	n := newTestNode(t)
	searcher := &ReleaseSearcher{Records: n.LocalRecords}
	makeLead := func(query watchlist.QueryID, siblings ...watchlist.AdjudicationID) *lifecycle.Lead {
		a := &watchlist.Adjudication{Encounter: watchlist.Encounter{Query: query}, Siblings: siblings}
		a.Stop.ID = "first"
		return &lifecycle.Lead{Record: a}
	}
	atHome := searcher.deriveQuery(lifecycle.Stop{makeLead("first")}, localEntryID)
	if atPost := searcher.deriveQuery(lifecycle.Stop{makeLead("first", "SEN-other"), makeLead("other")}, localEntryID); atPost != atHome {
		t.Error("a post that knows one more lead opens a second record on the same warrant")
	}
	if next := searcher.deriveQuery(lifecycle.Stop{makeLead("first"), makeLead(atHome)}, localEntryID); next == atHome {
		t.Error("new evidence falls into the record that was ruled out")
	}
	n.Backlog.Add([]watchlist.Finding{makeReferral(atHome, "s1")})
	if next := searcher.deriveQuery(lifecycle.Stop{makeLead("first")}, localEntryID); next == atHome {
		t.Error("the lead falls into a record that belongs to another stop by now")
	}
}
