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
	if err := c.Stop(0); err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(filepath.Join(c.Dir(0), "data", "reserve")); err != nil {
		t.Fatal(err)
	}
	fillDisk(t, c, 0)
	v.fails(exitFailure, "Make room on that disk", "recover", "--config", filepath.Join(c.Dir(0), "vigie.yaml"))
	emptyDisk(t, c, 0)
	if err := c.Restart(t.Context(), 0); err != nil {
		t.Fatal(err)
	}
}
