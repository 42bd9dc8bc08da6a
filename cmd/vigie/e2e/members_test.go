//go:build e2e

package e2e

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
)

// TestE2EMembers admits a node, makes it a voter, loses and removes one, as an
// operator does.
func TestE2EMembers(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 2})
	v := newCLI(t, c)
	until := func(words ...string) {
		t.Helper()
		v.until(words, "cluster", "members")
	}
	edge, err := c.Admit(t.Context(), "nonvoter")
	must(t, err)
	must(t, c.Restart(t.Context(), edge))
	until("node3", "nonvoter", "2 voters, 2 answer, writes need 2.")
	v.has(v.ok("cluster", "promote", "node3"), "votes as soon as")
	until("3 voters, 3 answer, writes need 2.")
	v.has(v.ok("cluster", "transfer", "node3"), "node3 leads now")
	v.has(v.ok("cluster", "transfer", "node1"), "node1 leads now")
	v.fails(exitFailure, `0 nodes are called "nobody"`, "cluster", "promote", "nobody")
	c.Kill9(1)
	until("node2 does not answer: when one more voter fails, writes stop")
	v.until([]string{"Quorum: node2 does not answer"}, "status")
	v.has(v.ok("node", "remove", "node2"), "out of the cluster") // the former name of the command
	until("2 voters, 2 answer, writes need 2.")
	v.has(v.ok("cluster", "members", "--json"), `"quorum"`, `"needed": 2`)
	v.has(v.ok("audit", "list", "--newest"), "promoteMember", "removeMember")
	provisionalEntries(t, c, v, edge)

	conf := filepath.Join(c.Dir(0), "vigie.yaml")
	v.until([]string{"fit link.profile lan"}, "doctor", "--config", conf) // a busy machine's loopback may be slow
	slow := filepath.Join(t.TempDir(), "slow.yaml")
	writeFile(t, slow, []byte(strings.Replace(string(readFile(t, conf)), "profile: lan", "profile: satellite", 1)))
	v.until([]string{"set link.profile to lan", "later than need be"}, "doctor", "--config", slow)
}

// provisionalEntries cuts node 0 off by killing the other voter, lets it look out for
// somebody, and takes that into the list once both are there again.
func provisionalEntries(t *testing.T, c *clustertest.Cluster, v *cli, other int) {
	file := filepath.Join(t.TempDir(), "e.json")
	writeFile(t, file, []byte(strings.Replace(v.ok("entry", "example"), "Mamadou DIALLO", "Urgent SIGNALEMENT", 1)))
	v.until([]string{"connected"}, "status")
	v.fails(exitFailure, "create an ordinary entry", "provisional", "add", file)
	c.Kill9(other)
	v.until([]string{"CUT OFF"}, "status")
	var made struct{ Entry struct{ ID string } }
	must(t, json.Unmarshal([]byte(v.ok("provisional", "add", file, "--json")), &made))
	lead := []string{"match", "name", "Urgent Signalement", "--purpose", "border_check", "--reason", "test"}
	v.has(v.ok(lead...), made.Entry.ID, "PROVISIONAL, known to this node alone", "with 1 provisional entries of this node")
	v.fails(exitFailure, "no_leader", "provisional", "accept", made.Entry.ID)

	c.Kill9(0) // it outlives that
	restartTogether(t, c, 0, other)
	v.has(v.ok(lead...), made.Entry.ID, "PROVISIONAL")
	v.has(v.ok("status"), "1 PROVISIONAL ENTRIES of "+c.Name(0)+" wait for a decision")
	v.has(v.ok("provisional", "accept", made.Entry.ID), made.Entry.ID)
	if out := v.ok(lead...); !strings.Contains(out, made.Entry.ID) || strings.Contains(strings.ToLower(out), "provisional") {
		t.Errorf("an accepted entry is not as any other:\n%s", out)
	}
	v.has(v.ok("audit", "list", "--newest"), "createProvisional", "acceptProvisional")
}
