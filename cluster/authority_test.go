package cluster_test

import (
	"errors"
	"testing"

	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/internal/testkit"
	"vigie/node/upkeep"
	"vigie/watchlist"
)

// TestKeysByWhichNodesKnowEachOther: a node replaces its TLS key and the cluster its authority
// while entries are written; a node that was away comes back by itself, and neither the old
// key nor a certificate of the old authority opens anything.
func TestKeysByWhichNodesKnowEachOther(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	leader := c.leader()
	leader.mustPut(1)
	stolen := leader.node.Cluster.Identity.Certificate()
	must(t, leader.node.Rotation.RotateTLSKey())
	if err := leader.node.Rotation.RotateTLSKey(); !errors.Is(err, watchlist.ErrRotating) {
		t.Errorf("two keys at once: %v", err)
	}
	wrote := 1
	c.eventually("the key is replaced", func() bool {
		wrote++
		leader.mustPut(wrote)
		return !leader.node.Rotation.Keys().Renaming
	})
	if pki.SPKI(leader.node.Cluster.Identity.Certificate().Leaf) == pki.SPKI(stolen.Leaf) {
		t.Error("the key is the same")
	}
	_, others := c.split()
	other, away := others[0], others[1]
	if err := connect(other.addr, transport.ProtoNode, stolen); err == nil {
		t.Error("the old key is let in")
	}

	absent := []watchlist.NodeID{away.node.Cluster.ID()}
	away.stop()
	n := c.leader().node
	old, err := n.Rotation.Authority()
	must(t, err)
	c.eventually("the cluster key is replaced without a member, or nobody says why not", func() bool {
		return errors.Is(n.Rotation.RotateClusterKey(ctxFor(t)), watchlist.ErrMemberAway)
	})
	if n.Rotation.Keys().Retiring {
		t.Error("the cluster key is said to be replaced")
	}
	if err := n.Rotation.DropAuthority(ctxFor(t)); !errors.Is(err, watchlist.ErrNotFound) {
		t.Errorf("nothing to drop: %v", err)
	}
	must(t, n.Rotation.RotateAuthority(ctxFor(t), nil))
	if err := n.Rotation.RotateClusterKey(ctxFor(t)); !errors.Is(err, watchlist.ErrRotating) {
		t.Errorf("the cluster key beside the authority: %v", err)
	}
	c.eventually("one member is waited for", func() bool {
		st, err := n.Rotation.Authority()
		return err == nil && !st.Issued && len(st.WaitsFor) == 1 && len(st.Certificates) == 2
	})
	if err := n.Rotation.DropAuthority(ctxFor(t)); !errors.Is(err, watchlist.ErrRotating) {
		t.Errorf("dropped too early: %v", err)
	}
	stranger := n.Cluster.Identity.Certificate()
	must(t, n.Rotation.RotateAuthority(ctxFor(t), absent))
	c.eventually("the others have new certificates", func() bool {
		wrote++
		c.leader().mustPut(wrote)
		st, err := n.Rotation.Authority()
		return err == nil && st.Issued && len(st.WaitsFor) == 0
	})
	must(t, n.Rotation.DropAuthority(ctxFor(t)))
	c.eventually("all know it", func() bool {
		for _, x := range c.running() {
			st, err := x.node.Rotation.Authority()
			if err != nil || len(st.Certificates) != 1 || st.Certificates[0].Equal(old.Certificates[0]) {
				return false
			}
		}
		return true
	})
	if err := connect(other.addr, transport.ProtoNode, stranger); err == nil {
		t.Error("a certificate of the old authority is let in")
	}
	away.start()
	away.waitEntry(wrote)
	c.join(watchlist.NodeNonvoter).waitEntry(wrote)
	c.sameState()
}

// replaced waits until every running node has a certificate of the next authority, and ends the
// one in force.
func (c *testCluster) replaced() {
	c.t.Helper()
	c.eventually("the members have new certificates", func() bool {
		st, err := c.leader().node.Rotation.Authority()
		return err == nil && st.Issued && len(st.WaitsFor) == 0
	})
	must(c.t, c.leader().node.Rotation.DropAuthority(ctxFor(c.t)))
	c.eventually("all know the authority", func() bool {
		for _, x := range c.running() {
			if st, err := x.node.Rotation.Authority(); err != nil || len(st.Certificates) != 1 {
				return false
			}
		}
		return true
	})
}

// TestAwayHalfway: a node that knows both authorities and has a certificate of the one that was
// ended while it was away comes back by itself.
func TestAwayHalfway(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	leader := c.leader()
	_, others := c.split()
	waits, away := others[0], others[1]
	id := away.node.Cluster.ID()
	waits.stop()
	must(t, leader.node.Rotation.RotateAuthority(ctxFor(t), nil))
	c.eventually("the node accepts the next authority", func() bool {
		m, err := leader.node.Cluster.Replica.Registry.Member(id)
		return err == nil && m.Trusts != ""
	})
	away.stop()
	waits.start()
	must(t, c.leader().node.Rotation.RotateAuthority(ctxFor(t), []watchlist.NodeID{id}))
	c.replaced()
	c.leader().mustPut(1)
	away.start()
	away.waitEntry(1)
}

// TestAuthorityThatHasEnded: no member, whatever it tells, brings it back.
func TestAuthorityThatHasEnded(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.leader().node
	old := n.Cluster.Identity.Authorities().Setup
	must(t, n.Rotation.RotateAuthority(ctxFor(t), nil))
	c.replaced()
	list, err := n.Cluster.Directory.Members()
	must(t, err)
	if err := n.Rotation.AdoptAuthority(
		upkeep.AuthorityReply{Setup: old, Roster: list},
	); err == nil || n.Cluster.Identity.Authorities().Matches(&old) {
		t.Errorf("it counts again: %v", err)
	}
}

// TestCertificateOfANodeBehind: it stays the next authority's, since the others may have ended
// the one in force by now.
func TestCertificateOfANodeBehind(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.leader().node
	must(t, n.Rotation.RotateAuthority(ctxFor(t), nil))
	c.eventually("it has a new certificate", func() bool { return !n.Rotation.Vouches(n.Cluster.Identity.Certificate().Leaf) })
	list, err := n.Cluster.Directory.Members()
	must(t, err)
	list.Index += 1000 // as the leader's answer to an announcement gives it
	n.Cluster.Directory.Adopt(list)
	if err := n.Rotation.FollowAuthority(ctxFor(t)); err != nil || n.Rotation.Vouches(n.Cluster.Identity.Certificate().Leaf) {
		t.Errorf("it went back to the old one: %v", err)
	}
}
