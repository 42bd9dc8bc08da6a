package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"

	"vigie/cluster/audit"
	"vigie/cluster/internal/datadir"
	"vigie/cluster/internal/replica"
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
	if err != nil {
		t.Fatal(err)
	}
	dir := datadir.Layout(n.dir).Audit()
	segments, err := filepath.Glob(filepath.Join(dir, "*"))
	if err != nil || len(segments) == 0 {
		t.Fatal(segments, err)
	}
	for _, f := range segments {
		if err := os.Truncate(f, 10); err != nil {
			t.Fatal(err)
		}
	}
	for _, words := range []string{"", plan.Words()} {
		var damaged *audit.CorruptError
		if _, done, err := n.recover("test", words); done || !errors.As(err, &damaged) || errors.Is(err, ErrRecovering) {
			t.Fatalf("%q: %v %v", words, done, err)
		}
	}
	if err := os.Rename(dir, dir+".damaged"); err != nil {
		t.Fatal(err)
	}
	if _, done, err := n.recover("test", plan.Words()); err != nil || !done {
		t.Fatal(done, err)
	}
	n.start()
	n.waitEntry(1)
}

// TestRecoverDropsWhatASnapshotReplaced: a node that stopped between receiving a
// snapshot and emptying its log must not commit the entries that it contradicts.
func TestRecoverDropsWhatASnapshotReplaced(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	c.leader().mustPut(1)
	c.sameState()
	n := c.followers()[0]
	c.stopAll()
	dir, cfg := datadir.Layout(n.dir), Config{DataDir: n.dir}
	if err := cfg.setDefaults(); err != nil {
		t.Fatal(err)
	}
	id, err := datadir.LoadIdentity(dir, cfg.NodeKeyFile, cfg.ClusterKeyFile)
	if err != nil {
		t.Fatal(err)
	}
	p, err := offline(dir, &cfg, id)
	if err != nil {
		t.Fatal(err)
	}
	last, err := p.Log.LastIndex()
	if err != nil {
		t.Fatal(err)
	}
	if err := p.Log.StoreLogs([]*raft.Log{{Index: last + 1, Term: 1, Type: raft.LogNoop}}); err != nil {
		t.Fatal(err)
	}
	if err := p.Stop(); err != nil {
		t.Fatal(err)
	}
	snaps, err := raft.NewFileSnapshotStoreWithLogger(dir.Raft(), 2, replica.NewLogger(noLog))
	if err != nil {
		t.Fatal(err)
	}
	_, trans := raft.NewInmemTransport("")
	voters := replica.OnlyVoter(id)
	voters.Servers = append(voters.Servers, raft.Server{ID: "b", Address: "b"}, raft.Server{ID: "c", Address: "c"})
	sink, err := snaps.Create(1, last, 99, voters, 1, trans)
	if err != nil {
		t.Fatal(err)
	}
	if err := sink.Close(); err != nil {
		t.Fatal(err)
	}
	if plan, _, err := n.recover("", ""); err != nil || plan.LogIndex != last || plan.LogTerm != 99 {
		t.Errorf("%+v %v, want the snapshot's end, %d of term 99", plan, err, last)
	}
}
