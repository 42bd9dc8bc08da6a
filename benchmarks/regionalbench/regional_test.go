package regionalbench

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/internal/testkit"
)

// TestRun measures a little of everything on real processes. It judges no
// time, but what must hold at any speed.
func TestRun(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	if os.Geteuid() != 0 {
		t.Skip("only root can make network namespaces")
	}
	binary := filepath.Join(t.TempDir(), "vigie")
	cmd := exec.Command("go", "build", "-trimpath", "-tags", "nodlib", "-o", binary, "vigie/cmd/vigie")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	r, err := Run(t.Context(), Options{
		Binary: binary, Nodes: 1, Samples: 2, Every: 200 * time.Millisecond, Entries: 600, Changes: 900, Withdrawn: 100,
		Lost: time.Second, Kbit: 4000, Cuts: 1, Progress: func(s string) { t.Log(s) },
	})
	if err != nil {
		t.Fatal(err)
	}
	if r.Connected.Additions.Count != 2 || r.Connected.Withdrawals.Count != 2 || r.Silence.Bytes == 0 || r.Silence.Converged < r.Silence.Revoked {
		t.Errorf("incomplete: %+v", r)
	}
	if text := r.Markdown(); !strings.Contains(text, "| withdrawal | 2 |") {
		t.Errorf("the section:\n%s", text)
	}
}
