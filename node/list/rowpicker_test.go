package list

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"vigie/index/listing"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
)

func TestPickerTakesWhatTheSieveTakesOfAllRows(t *testing.T) {
	const now = 2
	random := rand.New(rand.NewPCG(1, 2))
	drawName := func() string { return string(rune('a' + random.IntN(26))) }
	var rows listing.Index
	for step := range uint64(400) {
		e := &watchlist.Entry{
			ID: watchlist.EntryID(fmt.Sprint("SEN-", random.IntN(200))), Status: watchlist.StatusActive, ExpiresAt: random.Int64N(9),
			Origin: watchlist.Origin{Authority: fmt.Sprint(random.IntN(2))}, Names: []watchlist.Name{{Full: drawName()}},
			Source:    watchlist.Source{Format: watchlist.SourceOffice, ID: fmt.Sprint("list", random.IntN(3))},
			CreatedAt: 1, Creation: &watchlist.Creation{Batch: "batch"},
		}
		testkit.Must(t, rows.Apply([]watchlist.Change{{ID: e.ID, Entry: e}}, step))

		sieve := edition.NewSieve([]listfile.Identity{{Name: drawName()}}, "list0", random.IntN(2) == 0)
		isOwn := func(r *listing.Row) bool { return r.Kind.Value().Origin.Authority == "0" }
		groups := slices.DeleteFunc(rows.ListGroups(), func(g listing.Group) bool { return !isOwn(g[0]) })
		picker := rowPicker{listing: &rows, groups: groups, isOwn: isOwn, sieve: sieve, now: now, isTaken: map[watchlist.EntryID]bool{}}
		got, _ := picker.pickMore()
		want := slices.DeleteFunc(slices.Clone(rows.ListRows(listing.ByID)), func(r *listing.Row) bool {
			return !isOwn(r) || r.Ended(now) || !sieve.Takes(r.Making, r.Keys)
		})
		if !slices.Equal(got, want) {
			t.Fatalf("step %d: %v, want %v", step, listing.ListIDs(got), listing.ListIDs(want))
		}
	}
}
