package upstream_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"log/slog"
	"net"
	"sync"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/testkit"
	"vigie/node/feed/upstream"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// moments is a link that is there for a moment at a time: a connection brings so many bytes and
// breaks off, and the next try to connect finds none.
type moments struct {
	bytes int
	mu    sync.Mutex
	down  bool
}

type moment struct {
	net.Conn
	of   *moments
	left int
}

var errDown = errors.New("the network is unreachable")

func (m *moments) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.down {
		m.down = false
		return nil, &net.OpError{Op: "dial", Net: network, Err: errDown}
	}
	c, err := (&net.Dialer{}).DialContext(ctx, network, addr)
	return &moment{c, m, m.bytes}, err
}

// Read implements net.Conn.
func (c *moment) Read(b []byte) (int, error) {
	if c.left <= 0 {
		c.of.mu.Lock()
		c.of.down = true
		c.of.mu.Unlock()
		return 0, errors.Join(errDown, c.Close())
	}
	n, err := c.Conn.Read(b[:min(len(b), c.left)])
	c.left -= n
	return n, err
}

// TestPullInMoments: a list arrives over a link that is never there for as long as one answer
// takes, also while the partner goes on writing.
func TestPullInMoments(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		for n := range 2 * feed.FrameLeaves {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
	})
	link := &moments{bytes: 48 << 10}
	p := upstream.New(l, upstream.PullOptions{
		Logger: slog.New(slog.DiscardHandler), Actor: "system", Pause: time.Millisecond, Dial: link.dial,
	})
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	wg.Go(func() { p.Run(ctx, func() bool { return true }) })
	defer wg.Wait()
	defer cancel()
	entries, after := uint64(2*feed.FrameLeaves), 0
	l.until("the list", func(k registry.Received) bool {
		if after < 3 && s.Asked("frames") > after {
			s.Do(func(o *feedtest.Origin) { o.Put(feedtest.Person("MLI", int(entries)), feedtest.Shown) })
			entries, after = entries+1, after+1
		}
		return after == 3 && k.Entries == entries
	})
}

// TestPhotoInMoments: a post gets a photo from its home over such a link.
func TestPhotoInMoments(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	t.Parallel() // it waits most of the time
	home, h := served(t)
	photo := make([]byte, 100<<10)
	_, _ = rand.Read(photo) // never fails
	id, err := home.photos.keep(t.Context(), photo)
	must(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	link := &moments{bytes: 48 << 10}
	got, size, err := upstream.File(ctx, &h, id, "", 0, upstream.PullOptions{Dial: link.dial})
	if err != nil || size != len(photo) || !bytes.Equal(got, photo) {
		t.Fatalf("%d of %d bytes: %v", len(got), size, err)
	}
}
