package listing

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"vigie/watchlist"
)

// Page by page, Find gives what a filter over the sorted list gives, through changes and a rebuild.
func TestFindEqualsAScan(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	statuses := []watchlist.Status{watchlist.StatusActive, watchlist.StatusDraft, watchlist.StatusSuspended}
	keep := func(e *watchlist.Entry) bool {
		return e.EffectiveStatus(50) == watchlist.StatusExpired || e.ReviewBy < 10
	}
	var x Index
	all := map[watchlist.EntryID]*watchlist.Entry{}
	for round := range uint64(20) {
		var changes []watchlist.Change
		for range 100 {
			c := watchlist.Change{ID: watchlist.EntryID(fmt.Sprint("SEN-", r.IntN(500)))}
			delete(all, c.ID)
			if r.IntN(5) > 0 {
				c.Entry = &watchlist.Entry{ID: c.ID, Status: statuses[r.IntN(3)], ExpiresAt: r.Int64N(100), ReviewBy: r.Int64N(100)}
				all[c.ID] = c.Entry
			}
			changes = append(changes, c)
		}
		err := x.Apply(changes, round)
		if round == 10 && err == nil {
			err = x.Rebuild(func(yield func(*watchlist.Entry, error) bool) {
				for _, e := range all {
					yield(e, nil)
				}
			}, round)
		}
		if err != nil || x.Applied() != round {
			t.Fatal(x.Applied(), err)
		}
		want := slices.DeleteFunc(slices.Sorted(maps.Keys(all)), func(id watchlist.EntryID) bool { return !keep(all[id]) })
		var got []watchlist.EntryID
		for _, row := range x.ListRows(ByID) {
			if keep(&watchlist.Entry{Status: row.Kind.Value().Status, ExpiresAt: row.ExpiresAt, ReviewBy: row.ReviewBy}) {
				got = append(got, row.ID)
			}
		}
		if len(want) == 0 || !slices.Equal(got, want) {
			t.Fatalf("round %d: %v, want %v", round, got, want)
		}
	}
}
