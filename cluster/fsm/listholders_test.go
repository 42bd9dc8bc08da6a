package fsm

import (
	"fmt"
	"hash/maphash"
	"runtime"
	"slices"
	"testing"

	"vigie/watchlist"
)

func holder(n int, number string) *watchlist.Entry {
	return &watchlist.Entry{
		ID: watchlist.NewEntryID("SEN", fmt.Sprintf("0192f0c1-0000-7000-8000-%012x", n)), Status: watchlist.StatusActive,
		Documents: []watchlist.Document{{Type: "passport", Number: number}},
	}
}

// TestHolders: every holder of a number is named until it is withdrawn, in whatever order
// they come and go.
func TestHolders(t *testing.T) {
	h := newHolders(maphash.MakeSeed(), "SEN")
	for n := range 5 {
		h.put(holder(n, "A 123-789"))
		h.put(holder(n, "A123789"))
	}
	h.put(&watchlist.Entry{ID: "MLI-0192f0c1-0000-7000-8000-000000000009", Documents: holder(0, "A123789").Documents})
	for left := 5; left > 0; left-- {
		got := h.find(h.country, "A123789")
		if slices.Sort(got); len(slices.Compact(got)) != left {
			t.Fatalf("%v, want %d", got, left)
		}
		gone := holder((left*3)%5, "A123789") // the first one among others
		gone.Status = watchlist.StatusWithdrawn
		h.put(gone)
	}
	if got := h.find(h.country, "A123789"); len(got) != 0 || len(h.first)+len(h.more) != 0 {
		t.Errorf("%v, %+v", got, h)
	}
}

// BenchmarkHolders looks documents up among a million, and says what those take in memory.
func BenchmarkHolders(b *testing.B) {
	const size = 1_000_000
	heap := func() uint64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return m.HeapAlloc
	}
	before, h := heap(), newHolders(maphash.MakeSeed(), "SEN")
	for n := range size {
		h.put(holder(n, fmt.Sprintf("B%08d", n*7)))
	}
	used := heap() - before
	for n := 0; b.Loop(); n++ {
		if len(h.find(h.country, fmt.Sprintf("B%08d", n%size*7))) == 0 {
			b.Fatal("not found")
		}
	}
	b.ReportMetric(float64(used)/size, "B/document")
}
