package cluster_test

import (
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/cluster/member/transport"
	"vigie/cluster/registry"
	"vigie/cluster/replica/repair"
	"vigie/cluster/store/datadir"
	"vigie/cluster/store/disk"
	"vigie/internal/testkit"
	"vigie/watchlist"
)

// startDamaged starts a node that must find damage first.
func (n *testNode) startDamaged() {
	n.c.t.Helper()
	if err := n.tryStart(); !errors.Is(err, repair.ErrSetAside) {
		n.c.t.Fatalf("a start with damage: %v, want ErrSetAside", err)
	}
	n.start()
}

// waitRepaired waits until nothing lies aside any more, and the node may stand for election.
func (n *testNode) waitRepaired() {
	n.c.t.Helper()
	n.c.eventually("the node does not repair itself", func() bool {
		_, err := os.Stat(datadir.Layout(n.dir).Damaged())
		return os.IsNotExist(err) && n.node.Cluster.CheckMayVote() == nil
	})
}

// TestLogIsRepaired: a node with a flipped bit in its log gets the state of the others, and is a
// voter like before.
func TestLogIsRepaired(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	bad := c.leader()
	bad.putAll(0, 20)
	bad.stop()
	damage(t, one(t, bad, "raft/*.wal"))
	c.leader().putAll(20, 150) // more than a leader sends at once
	bad.startDamaged()
	bad.waitRepaired()
	c.eventually("the repair is not counted", func() bool { return bad.node.Cluster.CountRepairs() == 1 })
	c.leader().mustPut(150)
	c.sameState()
	c.transferTo(bad).mustPut(151)
	c.followers()[0].stop()
	bad.mustPut(152)
	bad.stop()
	bad.start()
	c.sameState()
}

// TestLostLogHasNoVote: a write is on the leader and on a node that then loses its log. With that
// node's vote the third would lead, and the write be gone.
func TestLostLogHasNoVote(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 3, nil)
	c.sameState() // the one that lags knows both others for voters
	leader, f := c.split()
	lags, loses := f[0], f[1]
	lags.stop()
	leader.mustPut(50)
	loses.waitEntry(50)
	leader.stop()
	loses.stop()
	must(t, os.RemoveAll(datadir.Layout(loses.dir).Raft()))
	loses.startDamaged()
	lags.start()
	for end := time.Now().Add(8 * lags.node.Cluster.ElectionTimeout()); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if lags.node.Cluster.Leads() {
			t.Fatal("a node that lacks an acknowledged write was elected")
		}
	}
	if _, err := loses.node.Cluster.Registry().Entry(testEntry(50).ID); err != nil {
		t.Errorf("the node does not answer from the list that it has: %v", err)
	}
	if d := loses.node.Cluster.Disk.Status(); d.State != disk.Corrupt || !strings.Contains(d.Problem, "set aside") {
		t.Errorf("it says of its disk: %+v", d)
	}
	if err := lags.node.Cluster.AskForTerm(ctxFor(t), loses.node.Cluster.ID()); !errors.Is(err, transport.ErrRefused) {
		t.Errorf("asked for the term that it has forgotten: %v", err)
	}
	c.eventually("it counts for the quorum", func() bool {
		q := lags.node.Cluster.Status().Quorum
		return q.Answering == 1 && strings.Contains(q.Advice, repair.ErrRepairing.Error())
	})
	// No recovery may pass over what only its registry holds.
	lags.stop()
	if _, _, err := lags.recover("test", ""); err == nil || !strings.Contains(err.Error(), "vigie backup") {
		t.Errorf("recovering the node that lags: %v", err)
	}
	loses.stop()
	loses.refuses("without its log", repair.ErrRepairing)

	loses.start()
	lags.start()
	leader.start()
	loses.waitRepaired()
	lags.waitEntry(50)
	c.sameState()
}

// TestRepairAfterRecovery: of two voters none is a majority. The sound one carries on alone, and
// the other finds its way back.
func TestRepairAfterRecovery(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	c := newCluster(t, 2, nil)
	c.leader().putAll(0, 20)
	c.sameState()
	sound, bad := c.nodes[0], c.nodes[1]
	c.stopAll()
	damage(t, one(t, bad, "raft/*.wal"))
	bad.startDamaged()
	plan, _, err := sound.recover("test", "")
	if err != nil || len(plan.Members) != 1 || !plan.Members[0].Stays {
		t.Fatalf("%+v, %v", plan, err)
	}
	if _, done, err := sound.recover("test", plan.Words()); !done {
		t.Fatal(err)
	}
	sound.start()
	bad.waitRepaired()
	c.waitVoters(2)
	bad.mustPut(20)
	c.sameState()
}

// TestLoneNodeKeepsItsLog: with nobody to ask, a damaged log stays where it is.
func TestLoneNodeKeepsItsLog(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.nodes[0]
	n.putAll(0, 20)
	c.join(watchlist.NodeNonvoter)
	n.stop()
	damage(t, one(t, n, "raft/*.wal"))
	if err := n.tryStart(); errors.Is(err, repair.ErrSetAside) || repair.RejoinAdvice(err) == "" || cluster.LogSetAside(n.dir) {
		t.Fatalf("the only voter, with a damaged log: %v", err)
	}
}

// TestRecordedLossIsShownAfterARestart: reading the losses back needs the node's time, and so the services.
func TestRecordedLossIsShownAfterARestart(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 1, nil)
	n := c.leader()
	n.node.Cluster.Losses.Report(watchlist.Loss{Kind: watchlist.LostAuditEvents, Place: "event 7"})
	c.eventually("the loss gets no incident", func() bool {
		cases, err := registry.Cases.List(n.node.Cluster.Registry())
		return err == nil && len(cases) > 0
	})
	n.stop()
	n.start()
	if shown := n.node.Cluster.Losses.List(); len(shown) != 1 || shown[0].Place != "event 7" {
		t.Errorf("after the restart: %+v", shown)
	}
}
