package upstream_test

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"sync"
	"testing"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed/feedtest"
)

// narrow is a link that brings some bytes and then none, until it is opened.
type narrow struct {
	mu   sync.Mutex
	left int
	open chan struct{}
}

type narrowConn struct {
	net.Conn
	n *narrow
}

func (n *narrow) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	c, err := (&net.Dialer{}).DialContext(ctx, network, addr)
	return narrowConn{c, n}, err
}

// Read implements net.Conn.
func (c narrowConn) Read(b []byte) (int, error) {
	c.n.mu.Lock()
	full := c.n.left <= 0
	c.n.mu.Unlock()
	if full {
		<-c.n.open
	}
	k, err := c.Conn.Read(b)
	c.n.mu.Lock()
	c.n.left -= k
	c.n.mu.Unlock()
	return k, err
}

// TestPostCatchesUp: a post whose first list takes long is linked all the while, and says
// nothing of a partner's list before the records are there. Nor does it take a part of its
// home's for the whole.
func TestPostCatchesUp(t *testing.T) {
	home, post := newLone(t), newLone(t)
	server, addr := home.serve()

	now := time.UnixMilli(max(home.now, time.Now().UnixMilli()))
	border, err := feedserve.NewEdgeBorder("SEN", now)
	must(t, err)
	inv, invited, err := feedserve.NewInvitation(watchlist.Origin{Country: "SEN", Authority: "DPAF"}, border, "kidira", []string{addr},
		pki.NewCode(), now)
	must(t, err)
	home.do(command.EdgePostPut{Post: invited, Border: &border})
	for n := range 600 {
		e := feedtest.Person("SEN", n)
		e.Issued, e.ReviewBy, e.ExpiresAt = now.UnixMilli(), now.UnixMilli()+1e9, now.UnixMilli()+1e10
		home.do(command.EntryPut{Op: command.OpReplace, Entry: *e})
	}
	home.mu.Lock()
	home.index++
	must(t, home.reg.Update(home.index, 1, func(tx *registry.Tx) error {
		return tx.PutReceived(registry.Received{Origin: "MLI", VerifiedAt: now.UnixMilli()})
	}))
	home.mu.Unlock()
	h, err := upstream.Join(t.Context(), inv, upstream.PullOptions{})
	must(t, err)
	post.do(command.HomePut{Home: h})

	link := &narrow{left: 64 << 10, open: make(chan struct{})}
	p := upstream.New(post, upstream.PullOptions{Logger: slog.New(slog.DiscardHandler), Actor: "system", Pause: 10 * time.Millisecond, Dial: link.dial})
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	wg.Go(func() { p.Run(ctx, func() bool { return true }) })
	defer wg.Wait()
	defer cancel()
	lists := func() []watchlist.HomeList {
		h, err := registry.Home.Get(post.reg)
		must(t, err)
		return h.Lists
	}
	until := func(what string, ok func() bool) {
		t.Helper()
		for end := time.Now().Add(3 * time.Minute); !ok(); time.Sleep(5 * time.Millisecond) {
			if time.Now().After(end) {
				t.Fatalf("%s: not within three minutes", what)
			}
		}
	}
	until("a question", func() bool { _, ok := server.Seen("post/kidira"); return ok })
	for range 20 { // nothing is published yet
		if k := post.kept(); k.VerifiedAt > 0 {
			t.Fatalf("%d entries pass for the whole list", k.Entries)
		}
		time.Sleep(5 * time.Millisecond)
	}
	for home.do(command.FeedTick{}).More {
	}
	until("a link", p.Linked)
	until("a full link", func() bool { link.mu.Lock(); defer link.mu.Unlock(); return link.left <= 0 })
	if _, err := post.reg.Entry(feedtest.Person("SEN", 599).ID); !errors.Is(err, watchlist.ErrNotFound) || !p.Linked() || len(lists()) > 0 {
		t.Errorf("while the list is on its way: linked %v, %+v, %v", p.Linked(), lists(), err)
	}
	close(link.open)
	until("the age of the partner's list", func() bool { return len(lists()) == 1 })
	if _, err := post.reg.Entry(feedtest.Person("SEN", 599).ID); err != nil {
		t.Errorf("a partner's list is said to be here before it is: %v", err)
	}

	// The link breaks and comes back, and there is no news: what was found meanwhile waits for it.
	cancel()
	wg.Wait()
	again, begin := upstream.New(post, upstream.PullOptions{Logger: slog.New(slog.DiscardHandler), Actor: "system"}), time.Now()
	ctx, cancel = context.WithCancel(context.Background())
	defer cancel()
	wg.Go(func() { again.Run(ctx, func() bool { return true }) })
	until("the link again", again.Linked)
	if took := time.Since(begin); took > 20*time.Second {
		t.Errorf("the post knew after %s that its link is back", took)
	}
}
