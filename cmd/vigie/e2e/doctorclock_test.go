//go:build e2e

package e2e

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/cluster/clustertest"
)

// TestE2EDoctorWithWrongClock: doctor names the clock when a certificate seems expired, and when the node is stopped.
func TestE2EDoctorWithWrongClock(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 1})
	expect := func(want string) {
		t.Helper()
		cmd := exec.Command(shiftedBinary(t, 3000*24*time.Hour), "doctor", "--config", filepath.Join(c.Dir(0), "vigie.yaml"))
		cmd.Env = []string{"VIGIE_CONTEXT=" + c.Admin.ContextFile}
		if out, err := cmd.CombinedOutput(); err == nil || !strings.Contains(string(out), want) {
			t.Errorf("want a failure with %q, got %v:\n%s", want, err, out)
		}
	}
	expect("The clocks of this machine and of the node disagree")
	must(t, c.Stop(0))
	expect("the clock of " + c.Name(0) + " is in doubt")
}
