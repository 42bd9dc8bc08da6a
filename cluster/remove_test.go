package cluster_test

import "testing"

// TestRemovalCutShort: of two voters one is taken out and is switched off at once, while the
// other one crashes. That goes on alone when it is back: it needs no vote of a node that it
// refuses.
func TestRemovalCutShort(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 2, nil)
	c.waitVoters(2)
	stays, others := c.split()
	gone := others[0]
	gone.removes(gone.node.Cluster.ID())
	stays.node.Cluster.StopWithoutHandover()
	stays.stop()
	gone.stop()
	stays.start()
	c.eventually("the other node leads", stays.node.Cluster.Leads)
	stays.mustPut(1)
}
