package matcher

import (
	"testing"

	"vigie/index/name"
	"vigie/watchlist"
)

// namesakes is a matcher over the real name index and comparators, and n entries of one
// name, of which the last but one has the date of birth of the probe.
func namesakes(t testing.TB, n int) (*Matcher, watchlist.Probe) {
	t.Helper()
	w := newWorld()
	birth := watchlist.Birth{From: watchlist.PartialDate{Year: 1984, Month: 5, Day: 17}}
	list := func(yield func(*watchlist.Entry, error) bool) {
		for i := range n {
			e := w.add(i, -1)
			e.Names[0].Full, e.Sex = "Mamadou Diallo", watchlist.SexMale
			e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 1950 + i%50, Month: 3, Day: 1 + i%28}}}
			if i == n-2 {
				e.Births[0] = birth
			}
			if !yield(e, nil) {
				return
			}
		}
	}
	x := name.New()
	t.Cleanup(func() { _ = x.Close() })
	if err := x.Rebuild(list, 1); err != nil {
		t.Fatal(err)
	}
	c := w.config()
	c.Names = x
	m, err := New(c)
	if err != nil {
		t.Fatal(err)
	}
	p := probe()
	p.Names, p.Birth = []watchlist.Name{{Full: "Mamadou DIALLO"}}, birth
	return m, p
}

// TestNamesakesHideNobody: of the many who bear a common name the date of birth tells who
// is meant, however late that entry came to the list.
func TestNamesakesHideNobody(t *testing.T) {
	m, p := namesakes(t, 700)
	lead, err := m.Match(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	if len(lead.Candidates) != DefaultLimit || lead.Candidates[0].Entry.ID != id(698) || !lead.Truncated {
		t.Errorf("candidates %q, truncated %v; want entry 698 first", summary(lead), lead.Truncated)
	}
}

// BenchmarkNamesakes searches for a name that as many bear as the index lists, the
// registry's reading left out.
func BenchmarkNamesakes(b *testing.B) {
	m, p := namesakes(b, 5000)
	b.ReportAllocs()
	for b.Loop() {
		if _, err := m.Match(b.Context(), p); err != nil {
			b.Fatal(err)
		}
	}
}
