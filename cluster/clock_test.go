package cluster_test

import (
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/cluster/clock"
	"vigie/cluster/member/pki"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

const day = 24 * time.Hour

// TestLeaderWithWrongClockGivesWay: no command gets a wrong time, writes go
// on under a leader with a right clock, and the operator is told.
func TestLeaderWithWrongClockGivesWay(t *testing.T) {
	t.Parallel()
	var next atomic.Int64
	skew := make([]atomic.Int64, 3)
	c := newCluster(t, 3, func(cfg *cluster.Config) {
		mine := &skew[next.Add(1)-1]
		cfg.Now = func() time.Time { return time.Now().Add(time.Duration(mine.Load())) }
	})
	old := c.leader()
	old.mustPut(1)
	c.eventually("the leader knows the others' clocks", func() bool { return len(old.node.Cluster.Clock.ListPeerClocks()) == 2 })
	for i, n := range c.nodes {
		if n == old {
			skew[i].Store(int64(-90 * day))
		}
	}
	env := command.New("t", command.EntryPut{Op: command.OpCreate, Entry: testEntry(2)})
	// ErrNoLeader if it has given way already.
	if _, err := old.node.Cluster.Proposer.Apply(ctxFor(t), env, nil); !errors.Is(err, watchlist.ErrNoLeader) {
		t.Errorf("a write with a time 90 days behind: %v, want ErrClock", err)
	}
	c.eventually("a node with a right clock leads", func() bool { return c.leader() != old })
	old.mustPut(3) // forwarded
	clock, err := c.leader().node.Cluster.Registry().Clock()
	if err != nil || time.UnixMilli(clock).After(time.Now().Add(time.Hour)) {
		t.Errorf("the cluster's time is %s, %v", time.UnixMilli(clock), err)
	}
	c.eventually("the status does not tell of the clock", func() bool { // by what the others said last
		st := old.node.Cluster.Status()
		return st.ClockProblem != "" && st.ClockOffsetMillis <= -(89*day).Milliseconds()
	})
}

// TestLoneClockJump: a single node writes on by its trusted time, until the date is confirmed.
func TestLoneClockJump(t *testing.T) {
	t.Parallel()
	var skew atomic.Int64
	c := newCluster(t, 1, func(cfg *cluster.Config) {
		cfg.Now = func() time.Time { return time.Now().Add(time.Duration(skew.Load())) }
	})
	n := c.leader()
	for i, step := range []struct {
		ahead, confirmed, stamped time.Duration
		want                      error
	}{{3000 * day, 3000 * day, 0, clock.ErrClockJump}, {200 * day, 0, 0, clock.ErrOtherDate}, {200 * day, 200 * day, 200 * day, nil}} {
		skew.Store(int64(step.ahead))
		if err := n.node.Cluster.Clock.ConfirmClock(dayOf(time.Now().Add(step.confirmed))); !errors.Is(err, step.want) {
			t.Errorf("step %d: %v, want %v", i, err, step.want)
		}
		n.mustPut(i + 1)
		last, err := n.node.Cluster.Registry().Clock()
		off := time.Until(time.UnixMilli(last)) - step.stamped
		if err != nil || off.Abs() > time.Hour || n.node.Cluster.Clock.ClockDoubt().IsZero() != (step.want == nil) {
			t.Errorf("step %d: stamped %s off, doubt %v, %v", i, off, n.node.Cluster.Clock.ClockDoubt(), err)
		}
	}
}

func dayOf(at time.Time) watchlist.PartialDate {
	date, _ := watchlist.ParsePartialDate(at.UTC().Format(time.DateOnly))
	return date
}

// TestVotersWitnessEachOther: two wrong clocks don't outvote one that has run on, but three that agree end the doubt.
func TestVotersWitnessEachOther(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	var next atomic.Int64
	skew := make([]atomic.Int64, 3)
	c := newCluster(t, 3, func(cfg *cluster.Config) {
		mine := &skew[next.Add(1)-1]
		cfg.Now = func() time.Time { return time.Now().Add(time.Duration(mine.Load())) }
	})
	countDoubts := func(n *testNode) (doubts int) {
		for _, m := range n.node.Cluster.Status().Members {
			if !m.Clock.IsZero() {
				doubts++
			}
		}
		return doubts
	}
	c.eventually("all clocks are known", func() bool {
		return len(c.nodes[0].node.Cluster.Clock.ListPeerClocks())+len(c.nodes[1].node.Cluster.Clock.ListPeerClocks()) == 4
	})
	skew[0].Store(int64(100 * day))
	skew[1].Store(int64(100 * day))
	c.eventually("both doubts are known", func() bool { return countDoubts(c.nodes[0]) == 2 && countDoubts(c.nodes[2]) == 2 })
	c.nodes[0].node.Cluster.Clock.HearTimeSources()
	if c.nodes[0].mustPut(1); time.Until(c.nodes[0].node.Cluster.Now()) > time.Hour {
		t.Fatal("the time has leapt")
	}
	skew[2].Store(int64(100 * day))
	c.eventually("the doubts end", func() bool {
		return countDoubts(c.nodes[2]) == 0 && time.Until(c.nodes[2].node.Cluster.Now()) > 99*day
	})
}

// TestProvisionalByADeadClock: what a node takes while its clock says 1970 matches there.
func TestProvisionalByADeadClock(t *testing.T) {
	t.Parallel()
	var skew atomic.Int64
	c := newCluster(t, 1, func(cfg *cluster.Config) {
		cfg.Now = func() time.Time { return time.Now().Add(time.Duration(skew.Load())) }
	})
	n := c.leader()
	n.mustPut(1)
	skew.Store(int64(-56 * 365 * day))
	e := testEntry(2)
	now := n.node.Cluster.Now()
	must(t,
		n.node.Provisional.Add(watchlist.ProvisionalEntry{
			Entry: &e, By: "u", WrittenAt: now.UnixMilli(),
			EndsAt: now.Add(watchlist.ProvisionalLife).UnixMilli(),
		}))
	if last, err := n.node.Cluster.Registry().Clock(); err != nil || len(n.node.Provisional.Matchable(last)) != 1 || n.node.Cluster.Stamp().Provisional != 1 {
		t.Errorf("taken at %s, the last stamp is %s, %v", now, time.UnixMilli(last), err)
	}
}

// TestCertificatesByADeadClock: a node whose clock says 1970 goes on being let in, and lets others
// in: certificates that were good then would be over for everybody else.
func TestCertificatesByADeadClock(t *testing.T) {
	t.Parallel()
	var skew atomic.Int64
	c := newCluster(t, 1, func(cfg *cluster.Config) {
		cfg.Now = func() time.Time { return time.Now().Add(time.Duration(skew.Load())) }
	})
	n := c.leader()
	n.mustPut(1)
	authority, err := n.node.Cluster.Identity.Authority()
	must(t, err)
	n.node.Cluster.Identity.Mu.Lock()
	n.node.Cluster.Identity.Cert, err = authority.SignNode(
		&n.node.Cluster.Identity.Key.PublicKey, n.node.Cluster.Identity.Cluster, n.node.Cluster.Identity.Node,
		time.Now().Add(day-pki.NodeLife),
	)
	n.node.Cluster.Identity.Mu.Unlock()
	must(t, err)
	skew.Store(int64(-56 * 365 * day))
	n.node.Cluster.RenewCertificate()
	if ends := n.node.Cluster.Identity.Certificate().Leaf.NotAfter; time.Until(ends) < pki.RenewBefore {
		t.Errorf("the node's certificate ends on %s", ends)
	}
	c.slot().obtain(c.token(watchlist.NodeNonvoter))
}
