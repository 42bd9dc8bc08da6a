//go:build e2e

package e2e

import (
	"encoding/json"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"vigie/api/client"
	"vigie/cluster/clustertest"
)

// TestE2EUnrecorded fills the disk of a node that may search without its audit log, and the
// room that the log has of its own. Searches go on, reads don't; once there is room the log has
// every search, and every read that was answered.
func TestE2EUnrecorded(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Dir: smallDisks(t, 1), Set: map[string]string{"match.unrecorded": "true"}})
	v := newCLI(t, c)
	until(t, patience, "the choice is not recorded", func() bool { return strings.Contains(v.ok("audit", "list", "--newest"), "unrecorded") })
	fillDisk(t, c, 0)
	waits := func() bool { return strings.Contains(string(readFile(t, c.LogFile(0))), "event=unrecorded ") }
	// Long reasons, so that fewer searches fill the room.
	body := []byte(`{"purpose":"test","reason":"` + strings.Repeat("\U0001F6C2", 500) + `","names":[{"full":"Fanta Condé"}]}`)
	var searches atomic.Int64
	var done sync.WaitGroup
	for range 8 {
		done.Go(func() {
			for !t.Failed() && (searches.Load()%100 != 0 || !waits()) {
				if r := call(t, c, 0, "POST", "/v1/match", body); r.status != http.StatusOK {
					t.Errorf("a search on a full disk: %d %s", r.status, r.body)
				}
				searches.Add(1)
			}
		})
	}
	done.Wait()
	reads := readUntilRefused(t, c)
	emptyDisk(t, c, 0)
	until(t, patience, "the log lacks searches or reads", func() bool {
		found, foundReads, late := 0, 0, false
		for _, line := range strings.Split(strings.TrimSpace(v.ok("audit", "list", "--lines")), "\n") {
			var ev client.AuditEvent
			must(t, json.Unmarshal([]byte(line), &ev))
			if ev.Operation == "listEntries" {
				foundReads++
			}
			if ev.Operation == "match" {
				found++
				late = late || strings.Contains(line, "searched_at=")
			}
		}
		return late && found >= int(searches.Load()) && foundReads == reads
	})
}

// readUntilRefused returns how many reads a node with a full audit log still answers. A read's event is much shorter than that of a
// long search, so a few may fit into the room that was too small for the last searches.
func readUntilRefused(t *testing.T, c *clustertest.Cluster) int {
	t.Helper()
	const maxReads = 200
	for reads := range maxReads {
		r := call(t, c, 0, "GET", "/v1/entries", nil)
		if r.status == http.StatusOK {
			continue
		}
		if r.status != http.StatusServiceUnavailable || !strings.Contains(string(r.body), "audit_unavailable") {
			t.Fatalf("a read without the audit log: %d %s", r.status, r.body)
		}
		t.Logf("%d reads have fitted into the log", reads)
		return reads
	}
	t.Fatalf("%d reads are answered without the audit log", maxReads)
	return 0
}
