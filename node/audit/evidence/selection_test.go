package evidence

import (
	"maps"
	"slices"
	"testing"

	"vigie/watchlist"
)

func TestRefreshesCrowdNothingOut(t *testing.T) {
	for entry, want := range map[watchlist.EntryID][]uint64{"a": {1, 2, 2500, 4000}, "": {1, 2, 2500, 3000, 4000}} {
		s := newSelection(entry, 10)
		for seq := uint64(5000); seq > 0; seq-- {
			e := watchlist.AuditEvent{Seq: seq, Time: int64(seq) * 60_000, Operation: "listClearances", Outcome: "ok"}
			e.Entries = []watchlist.EntryID{"a"}
			if seq == 1 || seq == 2500 {
				e.Operation = "getEntry"
			}
			if seq >= 3000 {
				e.Entries = append(e.Entries, "b")
			}
			if seq >= 4000 {
				e.Time += hourMillis
			}
			if !s.add(&e) {
				t.Fatalf("no room for event %d", seq)
			}
		}
		seqs, counted := listEvents(slices.Collect(maps.Values(s.picks)), 10)
		total := len(seqs)
		for _, c := range counted {
			total += c.Count
		}
		if !slices.Equal(seqs, want) || total != 5000 {
			t.Errorf("entry %q: events %v, refreshes %+v", entry, seqs, counted)
		}
	}
}
