package api

import (
	"maps"
	"slices"
	"testing"

	"vigie/api/gen"
	"vigie/watchlist"
)

type finderFake struct{ w *world }

func (f finderFake) Find(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) []watchlist.EntryID {
	ids := slices.DeleteFunc(slices.Sorted(maps.Keys(f.w.entries)), func(id watchlist.EntryID) bool {
		return id <= after || !keep(f.w.entries[id])
	})
	return ids[:min(len(ids), limit)]
}

// countingReader counts the entries that are read.
type countingReader struct {
	EntryReader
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
	r.deps.Entries, r.deps.Listing = reader, finderFake{r.w}
	r.restart()
	var got []string
	for cursor, more := "", true; more; {
		page := decode[gen.EntryList](t, r.want(200, ask{method: "GET", path: "/v1/entries?status=draft&limit=2" + cursor, role: admin}))
		for _, e := range page.Items {
			got = append(got, e.Id)
		}
		cursor, more = "&cursor="+page.Next, page.Next != ""
	}
	if !slices.Equal(got, want) || reader.read != len(want) {
		t.Errorf("%v from %d entries read, want %v", got, reader.read, want)
	}
}
