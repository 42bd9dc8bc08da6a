//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// runPreviewed runs a command dry, and then for good. Both must say the cost. The caller checks that this is what has happened.
func (v *cli) runPreviewed(cost string, args ...string) string {
	v.t.Helper()
	v.has(v.ok(append(args, "--dry-run")...), cost, "nothing was written")
	out := v.tell(args...)
	v.has(out, cost)
	return out
}

// TestE2EAShortRetentionWarnsAndRunsFromTheChange: somebody meant sixty months, and a keeper types an end date in the past.
func TestE2EAShortRetentionWarnsAndRunsFromTheChange(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"retention.ended": "60m"}})
	v, config := newCLI(t, c), filepath.Join(c.Dir(0), "vigie.yaml")
	for _, args := range [][]string{{"status"}, {"config", "check", "--config", config}, {"doctor", "--config", config}} {
		_, out, notes := v.run(t.Context(), "", args...)
		v.has(strings.Join(strings.Fields(out+notes), " "), "as early as 1 h after its end")
	}
	var entry struct{ ID string }
	must(t, json.Unmarshal([]byte(enrolUntil(t, c, referredName, 300)), &entry))
	past := time.Now().AddDate(0, 0, -20).UTC().Format(time.RFC3339)
	v.ok("entry", "edit", entry.ID, "--set", "expires_at="+past, "--set", "review_by="+past)
	erase := []string{"entry", "erase", "--ended", "--reason", "the time is over"}
	v.lacks(v.tell(erase...), "will be erased")
	v.has(v.ok("entry", "get", entry.ID), "expired")

	restartShifted(t, c, 0, 2*time.Hour)
	_, err := c.Leader(t.Context())
	must(t, err)
	v.ok("clock", "confirm", time.Now().Add(2*time.Hour).UTC().Format(time.DateOnly))
	enrolUntil(t, c, otherName, 300) // The cluster's time moves with a write.
	v.runPreviewed("erased, with their photos and history: 1.", erase...)
	v.fails(exitFailure, "Not found", "entry", "get", entry.ID)
}
