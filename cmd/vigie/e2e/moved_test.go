//go:build e2e

package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
)

// TestE2ELeaderMovesWhileAVoterIsDown: the two voters that run find each other, and accept writes again.
func TestE2ELeaderMovesWhileAVoterIsDown(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	mover, err := c.Leader(t.Context())
	must(t, err)
	v, stayer := newCLI(t, c), c.URL((mover+1)%3)
	must(t, c.Stop(mover))
	v.ok("user", "add", "awa", "--server", stayer)
	c.Kill9((mover + 2) % 3)
	config, addr := filepath.Join(c.Dir(mover), "vigie.yaml"), freeAddr(t)
	writeFile(t, config, []byte(strings.ReplaceAll(string(readFile(t, config)), c.ClusterAddr(mover), addr)))
	must(t, c.Restart(t.Context(), mover))
	v.until([]string{addr}, "cluster", "members", "--json", "--server", stayer)
	v.ok("user", "add", "binta", "--server", stayer)
}
