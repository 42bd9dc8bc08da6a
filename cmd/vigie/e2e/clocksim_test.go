//go:build e2e

package e2e

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"strings"
	"testing"
	"time"

	"vigie/internal/testkit"
)

// checkSearches wants every valid entry found on every machine, and a doubt named wherever the clock is far ahead.
func (w *region) checkSearches() {
	for _, m := range w.machines {
		for _, e := range w.entries {
			lead := w.search(m, e)
			isValid := time.Now().Add(w.skipped).Before(e.end)
			if strings.Contains(lead, e.id) != isValid || m.offset > 15*time.Minute && !strings.Contains(lead, `"clock_doubt"`) {
				w.t.Fatalf("%s, %s off, for an entry that ends on %s: %s", m.cluster.URL(m.node), m.offset, e.end, lead)
			}
		}
	}
}

// settle sets all clocks to the true time, and waits until nobody doubts.
func (w *region) settle(skipped time.Duration) {
	isSkip := skipped != w.skipped
	w.skipped = skipped
	for _, m := range w.machines {
		if m.offset != 0 || isSkip {
			w.restart(m, 0)
		}
	}
	if isSkip && w.home.Len() == 1 { // Only a sole voter needs a person; the others have witnesses.
		newCLI(w.t, w.home).ok("clock", "confirm", time.Now().Add(skipped).UTC().Format(time.DateOnly))
	}
	for _, m := range w.machines {
		until(w.t, 3*patience, "the doubt ends at "+m.cluster.URL(m.node), func() bool {
			return !strings.Contains(w.search(m, w.entries[0]), `"clock_doubt"`)
		})
	}
}

// TestE2EWrongClocks restarts voters, a post and a partner with wrong clocks at random. RAPID_SEED chooses them; 0 draws a seed.
func TestE2EWrongClocks(t *testing.T) {
	const day = 24 * time.Hour
	t.Parallel()
	seed, rounds := chooseSeed(t), 30
	if !testkit.RunsSize(testkit.Large) {
		rounds = 8
	}
	for _, voters := range []int{1, 3} {
		t.Run(fmt.Sprintf("%d voters, seed %d", voters, seed), func(t *testing.T) {
			t.Parallel()
			w, random := newRegion(t, voters, ""), rand.New(rand.NewPCG(seed, uint64(voters)))
			for _, lasts := range []time.Duration{2 * time.Hour, 20 * day, 200 * day, 400 * day} {
				w.enrol(lasts)
			}
			w.restart(w.machines[0], 365*day)
			w.checkSearches()
			for round := range rounds {
				offset := []time.Duration{
					3 * time.Minute, 25 * time.Minute, 5 * time.Hour, 25 * time.Hour, 100 * day,
					3000 * day,
				}[random.IntN(6)]
				if offset > time.Hour {
					offset += time.Duration(round) * time.Hour // Clocks that agree are witnesses, so no two are wrong alike.
				} else if offset > 10*time.Minute && round > 0 {
					offset += time.Duration(round) * 13 * time.Minute
				}
				w.restart(w.machines[random.IntN(len(w.machines))], offset*[]time.Duration{-1, 1, 1}[random.IntN(3)])
				if w.checkSearches(); round%4 == 3 {
					w.enrol(300 * day)
					newCLI(t, w.home).run(t.Context(), "", "entry", "erase", "--ended", "--reason", "retention") // refused in doubt
				}
			}
			w.settle(0)
			w.checkSearches()

			w.settle(60 * day)
			w.enrol(300 * day)
			w.checkSearches()
			newCLI(t, w.home).ok("entry", "erase", "--ended", "--reason", "retention")
			for i, e := range w.entries {
				if r := call(t, w.home, 0, "GET", "/v1/entries/"+e.id, nil); (r.status != http.StatusOK) != (i < 2) {
					t.Errorf("60 days on, the entry that ends on %s gives %d", e.end, r.status)
				}
			}
		})
	}
}
