package cluster

import (
	"errors"
	"net/http/httptrace"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/store/datadir"
	"vigie/watchlist"
)

func TestAgeAtStart(t *testing.T) {
	now := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	ago := func(d time.Duration) int64 { return now.Add(-d).UnixMilli() }
	for name, c := range map[string]struct {
		last int64
		note string
		want time.Duration
	}{
		"note":                     {ago(10 * day), strconv.FormatInt(ago(time.Hour), 10), time.Hour},
		"no note":                  {ago(10 * day), "", 10 * day},
		"damaged note":             {ago(10 * day), "x", 10 * day},
		"note from the future":     {ago(10 * day), strconv.FormatInt(ago(-time.Hour), 10), clock.UnknownAge},
		"clock behind the list":    {ago(-time.Hour), strconv.FormatInt(ago(time.Hour), 10), clock.UnknownAge},
		"no list yet":              {0, "", clock.UnknownAge},
		"note before any calendar": {ago(day), strconv.FormatInt(-1<<62, 10), clock.UnknownAge},
	} {
		dir := datadir.Layout(t.TempDir())
		if err := os.Mkdir(dir.Identity(), 0o700); err != nil {
			t.Fatal(err)
		}
		if c.note != "" {
			if err := os.WriteFile(dir.IdentityFile(datadir.CurrentFile), []byte(c.note), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		up := time.Minute
		f := newFreshness(dir, func() time.Time { return now }, c.last, func() time.Duration { return up }, func() uint64 { return 0 })
		up += time.Second
		if got := f.age(); got != c.want+time.Second {
			t.Errorf("%s: age %s, want %s", name, got, c.want+time.Second)
		}
		// The next run must not take this one's start for a moment of currency.
		f.save(now)
		if b, _ := os.ReadFile(dir.IdentityFile(datadir.CurrentFile)); string(b) != c.note {
			t.Errorf("%s: the note became %q", name, b)
		}
	}
}

// TestAgeOnceTheClockIsRight: a start by a dead clock leaves no age behind that keeps people
// from signing in.
func TestAgeOnceTheClockIsRight(t *testing.T) {
	right := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC)
	wall, up := time.Unix(0, 0), time.Minute
	f := newFreshness(datadir.Layout(t.TempDir()), func() time.Time { return wall }, right.Add(-time.Hour).UnixMilli(), func() time.Duration { return up }, func() uint64 { return 0 })
	if got := f.age(); got < clock.UnknownAge {
		t.Errorf("age %s by a clock that says 1970", got)
	}
	wall = right
	if got := f.age(); got != time.Hour {
		t.Errorf("age %s once the clock is right, want 1h", got)
	}
	wall, up = right.Add(-30*time.Minute), up+time.Minute
	if got := f.age(); got != time.Hour+time.Minute {
		t.Errorf("age %s after the clock was set back, want 1h1m", got)
	}
}

// TestAgeAfterAPause: the uptime of a virtual machine stands still with it, and its list ages all
// the same.
func TestAgeAfterAPause(t *testing.T) {
	wall, up := time.Date(2026, 3, 1, 0, 0, 0, 0, time.UTC), time.Hour
	last := wall.UnixMilli()
	f := newFreshness(datadir.Layout(t.TempDir()), func() time.Time { return wall }, last, func() time.Duration { return up }, func() uint64 { return 5 })
	want := func(step string, age time.Duration) {
		t.Helper()
		if got := f.age(); got != age {
			t.Errorf("%s: age %s, want %s", step, got, age)
		}
	}
	f.confirmed(confirmation{index: 5, at: up, offset: f.ahead()})
	wall, up = wall.Add(10*time.Second), up+8*time.Second
	want("a clock that is put right by seconds", 8*time.Second)
	wall = wall.Add(3 * time.Hour)
	want("paused", 3*time.Hour+10*time.Second)
	f.confirmed(confirmation{index: 5, at: up, offset: f.ahead()})
	want("current again", 0)
	asked := confirmation{index: 5, at: up, offset: f.ahead()}
	wall = wall.Add(time.Hour)
	f.confirmed(asked)
	want("paused before the answer came", time.Hour)
	wall = time.Unix(0, 0)
	want("a clock that falls back", 0)
	up += time.Second
	f.confirmed(confirmation{index: 5, at: up, offset: f.ahead()})
	wall = time.UnixMilli(last).Add(time.Hour)
	want("a dead clock that is set right", 0)
}

func TestAgeFollowsConfirmations(t *testing.T) {
	dir := datadir.Layout(t.TempDir())
	if err := os.Mkdir(dir.Identity(), 0o700); err != nil {
		t.Fatal(err)
	}
	up, applied := time.Hour, uint64(5)
	f := newFreshness(dir, time.Now, 0, func() time.Duration { return up }, func() uint64 { return applied })
	want := func(step string, age time.Duration) {
		t.Helper()
		if got := f.age(); got != age {
			t.Errorf("%s: age %s, want %s", step, got, age)
		}
	}
	f.confirmed(confirmation{index: 5, at: up - time.Second})
	want("applied already", time.Second)
	up += 10 * time.Second
	f.confirmed(confirmation{index: 7, at: up - time.Second})
	want("not applied yet", 11*time.Second)
	up += time.Second
	f.confirmed(confirmation{index: 9, at: up})
	applied = 7
	want("the first of two applied", 2*time.Second)
	f.confirmed(confirmation{index: 7, at: up - time.Minute})
	want("an old one comes late", 2*time.Second)
	up += 8 * time.Hour // suspended
	want("suspended", 8*time.Hour+2*time.Second)
}

// TestResumedLeaderShowsItsAge: a leader that was suspended believes for a moment
// that it leads; its list must not look current.
func TestResumedLeaderShowsItsAge(t *testing.T) {
	t.Parallel()
	var next atomic.Int64
	slept := make([]atomic.Int64, 3)
	c := newCluster(t, 3, func(cfg *Config) {
		mine := &slept[next.Add(1)-1]
		cfg.uptime = func() time.Duration { return uptime() + time.Duration(mine.Load()) }
	})
	c.leader().mustPut(1)
	for _, n := range []*testNode{c.leader(), c.followers()[0]} {
		c.eventually("current", func() bool { return n.node.Stamp().AgeMillis < 400 })
		c.net.isolate(n.addr)
		for i := range c.nodes {
			if c.nodes[i] == n {
				slept[i].Store(int64(time.Hour))
			}
		}
		if st := n.node.Stamp(); st.AgeMillis < time.Hour.Milliseconds() {
			t.Errorf("state %s after an hour of sleep: age %d ms", n.node.Status().State, st.AgeMillis)
		}
		c.net.heal(n.addr)
		c.eventually("current again", func() bool { return n.node.Stamp().AgeMillis < 600 })
	}
}

// TestSlowAnswerIsOld: the leader's answer counts from the question, however
// long it was under way.
func TestSlowAnswerIsOld(t *testing.T) {
	t.Parallel()
	var slept atomic.Int64
	c := newCluster(t, 1, nil)
	leader := c.leader().node
	c.tune = func(cfg *Config) {
		cfg.Profile = ProfileSatellite // asks by itself once a minute only
		cfg.uptime = func() time.Duration { return uptime() + time.Duration(slept.Load()) }
	}
	f := c.join(watchlist.NodeNonvoter).node
	c.eventually("the follower is current", func() bool {
		_, err := f.askIndex(ctxFor(t), leader.ID(), indexRequest{})
		return err == nil && f.fresh.age() < 10*time.Second
	})
	sent := make(chan struct{})
	var once sync.Once
	ctx := httptrace.WithClientTrace(ctxFor(t), &httptrace.ClientTrace{WroteRequest: func(httptrace.WroteRequestInfo) { once.Do(func() { close(sent) }) }})
	leader.confirms.mu.Lock() // the leader's answer waits
	done := make(chan error, 1)
	go func() {
		_, err := f.askIndex(ctx, leader.ID(), indexRequest{Recent: true})
		done <- err
	}()
	select {
	case <-sent:
	case err := <-done:
		leader.confirms.mu.Unlock()
		t.Fatalf("the question was not sent: %v", err)
	}
	slept.Store(int64(time.Hour))
	leader.confirms.mu.Unlock()
	if err := <-done; err != nil {
		t.Fatal(err)
	}
	if age := f.fresh.age(); age < time.Hour {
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
		term = now.node.rep.Raft.CurrentTerm()
		return now.node.proveTerm(ctxFor(t), term) == nil
	}
	c.eventually("the leader can't prove its term", proves)
	old, former := now, term
	if err := old.node.TransferLeadership(ctxFor(t), ""); err != nil && !errors.Is(err, watchlist.ErrNoLeader) {
		t.Fatal(err)
	}
	c.eventually("the new leader can't prove its term", func() bool { return proves() && term > former })
	if err := old.node.proveTerm(ctxFor(t), former); err == nil {
		t.Error("the former leader proved its old term")
	}
	c.net.isolate(now.addr)
	if err := now.node.proveTerm(ctxFor(t), now.node.rep.Raft.CurrentTerm()); err == nil {
		t.Error("a leader that is cut off proved its term")
	}
	c.net.heal(now.addr)
}

func TestCatchingUp(t *testing.T) {
	var uptime time.Duration
	var applied uint64
	f := newFreshness(datadir.Layout(t.TempDir()), time.Now, 0, func() time.Duration { return uptime }, func() uint64 { return applied })
	want := func(what string, isCatchingUp bool) {
		t.Helper()
		if f.isCatchingUp() != isCatchingUp {
			t.Errorf("%s: catching up is %v", what, !isCatchingUp)
		}
	}
	f.confirmed(confirmation{index: 100})
	want("after a start", true)
	applied = 100
	want("with all applied", false)
	uptime += time.Second
	f.confirmed(confirmation{index: 101, at: uptime})
	want("a moment behind", false)
	uptime += maxUsualLag
	want("long behind", true)
	applied, uptime = 101, uptime+time.Hour
	want("without news since", false)
}
