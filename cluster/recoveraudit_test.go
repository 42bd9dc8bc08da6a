package cluster_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"vigie/cluster/store/datadir"
	"vigie/node/audit"
)

// TestRecoverNeedsTheAuditLog: a recovery that could not be noted does not begin, and
// leaves a node that still starts once its log is set aside.
func TestRecoverNeedsTheAuditLog(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	c.leader().mustPut(1)
	c.sameState()
	n := c.followers()[0]
	c.stopAll()
	plan, _, err := n.recover("", "")
	must(t, err)
	dir := datadir.Layout(n.dir).Audit()
	segments, err := filepath.Glob(filepath.Join(dir, "*"))
	if err != nil || len(segments) == 0 {
		t.Fatal(segments, err)
	}
	for _, f := range segments {
		must(t, os.Truncate(f, 10))
	}
	for _, words := range []string{"", plan.Words()} {
		var damaged *audit.CorruptError
		if _, done, err := n.recover("test", words); done || !errors.As(err, &damaged) || errors.Is(err, datadir.ErrRecovering) {
			t.Fatalf("%q: %v %v", words, done, err)
		}
	}
	must(t, os.Rename(dir, dir+".damaged"))
	if _, done, err := n.recover("test", plan.Words()); err != nil || !done {
		t.Fatal(done, err)
	}
	n.start()
	n.waitEntry(1)
}
