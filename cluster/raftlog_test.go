package cluster_test

import (
	"cmp"
	"net"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster"
	"vigie/cluster/replica"
	"vigie/cluster/seam"
	"vigie/internal/testkit"
)

// compactedLog no longer shows what was compacted, which raft-wal does for as long
// as the last file holds it.
type compactedLog struct{ seam.Log }

func (l compactedLog) GetLog(index uint64, out *raft.Log) error {
	if first, err := l.FirstIndex(); err != nil || index < first {
		return cmp.Or(err, raft.ErrLogNotFound)
	}
	return l.Log.GetLog(index, out)
}

// TestSnapshotOverALongerLog: a leader that was cut off has more entries that were
// never committed than the others have committed since, and the others have
// compacted their logs. It gets a snapshot from before the end of its log, and must
// take entries behind it. raft v1.8.0 keeps the old end and refuses them; the
// simulation found it.
func TestSnapshotOverALongerLog(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, func(cfg *cluster.Config) {
		cfg.SnapshotThreshold, cfg.TrailingLogs = 1<<20, 2
		cfg.Seams.Log = func(l seam.Log) seam.Log { return compactedLog{l} }
	})
	old := c.leader()
	old.mustPut(1)
	r := old.node.Cluster.Replica.Raft
	c.eventually("the cut leader stores no entries", func() bool {
		c.transferTo(old) // again, when a busy machine let it notice too soon
		c.net.isolate(old.addr)
		for range 60 { // entries of no content, stored before it learns that it leads no more
			r.Barrier(time.Second)
		}
		c.eventually("the cut leader still leads", func() bool { return r.State() != raft.Leader })
		if r.LastIndex() > r.CommitIndex()+50 {
			return true
		}
		c.net.heal(old.addr)
		return false
	})
	end := r.LastIndex()
	now := c.leader()
	for i := 10; i < 20; i++ {
		now.mustPut(i)
	}
	must(t, now.node.Cluster.Replica.Raft.Snapshot().Error())
	if at := now.node.Cluster.Replica.Raft.LastIndex(); at >= end {
		t.Fatalf("the committed log ends at %d, the cut one at %d: nothing is tested", at, end)
	}
	c.net.heal(old.addr)
	old.waitEntry(19)
	now.mustPut(30)
	old.waitEntry(30)
	if at := old.node.Cluster.Replica.Raft.LastIndex(); at >= end {
		t.Errorf("the log still ends at %d", at)
	}
	// It votes and leads with what it has now, also after a restart.
	old.stop()
	old.start()
	old.waitEntry(30)
	c.sameState()
}

// dialOnly dials as another layer does and accepts for itself.
type dialOnly struct {
	net.Listener
	as raft.StreamLayer
}

func (d dialOnly) Dial(a raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	return d.as.Dial(a, timeout)
}

// TestNothingIsInstalledTwice: a snapshot whose content a node has takes nothing
// from its log. A leader may have sent it long ago, before entries that the node
// has acknowledged since.
func TestNothingIsInstalledTwice(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 2, func(cfg *cluster.Config) { cfg.SnapshotThreshold, cfg.TrailingLogs = 1<<20, 4 })
	leader, rest := c.split()
	f := rest[0]
	leader.mustPut(1)
	must(t, leader.node.Cluster.Replica.Raft.Snapshot().Error())
	list, err := leader.node.Cluster.Replica.Snapshots.List()
	if err != nil || len(list) == 0 {
		t.Fatalf("no snapshot: %v", err)
	}
	leader.mustPut(2)
	f.waitEntry(2)
	first, err := f.node.Cluster.Replica.Log.FirstIndex()
	must(t, err)
	meta, content, err := leader.node.Cluster.Replica.Snapshots.Open(list[0].ID)
	must(t, err)
	defer content.Close()
	args := raft.InstallSnapshotRequest{
		RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(leader.node.Cluster.ID()), Addr: []byte(leader.node.Cluster.ID())}, SnapshotVersion: meta.Version,
		Term: leader.node.Cluster.Replica.Raft.CurrentTerm(), LastLogIndex: meta.Index, LastLogTerm: meta.Term,
		Configuration: raft.EncodeConfiguration(meta.Configuration), ConfigurationIndex: meta.ConfigurationIndex, Size: meta.Size,
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	trans := raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: dialOnly{ln, leader.node.Cluster.Net.Raft()}, Timeout: 5 * time.Second, Logger: replica.NewLogger(testLogger()),
	})
	defer trans.Close()
	var resp raft.InstallSnapshotResponse
	if err := trans.InstallSnapshot("", raft.ServerAddress(f.node.Cluster.ID()), &args, &resp, content); err != nil || !resp.Success {
		t.Fatalf("the follower answers %+v, %v", resp, err)
	}
	if now, err := f.node.Cluster.Replica.Log.FirstIndex(); err != nil || now != first {
		t.Errorf("the log began at %d, now at %d (%v)", first, now, err)
	}
	c.sameState()
}
