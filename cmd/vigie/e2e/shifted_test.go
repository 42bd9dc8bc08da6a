//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// shiftedBinary returns a program whose clock is off by offset.
func shiftedBinary(t *testing.T, offset time.Duration) string {
	t.Helper()
	binary, err := findTestBuild()
	must(t, err)
	// The program reads the offset from its own name, so each node can have another without an environment of its own.
	link := filepath.Join(t.TempDir(), fmt.Sprintf("vigie@%d", int64(offset.Seconds())))
	must(t, os.Symlink(binary, link))
	return link
}

// restartShifted stops a node if it runs, and starts it with a clock that is off by offset.
func restartShifted(t *testing.T, c *clustertest.Cluster, i int, offset time.Duration) {
	t.Helper()
	if c.Running(i) {
		must(t, c.Stop(i))
	}
	c.Install(i, shiftedBinary(t, offset))
	must(t, c.Restart(t.Context(), i))
}
