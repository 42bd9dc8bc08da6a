package securitybench

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"vigie/internal/testkit"
)

// TestRun searches the disk of one real process.
func TestRun(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	binary := filepath.Join(t.TempDir(), "vigie")
	cmd := exec.Command("go", "build", "-trimpath", "-tags", "nodlib", "-o", binary, "vigie/cmd/vigie")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	d, err := RunDisks(t.Context(), Options{Binary: binary, Nodes: 1, Entries: 20, Progress: func(s string) { t.Log(s) }})
	if err != nil {
		t.Fatal(err)
	}
	if d.Entries < 20 || d.Probes < 20 || d.Files < 10 || d.Stored < 60 {
		t.Errorf("too little was searched: %+v", d)
	}
	if text := d.Markdown(); !strings.Contains(text, "entries found | 0 |") || !strings.Contains(text, "decided on | 0 |") {
		t.Errorf("something was found:\n%s", text)
	}
}
