package cluster_test

import (
	"testing"

	"vigie/internal/testkit"
)

// TestDeposedLeaderWithShortLog: a leader drops all of its log, as after an erasure, is cut off, and
// writes an entry that nobody else gets. The next leader's take its place all the same.
func TestDeposedLeaderWithShortLog(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	var old *testNode
	var others []*testNode
	c.eventually("no leader is left with a log that begins with an entry of its own alone", func() bool {
		if old != nil { // somebody wrote meanwhile, or it stepped down too soon
			c.net.heal(old.addr)
		}
		c.sameState()
		old, others = c.split()
		r := old.node.Cluster.Replica.Raft
		short := r.ReloadableConfig()
		short.TrailingLogs = 0
		must(t, r.ReloadConfig(short))
		if r.Snapshot().Error() != nil {
			return false
		}
		c.net.isolate(old.addr)
		if r.Barrier(patience).Error() == nil {
			return false
		}
		first, err := old.node.Cluster.Replica.Store.FirstIndex()
		return err == nil && first > max(others[0].node.Cluster.Replica.Raft.LastIndex(), old.node.Cluster.Replica.Raft.AppliedIndex())
	})
	others[0].mustPut(1)
	c.net.heal(old.addr)
	old.waitEntry(1)
	c.sameState()
}
