//go:build e2e

package e2e

import (
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// TestE2EToday has a supervisor read exact counts of three nodes, while one of them stops and comes back.
func TestE2EToday(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	h := &hitWorld{t: t, c: c, officer: newAccount(t, c, "day.first", "officer", 0), second: newAccount(t, c, "day.second", "supervisor", 1)}
	awaitLine := func(want string, args ...string) {
		t.Helper()
		for late := time.Now().Add(patience); ; time.Sleep(100 * time.Millisecond) {
			out := h.second.ok(args...)
			if strings.Contains(strings.Join(strings.Fields(out), " "), want) {
				return
			}
			if time.Now().After(late) {
				t.Fatalf("no %q in:\n%s", want, out)
			}
		}
	}
	awaitLine("all posts all 0 0 0 0", "today")
	h.unmarkSpecimen(h.enrols("Zerbinetta Wxohalt", watchlist.ActionArrest))
	h.enrols("Quirinella Wxowatch", watchlist.ActionDiscreetCheck)
	for range 2 {
		referred := h.report(h.officer, h.match(h.officer, "Zerbinetta Wxohalt"), "confirmed")
		h.second.ok("hit", "decide", referred.Id, "--verdict", "confirmed", "--ground", "fingerprints")
	}
	h.report(h.officer, h.match(h.officer, "Zerbinetta Wxohalt"), "not_same_person")
	h.match(h.officer, "Quirinella Wxowatch")
	h.match(h.second, "Nobody Listed")
	awaitLine("all posts all 5 3 2 2", "today", "--by-hour")
	awaitLine("all posts 5 3 0 2 1 0", "statistics", "--exact", "--by-year")
	awaitLine("all posts ~5 ~5 <3 <3", "statistics", "--by-year")
	h.officer.fails(exitFailure, "403", "today")

	must(t, c.Stop(0))
	awaitLine("all posts all >=1 ? >=2 >=2", "today")
	awaitLine("does not answer", "today")
	must(t, c.Restart(t.Context(), 0))
	awaitLine("all posts all 5 3 2 2", "today")
}

// unmarkSpecimen lets the records of an entry count in the statistics.
func (h *hitWorld) unmarkSpecimen(entry string) {
	(&desk{hitWorld: h}).patchEntry(entry, `{"specimen":false}`)
}
