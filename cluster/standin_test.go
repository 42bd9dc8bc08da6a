package cluster_test

import (
	"sync"
	"sync/atomic"
	"testing"

	"github.com/hashicorp/raft"

	"vigie/cluster"
	"vigie/cluster/seam"
	"vigie/internal/testkit"
)

// overtakenLog is compacted up to an entry as soon as the one before it was read.
type overtakenLog struct {
	seam.Log
	at, gone atomic.Uint64
}

func (l *overtakenLog) GetLog(index uint64, out *raft.Log) error {
	if index <= l.gone.Load() {
		return raft.ErrLogNotFound
	}
	if index+1 == l.at.Load() {
		defer l.gone.Store(index + 1)
	}
	return l.Log.GetLog(index, out)
}

// TestStandInIsNotSent: a leader reads the entry before its snapshot's last one, and then misses
// that. The follower must get the write that it held, not an empty entry of its index and term.
func TestStandInIsNotSent(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	var logs sync.Map // of *overtakenLog, by data directory
	c := newCluster(t, 3, func(cfg *cluster.Config) {
		cfg.SnapshotThreshold = 1 << 20
		cfg.Seams.Log = func(l seam.Log) seam.Log {
			out := &overtakenLog{Log: l}
			logs.Store(cfg.DataDir, out)
			return out
		}
	})
	leader, rest := c.split()
	behind, other := rest[0], rest[1]
	leader.mustPut(1)
	c.sameState()
	behind.stop()
	leader.mustPut(2)
	other.waitEntry(2)
	for _, n := range []*testNode{leader, other} {
		must(t, n.node.Cluster.Replica.Raft.Snapshot().Error())
	}
	c.stopAll()
	leader.start()
	other.start()
	now := c.leader()
	now.mustPut(3)
	stored, _ := logs.Load(now.dir)
	log := stored.(*overtakenLog)
	snapshots, err := now.node.Cluster.Replica.Snapshots.List()
	must(t, err)
	log.at.Store(snapshots[0].Index)
	behind.start()
	behind.waitEntry(3)
	behind.waitEntry(2)
	if log.gone.Load() == 0 {
		t.Error("the leader never read the entry before its snapshot's last: nothing is tested")
	}
	c.sameState()
}
