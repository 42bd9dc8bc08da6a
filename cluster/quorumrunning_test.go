package cluster_test

import (
	"testing"

	"vigie/watchlist"
)

// TestPromote makes a nonvoter a voter, whose vote then counts.
func TestPromote(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 2, nil)
	edge := c.join(watchlist.NodeNonvoter)
	c.leader().mustPut(1)
	for range 2 { // the second time it is one already
		must(t, edge.node.Cluster.Members.Promote(ctxFor(t), edge.node.Cluster.ID()))
	}
	c.waitVoters(3)
	c.eventually("the node does not know that it votes", func() bool {
		got := edge.node.Cluster.Status()
		return got.Role == watchlist.NodeVoter && got.Quorum.Voters == 3
	})
	for _, n := range c.followers() {
		if n != edge {
			n.stop()
			break
		}
	}
	c.leader().mustPut(2)
	if err := edge.node.Cluster.Members.Promote(ctxFor(t), "nobody"); err == nil {
		t.Error("a stranger was promoted")
	}
}
