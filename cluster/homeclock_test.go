package cluster_test

import (
	"log/slog"
	"net"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster"
	"vigie/cluster/member/pki"
	"vigie/cluster/received"
	"vigie/internal/testkit"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// TestPostWithAClockAhead: an edge post whose clock was set months ahead, while it runs or while it
// was off, stamps nothing by it: what its home's list seeks until then would be gone there for good.
func TestPostWithAClockAhead(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel()
	home := newCluster(t, 1, nil).leader()
	place := postOf(t, home)
	var ahead atomic.Int64
	c := newCluster(t, 1, func(cfg *cluster.Config) {
		cfg.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	})
	post := c.leader()
	propose(t, post, command.HomePut{Home: place})
	c.eventually("the home has told the time", post.node.Cluster.Clock.HasHeardHome)

	stamped := func(what string) {
		t.Helper()
		if _, err := post.do("t", command.FeedTick{}); err != nil {
			t.Fatalf("%s: %v", what, err)
		}
		last, err := post.node.Cluster.Registry().Clock()
		if off := time.Since(time.UnixMilli(last)); err != nil || off.Abs() > time.Minute {
			t.Errorf("%s: a command is stamped %s off, %v", what, off, err)
		}
		if off := time.Since(post.node.Cluster.Now()); off.Abs() > time.Minute {
			t.Errorf("%s: answers are dated %s off", what, off)
		}
	}
	post.stop()
	ahead.Store(int64(200 * day))
	post.start()
	c.leader()
	stamped("off meanwhile")
	c.eventually("the status says so", func() bool {
		return strings.Contains(post.node.Cluster.Status().ClockProblem, "ahead of the home's")
	})
	ahead.Store(0)
	stamped("set right")
	if s := post.node.Cluster.Status(); s.ClockProblem != "" {
		t.Errorf("set right, the status says %q", s.ClockProblem)
	}
}

// postOf makes a cluster's node serve edge posts, and gives the place of a new one.
func postOf(t *testing.T, home *testNode) watchlist.Home {
	t.Helper()
	n := home.node
	server, err := feedserve.New(feedserve.Config{Registry: n.Cluster.Registry(), Wait: n.Cluster.WaitIndex, Propose: n.Cluster.Propose, Logger: slog.New(slog.DiscardHandler), Clock: n.Cluster.Clock.TrustedTime})
	must(t, err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	done := make(chan error, 1)
	go func() { done <- server.Serve(l) }()
	t.Cleanup(func() {
		if err := server.Close(); err != nil {
			t.Error(err)
		}
		<-done
	})
	border, err := feedserve.NewEdgeBorder(testOrigin.Country, time.Now())
	must(t, err)
	inv, invited, err := feedserve.NewInvitation(testOrigin, border, "kidira", []string{l.Addr().String()},
		pki.NewCode(), time.Now())
	must(t, err)
	propose(t, home, command.EdgePostPut{Post: invited, Border: &border})
	place, err := upstream.Join(t.Context(), inv, upstream.PullOptions{})
	must(t, err)
	// No keeper runs here, so the list is published in the version that the post will ask for.
	propose(t, home, command.FeedBodies{Feed: place.Feed, Version: received.BodyVersion(command.Level)})
	for more := true; more; { // the feed to the post begins
		r, err := home.do("t", command.FeedTick{})
		must(t, err)
		more = r.More
	}
	return place
}

// propose has a node take a command.
func propose(t *testing.T, n *testNode, b command.Body) {
	t.Helper()
	if r, err := n.node.Cluster.Propose(ctxFor(t), command.New("t", b)); err != nil || r.Code != command.OK {
		t.Fatalf("%T: %s %v %v", b, r.Code, r.Fields, err)
	}
}
