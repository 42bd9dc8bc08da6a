package cluster_test

import (
	"testing"

	"vigie/internal/testkit"
	"vigie/watchlist"
)

// TestNewVoterIsElected: a fourth voter joins while one of three is away, and alone has the last
// entry when the leader is lost. The three that are left are a majority, if the one that was away
// lets a node in that it has never heard of, and votes for it. Simulated seed 3092.
func TestNewVoterIsElected(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	c.sameState()
	away := c.followers()[0]
	away.stop()
	fourth := c.join(watchlist.NodeVoter)
	c.waitVoters(4)
	c.sameState()
	leader := c.transferTo(c.running()[0]) // not the new one
	second := c.running()[1]
	second.stop()
	last := fourth.node.Cluster.Replica.Raft.LastIndex()
	// It reaches the fourth and no majority.
	leader.node.Cluster.Replica.Raft.Barrier(patience)
	c.eventually("the last entry does not arrive", func() bool {
		return fourth.node.Cluster.Replica.Raft.LastIndex() > last || !leader.node.Cluster.Leads()
	})
	leader.stop()
	second.start()
	away.start()
	c.leader().mustPut(1)
	away.waitEntry(1)
}
