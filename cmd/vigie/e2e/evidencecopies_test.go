//go:build e2e

package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/watchlist"
)

// TestE2EEvidenceOutlivesItsVoter: a hit's traveller survives the voter that took it. If every copy goes all the same, that is an
// incident, and the last backup that has it stays.
func TestE2EEvidenceOutlivesItsVoter(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	admin, dir := newCLI(t, c), t.TempDir()
	d := newDesk(t, c, newAccount(t, c, "first.line", "officer", 2), newAccount(t, c, "second.line", "supervisor", 0))
	d.enrols(referredName, watchlist.ActionLocate)
	awaitLevel(t, c)
	hit := d.referName()
	d.awaitTraveller(hit)
	awaitAttachments(t, c, 1)
	d.second.ok("hit", "decide", hit, "--verdict", "confirmed", "--ground", "fingerprints")
	awaitAttachments(t, c, 3)

	lost, err := c.Status(t.Context(), 2)
	must(t, err)
	admin.has(admin.ok("cluster", "remove", string(lost.Stamp.Node), "--dry-run"), "at this machine", "cannot be undone")
	c.Kill9(2)
	d.awaitTraveller(hit)
	until(t, patience, "the voter is not removed", func() bool {
		code, _, _ := admin.run(t.Context(), "", "cluster", "remove", string(lost.Stamp.Node))
		return code == exitOK
	})
	var key struct{ Recipient string }
	must(t, json.Unmarshal([]byte(admin.ok("backup", "key", "--out", filepath.Join(dir, "key.txt"), "--json")), &key))
	backUp := func() string {
		return admin.ok("backup", "--config", filepath.Join(c.Dir(0), "vigie.yaml"), "--dir", dir, "--keep", "1", "--recipient", key.Recipient)
	}
	admin.lacks(backUp(), "the traveller of the hit")
	complete, err := filepath.Glob(filepath.Join(dir, "*.vigie"))
	must(t, err)

	for i := range 2 {
		must(t, os.RemoveAll(filepath.Join(c.Dir(i), "data", "referrals")))
	}
	d.second.until([]string{"LOST"}, "hit", "traveller", hit)
	admin.until([]string{"No machine has a confirmed traveller"}, "status")
	admin.has(backUp(), "good only in part", "the traveller of the hit "+hit)
	admin.has(backUp(), "deleted")
	if left, _ := filepath.Glob(filepath.Join(dir, "*.vigie")); len(left) != 2 || left[0] != complete[0] {
		t.Errorf("of %v, these are left: %v", complete, left)
	}
}
