package cluster_test

import (
	"errors"
	"net/http/httptrace"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/watchlist"
)

// TestResumedLeaderShowsItsAge: a leader that was suspended believes for a moment
// that it leads; its list must not look current.
func TestResumedLeaderShowsItsAge(t *testing.T) {
	t.Parallel()
	var next atomic.Int64
	slept := make([]atomic.Int64, 3)
	c := newCluster(t, 3, func(cfg *cluster.Config) {
		mine := &slept[next.Add(1)-1]
		cfg.Seams.Uptime = func() time.Duration { return cluster.ReadUptime() + time.Duration(mine.Load()) }
	})
	c.leader().mustPut(1)
	for _, n := range []*testNode{c.leader(), c.followers()[0]} {
		c.eventually("current", func() bool { return n.node.Cluster.Stamp().AgeMillis < 400 })
		c.net.isolate(n.addr)
		for i := range c.nodes {
			if c.nodes[i] == n {
				slept[i].Store(int64(time.Hour))
			}
		}
		if st := n.node.Cluster.Stamp(); st.AgeMillis < time.Hour.Milliseconds() {
			t.Errorf("state %s after an hour of sleep: age %d ms", n.node.Cluster.Status().State, st.AgeMillis)
		}
		c.net.heal(n.addr)
		c.eventually("current again", func() bool { return n.node.Cluster.Stamp().AgeMillis < 600 })
	}
}

// TestSlowAnswerIsOld: the leader's answer counts from the question, however
// long it was under way.
func TestSlowAnswerIsOld(t *testing.T) {
	t.Parallel()
	var slept atomic.Int64
	c := newCluster(t, 1, nil)
	leader := c.leader().node
	c.tune = func(cfg *cluster.Config) {
		cfg.Profile = cluster.ProfileSatellite // asks by itself once a minute only
		cfg.Seams.Uptime = func() time.Duration { return cluster.ReadUptime() + time.Duration(slept.Load()) }
	}
	f := c.join(watchlist.NodeNonvoter).node
	c.eventually("the follower is current", func() bool {
		_, err := f.Cluster.AskIndex(ctxFor(t), leader.Cluster.ID(), false)
		return err == nil && f.Cluster.ConfirmedAge() < 10*time.Second
	})
	sent := make(chan struct{})
	var once sync.Once
	ctx := httptrace.WithClientTrace(ctxFor(t), &httptrace.ClientTrace{WroteRequest: func(httptrace.WroteRequestInfo) {
		once.Do(func() { close(sent) })
	}})
	leader.Cluster.ConfirmationLock().Lock() // the leader's answer waits
	done := make(chan error, 1)
	go func() {
		_, err := f.Cluster.AskIndex(ctx, leader.Cluster.ID(), true)
		done <- err
	}()
	select {
	case <-sent:
	case err := <-done:
		leader.Cluster.ConfirmationLock().Unlock()
		t.Fatalf("the question was not sent: %v", err)
	}
	slept.Store(int64(time.Hour))
	leader.Cluster.ConfirmationLock().Unlock()
	must(t, <-done)
	if age := f.Cluster.ConfirmedAge(); age < time.Hour {
		t.Errorf("age %s after an answer that took an hour", age)
	}
}

// TestDeposedLeaderCannotProveItsTerm: what a paused leader still believes, and
// acknowledgements that were under way, prove nothing: voters are asked.
func TestDeposedLeaderCannotProveItsTerm(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 3, nil)
	var old, now *testNode
	var term uint64
	proves := func() bool { // a busy machine may elect another one meanwhile
		now = c.leader()
		term = now.node.Cluster.Replica.Raft.CurrentTerm()
		return now.node.Cluster.ProveTerm(ctxFor(t), term) == nil
	}
	c.eventually("the leader can't prove its term", proves)
	old, former := now, term
	if err := old.node.Cluster.Members.TransferLeadership(ctxFor(t), ""); err != nil && !errors.Is(err, watchlist.ErrNoLeader) {
		t.Fatal(err)
	}
	c.eventually("the new leader can't prove its term", func() bool { return proves() && term > former })
	if err := old.node.Cluster.ProveTerm(ctxFor(t), former); err == nil {
		t.Error("the former leader proved its old term")
	}
	c.net.isolate(now.addr)
	if err := now.node.Cluster.ProveTerm(ctxFor(t), now.node.Cluster.Replica.Raft.CurrentTerm()); err == nil {
		t.Error("a leader that is cut off proved its term")
	}
	c.net.heal(now.addr)
}
