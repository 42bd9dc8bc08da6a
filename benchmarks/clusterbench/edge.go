package clusterbench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"vigie/benchmarks"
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

// edge listens to an edge post: idle, and while its home's list changes.
func (b *bench) edge(ctx context.Context) (err error) {
	b.Progress("an edge post and its home")
	addrs, release, err := clustertest.Reserve(1)
	if err != nil {
		return err
	}
	defer release()
	settings := map[string]string{"listen.partners": addrs[0]}
	home, err := benchmarks.StartCluster(ctx, clustertest.Options{Binary: b.Binary, Nodes: 1, Set: settings})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, benchmarks.RemoveCluster(home)) }()
	request := map[string]any{"name": "bench", "addresses": addrs}
	var in struct{ Invitation string }
	if err := benchmarks.CallPatiently(ctx, home, 0, "POST", "/v1/edge-posts", request, &in); err != nil {
		return err
	}
	post, err := benchmarks.StartCluster(ctx, clustertest.Options{Binary: b.Binary, Nodes: 1, Feed: in.Invitation})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, benchmarks.RemoveCluster(post)) }()
	if err := eval.Sleep(ctx, 10*time.Second); err != nil { // what a new post has to do is over
		return err
	}
	b.Progress("listening to an edge post, no changes")
	nodes := []owner{newOwner(home.PID(0), addrs[0]), newOwner(post.PID(0), post.ClusterAddr(0))}
	idle, err := measureTraffic(nodes, func() error { return eval.Sleep(ctx, max(b.Idle, edgeIdle)) })
	if err != nil {
		return err
	}
	changing, err := measureTraffic(nodes, func() error { return b.change(ctx, home, post) })
	if err != nil {
		return err
	}
	quiet, busy := idle[post.PID(0)], changing[post.PID(0)]
	quiet.Profile, quiet.Node = "feed", "edge post, no changes"
	// What a change costs, beside what would have passed without.
	one := (float64(busy.Sent+busy.Got) - quiet.PerHour*busy.Seconds/3600) / changes
	day := quiet
	day.Node, day.PerHour = fmt.Sprintf("edge post, %d changes a day", perDay), quiet.PerHour+one*perDay/24
	day.GBPerMonth = day.PerHour * 24 * 30 / 1e9
	day.Seconds, day.Packets, day.Sent, day.Got = busy.Seconds, busy.Packets, busy.Sent, busy.Got
	b.report.Idle = append(b.report.Idle, quiet, day)
	b.report.EdgeChange = one
	return nil
}

// change writes entries with a template each, and waits until the post has the last one.
func (b *bench) change(ctx context.Context, home, post *clustertest.Cluster) error {
	b.Progress(fmt.Sprintf("%d changes at the home of an edge post", changes))
	list, err := b.entries(11, changes, true)
	if err != nil {
		return err
	}
	for _, body := range list {
		if err := benchmarks.CallPatiently(ctx, home, 0, "POST", "/v1/entries", json.RawMessage(body), nil); err != nil {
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
