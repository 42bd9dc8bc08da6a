package core

import (
	"os"
	"os/exec"
	"slices"
	"testing"
)

// A node's face worker is a process of its own: it is found, held and counted.
func TestFamily(t *testing.T) {
	alone, err := resident(os.Getpid())
	if err != nil || alone < 1 {
		t.Fatalf("%.1f MB, %v", alone, err)
	}
	child := exec.Command("sleep", "60")
	must(t, child.Start())
	defer func() { _, _ = child.Process.Kill(), child.Wait() }()
	pids, err := family(os.Getpid())
	if err != nil || !slices.Contains(pids, child.Process.Pid) || pids[0] != os.Getpid() {
		t.Errorf("%v lacks %d, %v", pids, child.Process.Pid, err)
	}
	if err := pin(child.Process.Pid, 1); err != nil {
		t.Error(err)
	}
}
