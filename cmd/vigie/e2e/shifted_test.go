//go:build e2e

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// findShiftedBinary returns the program whose clock can be shifted. VIGIE_SHIFTED names one that is built already.
var findShiftedBinary = sync.OnceValues(func() (string, error) {
	if path := os.Getenv("VIGIE_SHIFTED"); path != "" {
		return path, nil
	}
	if text, err := exec.Command("make", "-C", "../../..", "var/vigie-shifted").CombinedOutput(); err != nil {
		return "", fmt.Errorf("make var/vigie-shifted: %w\n%s", err, text)
	}
	return filepath.Abs("../../../var/vigie-shifted")
})

// shiftedBinary returns a program without a face engine whose clock is off by offset.
func shiftedBinary(t *testing.T, offset time.Duration) string {
	t.Helper()
	binary, err := findShiftedBinary()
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
