package clusterbench

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/internal/testkit"
)

// TestMain is one node of bare raft when the test binary is started as one.
func TestMain(m *testing.M) {
	if len(os.Args) == 4 && os.Args[1] == "node" {
		if err := ServeBareRaft(os.Args[2], os.Args[3], os.Stdin, os.Stdout); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		return
	}
	os.Exit(m.Run())
}

// TestRun measures a little of everything but idle nodes, on real processes. It
// judges no time.
func TestRun(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	binary := filepath.Join(t.TempDir(), "vigie")
	// The face engine has no part in this, and the build is quicker without.
	cmd := exec.Command("go", "build", "-trimpath", "-tags", "nodlib", "-o", binary, "vigie/cmd/vigie")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	r, err := Run(t.Context(), Options{
		Binary: binary, Bare: func(dir, id string) []string { return []string{os.Args[0], "node", dir, id} },
		Passes: 1, WriteTime: 200 * time.Millisecond, Warm: 50 * time.Millisecond, Entries: 300, Joins: 1,
		Kills: 1, Transfers: 1, Restarts: 1, Only: "writes,faults,list", Progress: func(s string) { t.Log(s) },
	})
	if err != nil {
		t.Fatal(err)
	}
	if len(r.Writes) != len(loads) || len(r.Faults) != 3 || r.Join.Count != 1 {
		t.Errorf("incomplete: %+v", r)
	}
	for _, w := range r.Writes {
		// A busy machine may elect another leader, and then what is under way fails.
		if w.PerSecond <= 0 || w.Bare.PerSecond <= 0 || float64(w.Failed) > w.PerSecond*w.Seconds || float64(w.Bare.Failed) > w.Bare.PerSecond*w.Bare.Seconds {
			t.Errorf("%+v", w)
		}
	}
	for _, g := range r.Faults {
		if g.Lost+g.Wrong != 0 || g.Runs != 1 || g.Acked == 0 || g.Gap.Max == 0 {
			t.Errorf("writes were lost, or nothing was going on: %+v", g)
		}
	}
	text := r.Markdown()
	for _, want := range []string{"kill -9 of the leader | 1 |", "\n| 64 | ", "A new node"} {
		if !strings.Contains(text, want) {
			t.Errorf("the section lacks %q", want)
		}
	}
}

// TestGap: the longest pause of one writer counts, not what lies before the fault,
// and writers don't fill each other's pauses.
func TestGap(t *testing.T) {
	zero := time.Unix(0, 0)
	at := func(ms ...int) (out []span) {
		for _, m := range ms {
			out = append(out, span{end: zero.Add(time.Duration(m) * time.Millisecond)})
		}
		return out
	}
	for _, x := range []struct {
		spans [][]span
		want  int
	}{
		{[][]span{at(0, 500, 510, 520)}, 10},
		{[][]span{at(505, 900, 910)}, 395},
		{[][]span{at(500, 600, 700, 800), at(500, 800)}, 300},
		{[][]span{at(500)}, 0},
	} {
		if got := gap(x.spans, zero.Add(505*time.Millisecond)); got != time.Duration(x.want)*time.Millisecond {
			t.Errorf("%v, want %d ms", got, x.want)
		}
	}
}
