package securitybench

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/internal/testkit"
)

// TestRun measures a little of everything on a real process. It judges no time, but what
// must hold at any speed.
func TestRun(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	binary := filepath.Join(t.TempDir(), "vigie")
	cmd := exec.Command("go", "build", "-trimpath", "-tags", "nodlib", "-o", binary, "vigie/cmd/vigie")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	opt := Options{
		Binary: binary, Nodes: 1, Entries: 20, Events: 2000, Writers: 16, Requests: 300, Within: time.Minute,
		Progress: func(s string) { t.Log(s) },
	}
	r, err := Run(t.Context(), opt)
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range r.Goals {
		if g.Value == nil || g.Want == 0 && !g.Reached {
			t.Errorf("%s: %+v", g.What, g)
		}
	}
	if d := r.Disk; d.Entries < 20 || d.Probes < 20 || d.Files < 10 || d.Stored < 60 {
		t.Errorf("%+v", d)
	}
	if text := r.Markdown(); !strings.Contains(text, "beyond the sync") || strings.Contains(text, "not measured") {
		t.Errorf("the section:\n%s", text)
	}
	f, err := RunRequests(t.Context(), opt)
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range f.Goals {
		if g.Want == 0 && !g.Reached {
			t.Errorf("%s: %v %v %v", g.What, f.Failures, f.Served, f.Leaks)
		}
	}
	if f.Strangers+f.Holders != 300 || f.Status[200]+f.Status[201] < 10 || f.Status[401] < 60 {
		t.Errorf("%+v", f)
	}
}

// TestGoals: a search that would find nothing at all proves nothing.
func TestGoals(t *testing.T) {
	r := &Report{Disk: Disk{Stored: 9, ClearFound: 8}}
	if g := goals(r); g[0].Value != nil || g[0].Reached || g[1].Reached || g[2].Reached {
		t.Errorf("%+v", g)
	}
	r.Disk.ClearFound = 9
	if g := goals(r); !g[0].Reached || !g[1].Reached {
		t.Errorf("%+v", g)
	}
	r.Disk.EntryFound, r.Disk.ClearProbes = []string{"x"}, 1
	if g := goals(r); g[0].Reached || g[1].Reached {
		t.Errorf("%+v", g)
	}
}
