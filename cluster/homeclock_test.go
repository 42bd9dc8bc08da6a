package cluster

import (
	"log/slog"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster/feedpull"
	"vigie/cluster/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestPostWithAClockAhead: an edge post whose clock was set months ahead, while it runs or while it
// was off, stamps nothing by it: what its home's list seeks until then would be gone there for good.
func TestPostWithAClockAhead(t *testing.T) {
	t.Parallel()
	home := newCluster(t, 1, nil).leader()
	place := postOf(t, home)
	var ahead atomic.Int64
	c := newCluster(t, 1, func(cfg *Config) { cfg.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) } })
	post := c.leader()
	propose(t, post, command.HomePut{Home: place})
	c.eventually("the home has told the time", post.node.own.told)

	stamped := func(what string) {
		t.Helper()
		if _, err := post.do("t", command.FeedTick{}); err != nil {
			t.Fatalf("%s: %v", what, err)
		}
		last, err := post.node.Registry().Clock()
		if off := time.Since(time.UnixMilli(last)); err != nil || off.Abs() > time.Minute {
			t.Errorf("%s: a command is stamped %s off, %v", what, off, err)
		}
		if off := time.Since(post.node.Now()); off.Abs() > time.Minute {
			t.Errorf("%s: answers are dated %s off", what, off)
		}
	}
	post.stop()
	ahead.Store(int64(200 * day))
	post.start()
	c.leader()
	stamped("off meanwhile")
	if s := post.node.Status(); !strings.Contains(s.ClockProblem, "ahead of the home's") {
		t.Errorf("the status says %q", s.ClockProblem)
	}
	ahead.Store(0)
	stamped("set right")
	if s := post.node.Status(); s.ClockProblem != "" {
		t.Errorf("set right, the status says %q", s.ClockProblem)
	}
}

// TestHomeClock: the home's time counts only while this machine's clock is far ahead of it, and not
// against what was written here.
func TestHomeClock(t *testing.T) {
	base := time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)
	wall, up := base, time.Hour
	c := &homeClock{wall: func() time.Time { return wall }, uptime: func() time.Duration { return up }, log: slog.New(slog.DiscardHandler)}
	for _, step := range []struct {
		name         string
		wall, passed time.Duration // past base, since the step before
		home         time.Duration // past base, 0 if it says nothing
		want         time.Duration
	}{
		{"no home yet", 90 * day, 0, 0, 90 * day},
		{"the home answers", 90 * day, 0, time.Minute, time.Minute},
		{"without the link", 90*day + time.Hour, time.Hour, 0, time.Minute + time.Hour},
		{"set right", 2 * time.Hour, time.Hour, 0, 2 * time.Hour},
		{"minutes apart", 2*time.Hour + 5*time.Minute, 0, 2 * time.Hour, 2*time.Hour + 5*time.Minute},
		{"behind", -day, 0, 2 * time.Hour, -day},
		{"a home that is behind the last command", 3 * time.Hour, 0, -30 * day, 3 * time.Hour},
	} {
		wall, up = base.Add(step.wall), up+step.passed
		if step.home != 0 {
			c.heard(base.Add(step.home), base.UnixMilli())
		}
		if got := c.now().Sub(base); got != step.want {
			t.Errorf("%s: %s past the beginning, want %s", step.name, got, step.want)
		}
	}
	if p := c.problem(); !strings.Contains(p, "stamped 30 days ahead of the home's") {
		t.Errorf("a list that was written by another clock: %q", p)
	}
}

// postOf makes a cluster's node serve edge posts, and gives the place of a new one.
func postOf(t *testing.T, home *testNode) watchlist.Home {
	t.Helper()
	n := home.node
	server, err := feedserve.New(feedserve.Config{Registry: n.Registry(), Wait: n.WaitIndex, Propose: n.Propose, Logger: slog.New(slog.DiscardHandler), Clock: n.TrustedTime})
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- server.Serve(l) }()
	t.Cleanup(func() {
		if err := server.Close(); err != nil {
			t.Error(err)
		}
		<-done
	})
	border, err := feedserve.NewEdgeBorder(testOrigin.Country, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	inv, invited, err := feedserve.NewInvitation(testOrigin, border, "kidira", []string{l.Addr().String()}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	propose(t, home, command.EdgePostPut{Post: invited, Border: &border})
	place, err := feedpull.Join(t.Context(), inv, feedpull.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for more := true; more; { // the feed to the post begins
		r, err := home.do("t", command.FeedTick{})
		if err != nil {
			t.Fatal(err)
		}
		more = r.More
	}
	return place
}

// propose has a node take a command.
func propose(t *testing.T, n *testNode, b command.Body) {
	t.Helper()
	if r, err := n.node.Propose(ctxFor(t), command.New("t", b)); err != nil || r.Code != command.OK {
		t.Fatalf("%T: %s %v %v", b, r.Code, r.Fields, err)
	}
}
