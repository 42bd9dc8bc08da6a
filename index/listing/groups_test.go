package listing

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"vigie/watchlist"
)

// changeAtRandom writes or erases some entries, of which many are alike.
func changeAtRandom(t *testing.T, random *rand.Rand, x *Index, count int) {
	t.Helper()
	changes := make([]watchlist.Change, count)
	for i := range changes {
		id := watchlist.EntryID(fmt.Sprint("SEN-", random.IntN(300)))
		if changes[i].ID = id; random.IntN(10) == 0 {
			continue
		}
		changes[i].Entry = &watchlist.Entry{
			ID: id, Status: []watchlist.Status{watchlist.StatusActive, watchlist.StatusWithdrawn}[random.IntN(2)],
			Creation:  &watchlist.Creation{Batch: watchlist.BatchID(fmt.Sprint(random.IntN(3)))},
			ExpiresAt: random.Int64N(9), CreatedAt: 1 + random.Int64N(9), LegalBasis: fmt.Sprint(random.IntN(2)),
			Names: []watchlist.Name{{Full: string(rune('a' + random.IntN(26)))}}, CaseReference: fmt.Sprint(random.IntN(50)),
		}
	}
	if err := x.Apply(changes, 1); err != nil {
		t.Fatal(err)
	}
}

func scanRows(x *Index, keep func(*Row) bool) []*Row {
	return slices.DeleteFunc(slices.SortedFunc(maps.Values(x.rows), ByID.Compare), func(r *Row) bool { return !keep(r) })
}

func sortByID(rows []*Row) []*Row { return slices.SortedFunc(slices.Values(rows), ByID.Compare) }

func TestGroupsEqualAScan(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var x Index
	for round := range 200 {
		changeAtRandom(t, random, &x, 1+random.IntN(20))
		now, inGroups, inBases := random.Int64N(9), 0, 0
		for _, g := range x.ListGroups() {
			inGroups += len(g)
			want := scanRows(&x, func(r *Row) bool { return isOfOneGroup(r, g[0]) && !r.Ended(now) })
			if !slices.Equal(sortByID(g.SkipEnded(now)), want) {
				t.Fatalf("round %d: a group has other rows than a scan", round)
			}
		}
		for run := range x.EachBasis() {
			inBases += len(run)
			want := scanRows(&x, func(r *Row) bool { return isOfOneGroup(r, run[0]) && r.LegalBasis == run[0].LegalBasis })
			isByAge := slices.IsSortedFunc(run, func(a, b *Row) int { return int(a.CreatedAt - b.CreatedAt) })
			if !slices.Equal(sortByID(run), want) || !isByAge {
				t.Fatalf("round %d: a legal basis has other rows than a scan, or another order", round)
			}
		}
		if inGroups != len(x.rows) || inBases != len(x.rows) {
			t.Fatalf("round %d: %d rows in groups and %d by basis, of %d", round, inGroups, inBases, len(x.rows))
		}
	}
}

func TestSamplesStandForAllActiveEntries(t *testing.T) {
	var x Index
	changeAtRandom(t, rand.New(rand.NewPCG(1, 2)), &x, 300)
	boat := &watchlist.Entry{ID: "SEN-boat", Status: watchlist.StatusActive, ExpiresAt: 9, Objects: make([]watchlist.Object, 1)}
	if err := x.Apply([]watchlist.Change{{ID: boat.ID, Entry: boat}}, 2); err != nil {
		t.Fatal(err)
	}
	const now = 4
	var got []*Row
	for like := range x.EachSample(now, func(watchlist.EntryID) (*watchlist.Entry, error) { return boat, nil }) {
		if got = append(got, like.Rows...); (like.Entry == boat) != (like.Rows[0].ID == boat.ID) {
			t.Errorf("%+v stands for %s", like.Entry, like.Rows[0].ID)
		}
	}
	if !slices.Equal(sortByID(got), scanRows(&x, func(r *Row) bool { return !r.Ended(now) })) {
		t.Error("the samples have other rows than a scan")
	}
}

func TestKeysFindWhatAScanFinds(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var x Index
	changeAtRandom(t, random, &x, 300)
	// So many changes make the table anew several times.
	for round := range maxRecent / 5 {
		all := scanRows(&x, func(*Row) bool { return true })
		key := all[random.IntN(len(all))].Keys[round%2]
		hasKey := func(r *Row) bool { return slices.Contains(r.Keys, key) }
		found := slices.Compact(sortByID(x.FindByKeys(slices.Values([]uint32{key}))))
		want := scanRows(&x, hasKey)
		if round == 0 && len(found) != len(want) {
			t.Errorf("a new table finds %d rows, of which %d have the key", len(found), len(want))
		}
		if !slices.Equal(slices.DeleteFunc(found, func(r *Row) bool { return !hasKey(r) }), want) {
			t.Fatalf("round %d: a key finds other rows than a scan", round)
		}
		changeAtRandom(t, random, &x, 20)
	}
}
