package cluster_test

import (
	"strings"
	"testing"

	"vigie/watchlist"
)

// TestWrongStateGoesToNobody: a node that joins gets no state from one that is known to be
// wrong: both would outvote the right one.
func TestWrongStateGoesToNobody(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	c.write(1)
	lead, f := c.split()
	bad, lost := f[0], f[1]
	bad.stop()
	bad.falsify()
	bad.start()
	c.eventually("the node sees that it is wrong", func() bool { return bad.node.Cluster.Stamp().Diverged })
	gone := lost.node.Cluster.ID()
	lost.stop()
	n := c.join(watchlist.NodeVoter)
	n.waitEntry(1)
	if e, err := n.node.Cluster.Registry().Entry(testEntry(1).ID); err != nil || strings.Contains(e.Offence, "(changed)") {
		t.Errorf("the new node has taken the wrong state: %v", err)
	}
	lead.removes(gone)
	if n.node.Cluster.Stamp().Diverged || lead.node.Cluster.Stamp().Diverged {
		t.Error("a right state is said to be wrong")
	}
}
