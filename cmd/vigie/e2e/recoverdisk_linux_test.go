//go:build e2e

package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/clustertest"
)

// On a full disk, recover says so at once and changes nothing.
func TestE2ERecoverOnAFullDisk(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1, Dir: smallDisks(t, 1)})
	v := newCLI(t, c)
	must(t, c.Stop(0))
	must(t, os.RemoveAll(filepath.Join(c.Dir(0), "data", "reserve")))
	fillDisk(t, c, 0)
	v.fails(exitFailure, "Make room on that disk", "recover", "--config", filepath.Join(c.Dir(0), "vigie.yaml"))
	emptyDisk(t, c, 0)
	must(t, c.Restart(t.Context(), 0))
}
