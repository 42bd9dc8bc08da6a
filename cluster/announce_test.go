package cluster_test

import (
	"testing"

	"vigie/internal/testkit"
)

// TestMovedVoterIsNeededForQuorum: the leader comes back at another address while a third voter is down. The voter that
// stayed has the longer log, so it alone can be elected, and it must find the one that moved without a leader's help.
func TestMovedVoterIsNeededForQuorum(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	mover := c.leader()
	mover.stop()
	stayer := c.leader()
	stayer.mustPut(1)
	for _, n := range c.nodes {
		if n != mover && n != stayer {
			n.stop()
		}
	}
	c.eventually("the quorum is lost", func() bool { return !stayer.node.Cluster.Leads() })
	mover.addr = ""
	mover.start()
	c.eventually("the new address is recorded", func() bool {
		m, err := stayer.node.Cluster.Registry().Member(mover.node.Cluster.ID())
		return err == nil && m.ClusterAddr == mover.addr
	})
	c.leader().mustPut(2)
}
