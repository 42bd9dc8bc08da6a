//go:build e2e

package e2e

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	"vigie/node/config"
)

// TestE2ERetentionOfNewNodes: a node that joins by the command that was printed keeps ended
// records for as long as the others. With the defaults it would erase them on all nodes once it
// leads. A node whose configuration says otherwise is told of.
func TestE2ERetentionOfNewNodes(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Set: map[string]string{"retention.ended": "0s", "retention.audit": "87600h"}})
	v := newCLI(t, c)
	out := v.ok("token", "create")
	token := strings.Fields(out)[1]
	dir := t.TempDir()
	path := filepath.Join(dir, "vigie.yaml")
	_, command, _ := strings.Cut(out, "vigie join ")
	command = strings.NewReplacer("TOKEN", token, "NAME", "second", "HOST:8443", freeAddr(t), "HOST:8444", freeAddr(t), "/etc/vigie/vigie.yaml", path).Replace(command)
	args := append([]string{"join", "--data-dir", filepath.Join(dir, "data")}, strings.Fields(command)...)
	v.has(v.ok(args...), "must be the same on all nodes")
	conf, err := config.Load(path)
	must(t, err)
	if r := conf.Retention; r.Ended != 0 || r.Audit.Std() != 87600*time.Hour || r.Traces != config.Default().Retention.Traces {
		t.Errorf("the new node's retention is %+v", r)
	}

	first := filepath.Join(c.Dir(0), "vigie.yaml")
	if _, text, _ := v.run(t.Context(), "", "doctor", "--config", first); strings.Contains(text, "retention") {
		t.Errorf("of equal configurations:\n%s", text)
	}
	other := writeFile(t, filepath.Join(t.TempDir(), "other.yaml"), []byte(strings.Replace(string(readFile(t, first)), `ended: "0s"`, "ended: 720h", 1)))
	v.fails(exitFailure, "", "doctor", "--config", other)
	if _, text, _ := v.run(t.Context(), "", "doctor", "--config", other); !strings.Contains(text, "retention.ended is 720h0m0s here and 0s on node1") {
		t.Errorf("of another retention:\n%s", text)
	}
}
