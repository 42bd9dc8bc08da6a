package clusterbench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"time"

	"vigie/benchmarks"
	"vigie/benchmarks/chaos"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
)

const (
	// edgeIdle is how long an idle edge post is listened to at least: it asks its home
	// every 50 seconds.
	edgeIdle = 5 * time.Minute
	// changes are written one after the other, so many seconds apart that each travels by
	// itself, as on an ordinary day; perDay is how many of them a day is to have: 30,000 in
	// 30 days, as for partner countries.
	changes     = 20
	changeEvery = 3 * time.Second
	perDay      = 1000
)

// feedPort is where the home serves its edge post.
const feedPort = "8445"

// edge listens to an edge post: idle, and while its home's list changes.
func (b *bench) edge(ctx context.Context) error {
	b.Progress("an edge post and its home")
	return b.onNetwork(ctx, clustertest.Options{Nodes: 1, Set: map[string]string{"listen.partners": "0.0.0.0:" + feedPort}}, b.listenToPost)
}

// listenToPost joins a post to the running home, and reports its traffic.
func (b *bench) listenToPost(ctx context.Context) (err error) {
	host, _, _ := net.SplitHostPort(b.c.ClusterAddr(0)) // The node listens there.
	invitation, err := chaos.InvitePost(ctx, b.c, []string{net.JoinHostPort(host, feedPort)})
	if err != nil {
		return err
	}
	options := clustertest.Options{Binary: b.Binary, Nodes: 1, Feed: invitation, Network: b.network, Host: 1}
	post, err := benchmarks.StartCluster(ctx, options)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, benchmarks.RemoveCluster(post)) }()
	if err := eval.Sleep(ctx, 10*time.Second); err != nil { // what a new post has to do is over
		return err
	}
	b.Progress("listening to an edge post, no changes")
	idle, err := measureTraffic(post, func() error { return eval.Sleep(ctx, max(b.Idle, edgeIdle)) })
	if err != nil {
		return err
	}
	changing, err := measureTraffic(post, func() error { return b.change(ctx, post) })
	if err != nil {
		return err
	}
	quiet, busy := idle[0], changing[0]
	quiet.Profile, quiet.Node = "feed", "edge post, no changes"
	// What a change costs, beside what would have passed without.
	b.report.EdgeChange = (busy.PerHour - quiet.PerHour) * busy.Seconds / 3600 / changes
	day := quiet
	day.Node, day.PerHour = fmt.Sprintf("edge post, %d changes a day", perDay), quiet.PerHour+b.report.EdgeChange*perDay/24
	b.report.Idle = append(b.report.Idle, quiet, day)
	return nil
}

// change writes entries with a template each, and waits until the post has the last one.
func (b *bench) change(ctx context.Context, post *clustertest.Cluster) error {
	b.Progress(fmt.Sprintf("%d changes at the home of an edge post", changes))
	list, err := b.entries(11, changes)
	if err != nil {
		return err
	}
	for _, body := range list {
		if err := benchmarks.CallPatiently(ctx, b.c, 0, "POST", "/v1/entries", json.RawMessage(body), nil); err != nil {
			return err
		}
		if err := eval.Sleep(ctx, changeEvery); err != nil {
			return err
		}
	}
	return eval.Poll(ctx, 100*time.Millisecond, func() (bool, error) {
		st, err := post.Status(ctx, 0)
		return st.Stamp.Entries == changes, err
	})
}
