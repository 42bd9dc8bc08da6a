package text

import (
	"testing"
	"time"

	"vigie/watchlist"
)

// While an import waits to be indexed, the status does not say ready; afterwards it does.
func TestStatusTellsOfABacklog(t *testing.T) {
	x, r := testIndex(t, 3)
	x.gather = time.Hour
	x.Start(r)
	reach(t, x, 1)
	var changes []watchlist.Change
	for i := range maxBacklog + 2*page {
		changes = append(changes, r.put(noted(10+i, 1, "imported")))
	}
	if err := x.Apply(changes, 2); err != nil {
		t.Fatal(err)
	}
	// The worker takes one page at most, and then rests for an hour.
	if st := x.Status(); st.Ready || st.Total != 3+len(changes) || st.Done > 3+page {
		t.Errorf("with a backlog: %+v", st)
	}
	reach(t, x, 2)
	if st := x.Status(); !st.Ready || st.Entries != 3+len(changes) {
		t.Errorf("without a backlog: %+v", st)
	}
}

// An import goes first, but ordinary writes do not keep its backlog from being worked off.
func TestChooseRest(t *testing.T) {
	const took = 100 * time.Millisecond
	for name, c := range map[string]struct {
		arrived, backlog int
		want             time.Duration
	}{
		"during an import":      {5000, 50_000, share * took},
		"after it":              {0, 50_000, took},
		"after it, with writes": {3, 50_000, took},
		"writes alone":          {3, 0, share * took},
	} {
		if got := chooseRest(took, gatherFor, c.arrived, c.backlog); got != c.want {
			t.Errorf("%s: rests %v, want %v", name, got, c.want)
		}
	}
}
