package api

import (
	"maps"
	"slices"
	"testing"

	"vigie/api/client"
	"vigie/api/internal/backend"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

type finderFake struct{ w *world }

func (f finderFake) Find(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) []watchlist.EntryID {
	f.w.mu.Lock()
	defer f.w.mu.Unlock()
	ids := slices.DeleteFunc(slices.Sorted(maps.Keys(f.w.entries)), func(id watchlist.EntryID) bool {
		return id <= after || !keep(f.w.entries[id])
	})
	return ids[:min(len(ids), limit)]
}

func (f finderFake) ListRows(order listing.Order) (rows []*listing.Row) {
	f.w.mu.Lock()
	defer f.w.mu.Unlock()
	for _, e := range f.w.entries {
		rows = append(rows, listing.NewRow(e))
	}
	slices.SortFunc(rows, order.Compare)
	return rows
}

func (f finderFake) FindRow(id watchlist.EntryID) *listing.Row {
	e, err := f.w.Entry(id)
	if err != nil {
		return nil
	}
	return listing.NewRow(e)
}

// countingReader counts the entries that are read.
type countingReader struct {
	backend.EntryReader
	read int
}

func (c *countingReader) Entry(id watchlist.EntryID) (*watchlist.Entry, error) {
	c.read++
	return c.EntryReader.Entry(id)
}

func (c *countingReader) Entries(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) (
	[]*watchlist.Entry, watchlist.EntryID, error,
) {
	return c.EntryReader.Entries(after, limit, func(e *watchlist.Entry) bool { c.read++; return keep(e) })
}

func TestFilteredListReadsOnlyItsEntries(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	var want []string
	for i := range 12 {
		if i%4 == 0 {
			want = append(want, r.enrolled(map[string]any{"status": "draft"}))
		} else {
			r.enrolled(map[string]any{"status": "active"})
		}
	}
	slices.Sort(want)
	reader := &countingReader{EntryReader: r.deps.Entries}
	r.deps.Entries = reader
	r.restart()
	var got []string
	for cursor, more := "", true; more; {
		page := decode[client.EntryList](t, r.want(200, ask{method: "GET", path: "/v1/entries?status=draft&limit=2" + cursor, role: admin}))
		for _, e := range page.Items {
			got = append(got, e.Id)
		}
		cursor, more = "&cursor="+page.Next, page.Next != ""
	}
	if !slices.Equal(got, want) || reader.read != len(want) {
		t.Errorf("%v from %d entries read, want %v", got, reader.read, want)
	}
}

func TestTheOrderOfAListGivesNoHiddenValueAway(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	var ids []string
	for _, name := range []string{"B", "C", "A"} {
		id := r.enrolled(map[string]any{"case_reference": name, "names": []any{map[string]any{"kind": "primary", "full": name + "a Specimen"}}})
		r.w.entries[watchlist.EntryID(id)].Origin.Authority = "CENTIF"
		ids = append(ids, id)
	}
	r.limitCustoms()
	r.w.partners.policy.Grants[0].Groups |= sharing.Documents
	list := func(service, sort string) (found []string) {
		page := r.want(200, ask{method: "GET", path: "/v1/entries?sort=" + sort, token: r.of(service, admin)})
		for _, e := range decode[client.EntryList](t, page).Items {
			found = append(found, e.Id)
		}
		return found
	}
	for _, sort := range []string{"-name", "-case_reference"} {
		if got := list("CENTIF", sort); !slices.Equal(got, []string{ids[1], ids[0], ids[2]}) {
			t.Errorf("for the owner, by %s: %v", sort, got)
		}
		if got := list("Douanes", sort); len(got) != 3 || !slices.IsSorted(got) {
			t.Errorf("for another service, by %s: %v", sort, got)
		}
	}
}
