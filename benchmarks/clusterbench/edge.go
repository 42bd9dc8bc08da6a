package clusterbench

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"time"

	"vigie/benchmarks/internal/harness"

	"vigie/benchmarks/gen"
	"vigie/cluster/clustertest"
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

// edgePair is a home of one node and an edge post of it.
type edgePair struct {
	home, post *clustertest.Cluster
	partners   uint16
}

// edge listens to an edge post: idle, and while its home's list changes.
func (b *bench) edge(ctx context.Context) (err error) {
	b.Progress("an edge post and its home")
	p, err := b.pair(ctx)
	defer func() {
		for _, c := range []*clustertest.Cluster{p.home, p.post} {
			if c != nil {
				err = errors.Join(err, b.stop(c))
			}
		}
	}()
	if err != nil {
		return err
	}
	if err := harness.Sleep(ctx, 10*time.Second); err != nil { // what a new post has to do is over
		return err
	}
	_, port, err := net.SplitHostPort(p.post.ClusterAddr(0))
	if err != nil {
		return fmt.Errorf("address of the post: %w", err)
	}
	own, err := strconv.Atoi(port)
	if err != nil {
		return fmt.Errorf("port of the post: %w", err)
	}
	w, err := listen([]owner{{p.home.PID(0), p.partners}, {p.post.PID(0), uint16(own)}})
	if errors.Is(err, ErrRights) {
		b.report.Skipped = append(b.report.Skipped, "edge post: "+err.Error())
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, w.close()) }()
	quiet, err := b.hearPost(ctx, p, w, "edge post, no changes", func() error { return harness.Sleep(ctx, max(b.Idle, edgeIdle)) })
	if err != nil {
		return err
	}
	busy, err := b.hearPost(ctx, p, w, "", func() error { return b.change(ctx, p) })
	if err != nil {
		return err
	}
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

// pair makes a home, invites a post, and starts it.
func (b *bench) pair(ctx context.Context) (p edgePair, err error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return p, fmt.Errorf("find a port: %w", err)
	}
	addr := l.Addr().String()
	p.partners = uint16(l.Addr().(*net.TCPAddr).Port)
	if err := l.Close(); err != nil {
		return p, fmt.Errorf("find a port: %w", err)
	}
	if p.home, err = b.alone(ctx, clustertest.Options{Set: map[string]string{"listen.partners": addr}}); err != nil {
		return p, err
	}
	var in struct{ Invitation string }
	post := harness.EncodeJSON(map[string]any{"name": "bench", "addresses": []string{addr}})
	if err := must(ctx, p.home, 0, "POST", "/v1/edge-posts", post, &in); err != nil {
		return p, err
	}
	p.post, err = b.alone(ctx, clustertest.Options{Feed: in.Invitation})
	return p, err
}

// alone starts a cluster of one.
func (b *bench) alone(ctx context.Context, opt clustertest.Options) (*clustertest.Cluster, error) {
	opt.Nodes = 1
	return b.startNodes(ctx, opt)
}

// hearPost counts what the post exchanges while something goes on.
func (b *bench) hearPost(ctx context.Context, p edgePair, w *wire, what string, during func() error) (IdleTraffic, error) {
	if what != "" {
		b.Progress("listening to an " + what)
	}
	before, err := cpuOf(p.post.PID(0))
	if err != nil {
		return IdleTraffic{}, err
	}
	w.reset()
	begin := time.Now()
	if err := during(); err != nil {
		return IdleTraffic{}, err
	}
	took := time.Since(begin).Seconds()
	counts, err := w.counts()
	if err != nil {
		return IdleTraffic{}, fmt.Errorf("listen to the wire: %w", err)
	}
	used, err := cpuOf(p.post.PID(0))
	if err != nil {
		return IdleTraffic{}, err
	}
	n, hours := counts[p.post.PID(0)], took/time.Hour.Seconds()
	t := IdleTraffic{Profile: "feed", Node: what, Seconds: took, Packets: n.packets, Sent: n.sent, Got: n.got, PerHour: float64(n.sent+n.got) / hours}
	t.GBPerMonth = t.PerHour * 24 * 30 / 1e9
	t.CPUPerHour = CPU{User: (used.User - before.User) / hours, System: (used.System - before.System) / hours}
	return t, ctx.Err()
}

// change writes entries with a template each, and waits until the post has the last one.
func (b *bench) change(ctx context.Context, p edgePair) error {
	b.Progress(fmt.Sprintf("%d changes at the home of an edge post", changes))
	templates, err := b.templates(11, changes)
	if err != nil {
		return err
	}
	for i, name := range gen.Names(11, changes) {
		body := harness.EncodeJSON(harness.MakeEntry(name, templates[i], b.cal.Model()))
		if err := must(ctx, p.home, 0, "POST", "/v1/entries", body, nil); err != nil {
			return err
		}
		if err := harness.Sleep(ctx, changeEvery); err != nil {
			return err
		}
	}
	for {
		var st struct{ Stamp struct{ Entries int } }
		if err := must(ctx, p.post, 0, "GET", "/v1/cluster", nil, &st); err != nil {
			return err
		}
		if st.Stamp.Entries == changes {
			return nil
		}
		if err := harness.Sleep(ctx, 100*time.Millisecond); err != nil {
			return err
		}
	}
}
