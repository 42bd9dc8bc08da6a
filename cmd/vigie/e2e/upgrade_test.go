//go:build e2e

package e2e

import (
	"context"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster/clustertest"
	"vigie/watchlist/command"
)

// nextRelease builds vigie as the next release will be: it reads a version more of the
// replicated commands.
func nextRelease(t *testing.T) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "vigie-next")
	cmd := exec.Command("go", "build", "-trimpath", "-tags", "nodlib,nextrelease", "-ldflags", "-s", "-o", path, "..")
	if text, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("go build: %v\n%s", err, text)
	}
	return path
}

// TestE2EUpgrade puts three nodes on the next release, one after the other, while
// clients write and search. What it brings is allowed when the last node runs it, and
// the older release is refused from then on.
func TestE2EUpgrade(t *testing.T) {
	t.Parallel()
	c := startNodes(t, clustertest.Options{Nodes: 3})
	v, next := newCLI(t, c), nextRelease(t)
	reads := searchAll(t, c)
	got := writeWhile(t, c, func(got *acked) {
		for i := range c.Len() {
			got.waitFor(t, got.count.Load()+30)
			if err := c.Stop(i); err != nil {
				t.Error(err)
			}
			c.Install(i, next)
			must(t, c.Restart(t.Context(), i))
			if st := clusterStatus(t, c, i); i < c.Len()-1 && st.Reader != int(command.Level) {
				t.Errorf("version %d is allowed while %d of 3 nodes read it", st.Reader, i+1)
			}
			if i == 0 {
				v.until([]string{"UPGRADE UNDER WAY: what the new version brings waits for node2, node3."}, "cluster", "members")
			}
		}
		got.waitFor(t, got.count.Load()+30)
	})
	served, failed := reads()
	t.Logf("%d writes acknowledged, %d searches answered, %d by no node", got.count.Load(), served, failed)
	if failed > 0 || served == 0 {
		t.Errorf("%d searches failed, %d were answered", failed, served)
	}
	for deadline := time.Now().Add(patience); clusterStatus(t, c, 0).Reader != int(command.Level)+1; time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("all nodes run the next release, and what it brings is not allowed")
		}
	}
	if _, err := c.Converge(t.Context(), uint64(got.last)); err != nil {
		t.Fatal(err)
	}
	for i := range c.Len() {
		checkAcked(t, c, i, got)
	}
	// The older release can neither go on with the data nor join.
	must(t, c.Stop(1))
	c.Install(1, "")
	if err := c.Restart(t.Context(), 1); err == nil || !strings.Contains(err.Error(), "this release is older than what the cluster writes") {
		t.Errorf("the older release on newer data: %v", err)
	}
	if _, err := c.Admit(t.Context(), "voter"); err == nil || !strings.Contains(err.Error(), "this release is older than what the cluster writes") {
		t.Errorf("the older release joins: %v", err)
	}
	c.Install(1, next)
	if err := c.Restart(t.Context(), 1); err != nil {
		t.Error(err)
	}
}

func clusterStatus(t *testing.T, c *clustertest.Cluster, i int) (st struct {
	Reader int `json:"reader"`
},
) {
	t.Helper()
	call(t, c, i, "GET", "/v1/cluster", nil).decode(t, &st)
	return st
}

// searchAll lets a client per node search until the returned function is called, which
// gives how many searches were answered, and how many by no node: a client whose node
// gives no answer goes to the next one.
func searchAll(t *testing.T, c *clustertest.Cluster) (stop func() (served, failed int64)) {
	ctx, cancel := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	var served, failed atomic.Int64
	probe := []byte(`{"purpose":"test","reason":"upgrade","names":[{"full":"Specimen Nobody"}]}`)
	for i := range c.Len() {
		wg.Go(func() {
			for ctx.Err() == nil {
				ok := false
				for n := 0; n < c.Len() && !ok; n++ {
					r, err := request(ctx, c, (i+n)%c.Len(), "POST", "/v1/match", probe)
					ok = err == nil && r.status == http.StatusOK
				}
				switch {
				case ok:
					served.Add(1)
				case ctx.Err() == nil:
					failed.Add(1)
				}
				time.Sleep(20 * time.Millisecond)
			}
		})
	}
	return func() (int64, int64) {
		cancel()
		wg.Wait()
		return served.Load(), failed.Load()
	}
}
