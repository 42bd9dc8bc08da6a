package regionalbench

import (
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"vigie/internal/testkit"
	"vigie/matcher/eval"
)

// TestRun measures a little of everything on real processes, over relays. It judges no
// time, but what must hold at any speed.
func TestRun(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	binary := filepath.Join(t.TempDir(), "vigie")
	cmd := exec.Command("go", "build", "-trimpath", "-tags", "nodlib", "-o", binary, "vigie/cmd/vigie")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, out)
	}
	r, err := Run(t.Context(), Options{
		Binary: binary, Nodes: 1, Samples: 2, Every: 200 * time.Millisecond, Entries: 600, Changes: 900, Withdrawn: 100,
		Lost: time.Second, Kbit: 4000, Cuts: 1, Loopback: true, Progress: func(s string) { t.Log(s) },
	})
	if err != nil {
		t.Fatal(err)
	}
	if r.Connected.Additions.Count != 2 || r.Connected.Withdrawals.Count != 2 || r.Silence.Bytes == 0 || r.Silence.Converged < r.Silence.Revoked {
		t.Errorf("incomplete: %+v", r)
	}
	for _, s := range r.Searches {
		if len(s.Found) > 0 || !s.Granted || s.Boxes == 0 || s.Link < s.Plain {
			t.Errorf("what went to %s: %+v", s.Partner, s)
		}
	}
	if text := r.Markdown(); len(r.Searches) != 2 || !strings.Contains(text, "| MLI |") || !strings.Contains(text, "| withdrawal | 2 |") {
		t.Errorf("the section:\n%s", text)
	}
}

// TestRelay: a relay keeps to its rate, counts what passes, and breaks connections when it
// is cut.
func TestRelay(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go func() { _, _ = io.Copy(c, c) }()
		}
	}()
	g := &loopback{}
	defer g.close()
	way, at, err := g.link(1, 2, []string{l.Addr().String()})
	if err != nil {
		t.Fatal(err)
	}
	_ = way.slow(800) // 100 kB a second
	c, err := net.Dial("tcp", at[0])
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	begin := time.Now()
	go func() { _, _ = c.Write(make([]byte, 40_000)) }()
	if _, err := io.ReadFull(c, make([]byte, 40_000)); err != nil {
		t.Fatal(err)
	}
	if took := time.Since(begin); took < 300*time.Millisecond {
		t.Errorf("40 kB at 100 kB/s took %v", took)
	}
	if n, _ := way.bytes(); n != 80_000 {
		t.Errorf("%d bytes are counted", n)
	}
	_ = way.cut(true)
	if _, err := c.Read(make([]byte, 1)); err == nil {
		t.Error("a cut link goes on")
	}
}

// TestGoals: a search that would find nothing at all proves nothing.
func TestGoals(t *testing.T) {
	r := &Report{Connected: Connected{Withdrawals: eval.Latency{P99: 2100}}, Searches: []Search{{Partner: "MLI"}}}
	g := goals(r)
	if g[0].Reached || !g[1].Reached || g[5].Reached || g[5].Value != nil {
		t.Errorf("%+v", g)
	}
	r.Searches[0].Granted = true
	if g = goals(r); !g[5].Reached {
		t.Errorf("%+v", g[5])
	}
	r.Searches[0].Found = []string{"x"}
	if g = goals(r); g[5].Reached {
		t.Errorf("%+v", g[5])
	}
}
