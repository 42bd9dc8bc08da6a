package upstream_test

import (
	"context"
	"encoding/binary"
	"errors"
	"log/slog"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/testkit"
	"vigie/node/feed/upstream"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// TestPull: a new feed, an entry more, a change and a withdrawal arrive; then a long
// list of changes over a link that is cut again and again.
func TestPull(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		for n := range 3 {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
	})
	l.pull()
	l.holds(s, 3)
	s.Do(func(o *feedtest.Origin) { o.Put(feedtest.Person("MLI", 3), feedtest.Shown) })
	l.until("an addition", func(k registry.Received) bool { return k.Entries == 4 })
	s.Do(func(o *feedtest.Origin) { o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", 3).ID), 2) })
	l.until("a withdrawal", func(k registry.Received) bool { return k.Entries == 3 })

	s.Cut(10)
	s.Do(func(o *feedtest.Origin) {
		o.Now += 1000
		o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", 0).ID), 2)
		for n := 100; n < 900; n++ {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
	})
	if k := l.holds(s, 802); k.Quarantine.Reason != "" || k.LastQuarantine.Reason != "" {
		t.Errorf("a cut link is no fault: %+v %+v", k.Quarantine, k.LastQuarantine)
	}
	if s.Asked("revocations") == 0 {
		t.Error("nobody asked what was revoked")
	}
}

// TestPullState: a long list is taken over by bucket, and a state that went wrong here
// is repaired by the buckets that differ.
func TestPullState(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		for range 3 { // each entry three times: the state is a third of the leaves
			for n := range 400 {
				o.Put(feedtest.Person("MLI", n), feedtest.Shown)
			}
		}
	})
	l.pull()
	l.holds(s, 400)
	if s.Asked("frames") > 0 || s.Asked("state") == 0 {
		t.Errorf("%d frames, %d parts of the state", s.Asked("frames"), s.Asked("state"))
	}
	// The origin elides a leaf whose record is still live: the leaves and the state
	// contradict each other.
	s.Do(func(o *feedtest.Origin) {
		o.Now += 1000
		o.Put(feedtest.Person("MLI", 500), feedtest.Shown)
		o.Put(feedtest.Person("MLI", 501), feedtest.Shown)
		last := len(o.Items) - 1
		hash, err := o.Tree.Node(0, uint64(last))
		if err != nil {
			t.Error(err)
		}
		o.Items[last] = feed.Elide(hash)
	})
	if k := l.holds(s, 402); k.LastQuarantine.Reason != string(feed.StateMismatch) {
		t.Errorf("the contradiction was not noticed: %+v", k.LastQuarantine)
	}
}

// TestPullSameBucket: a partner that answers with the same bucket, whichever is asked for, keeps
// this cluster busy no longer than any other that makes things up.
func TestPullSameBucket(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		for range 3 {
			for n := range 400 {
				o.Put(feedtest.Person("MLI", n), feedtest.Shown)
			}
		}
		first := 0
		for len(o.Live.Records(first)) == 0 {
			first++
		}
		s.Tamper = func(path string, b []byte) []byte {
			if path == "state/buckets" {
				box := o.Bucket(first)
				return append(binary.BigEndian.AppendUint32(nil, uint32(len(box))), box...)
			}
			return b
		}
	})
	l.pull()
	l.until("quarantine", func(k registry.Received) bool { return k.Quarantine.Reason == string(feed.Malformed) })
	s.Do(func(*feedtest.Origin) { s.Tamper = nil })
	l.holds(s, 400)
}

// TestPullInsatiable: a partner that asks for ever for what it says to have lost is given it ever
// more rarely.
func TestPullInsatiable(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) { o.Put(feedtest.Person("MLI", 1), feedtest.Shown) })
	p := l.pull()
	l.holds(s, 1)
	s.Do(func(*feedtest.Origin) { s.Insatiable = true })
	l.until("a failure", func(registry.Received) bool { _, failed := p.Counts(); return failed > 0 })
	if n := s.Asked("held"); n < 2 {
		t.Errorf("it was given %d times what it asked for", n)
	}
	s.Do(func(o *feedtest.Origin) { s.Insatiable = false; o.Put(feedtest.Person("MLI", 2), feedtest.Shown) })
	l.holds(s, 2)
}

// TestPullStall: a partner's node that begins to answer and falls silent holds nobody
// up for long, and is no fault of the feed.
func TestPullStall(t *testing.T) {
	l := newLone(t)
	l.idle = 200 * time.Millisecond
	s := l.pair()
	s.Do(func(o *feedtest.Origin) { s.Stall = true; o.Put(feedtest.Person("MLI", 1), feedtest.Shown) })
	p := l.pull()
	for {
		if _, failed := p.Counts(); failed > 1 {
			break
		}
		time.Sleep(time.Millisecond)
	}
	s.Do(func(*feedtest.Origin) { s.Stall = false })
	if k := l.holds(s, 1); k.LastQuarantine.Reason != "" {
		t.Errorf("silence is no lie: %+v", k.LastQuarantine)
	}
}

// TestPullEpochs: an origin that was restored goes on in a new epoch: with all leaves,
// or with fewer, and then what it lost is gone here too.
func TestPullEpochs(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		for n := range 20 {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
	})
	l.pull()
	l.holds(s, 20)
	s.Do(func(o *feedtest.Origin) {
		o.Now += 1000
		o.Reopen(20)
		o.Put(feedtest.Person("MLI", 20), feedtest.Shown)
	})
	l.holds(s, 21)
	s.Do(func(o *feedtest.Origin) {
		o.Now += 1000
		o.Reopen(12)
		o.Put(feedtest.Person("MLI", 30), feedtest.Shown)
	})
	if k := l.holds(s, 13); k.Quarantine.Reason != "" || k.LastQuarantine.Reason != "" {
		t.Errorf("an honest restore in quarantine: %+v %+v", k.Quarantine, k.LastQuarantine)
	}
	s.Do(func(o *feedtest.Origin) { o.Put(feedtest.Person("MLI", 31), feedtest.Shown) })
	l.until("the next leaf", func(k registry.Received) bool { return k.Entries == 14 })
}

// TestPullHostile: what a partner's node makes up goes nowhere; the reason is stated,
// the list stays, and the feed goes on when the node comes to its senses.
func TestPullHostile(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	for name, c := range map[string]struct {
		path   string
		tamper func(b []byte) []byte
		reason feed.Reason
	}{
		"bit flip":  {"frames", func(b []byte) []byte { b[len(b)/2] ^= 1; return b }, feed.Malformed},
		"cut short": {"frames", func(b []byte) []byte { return b[:len(b)-9] }, feed.Malformed},
		"no note":   {"checkpoint", func([]byte) []byte { return []byte("<html>") }, feed.BadSignature},
		"a flood":   {"checkpoint", func([]byte) []byte { return make([]byte, 1<<20) }, feed.Flood},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLone(t)
			s := l.pair()
			s.Do(func(o *feedtest.Origin) { o.Put(feedtest.Person("MLI", 1), feedtest.Shown) })
			p := l.pull()
			l.holds(s, 1)
			s.Do(func(o *feedtest.Origin) {
				o.Now += 1000
				o.Put(feedtest.Person("MLI", 2), feedtest.Shown)
				s.Tamper = func(path string, b []byte) []byte {
					if strings.HasPrefix(path, c.path) {
						return c.tamper(b)
					}
					return b
				}
			})
			l.until("quarantine", func(k registry.Received) bool { return k.Quarantine.Reason == string(c.reason) })
			if k := l.kept(); k.Entries != 1 {
				t.Errorf("%d entries", k.Entries)
			}
			l.mu.Lock()
			before := l.bytes
			l.mu.Unlock()
			for refused, _ := p.Counts(); ; {
				if now, _ := p.Counts(); now > refused+2 {
					break
				}
				time.Sleep(time.Millisecond)
			}
			l.mu.Lock()
			if l.bytes != before {
				t.Errorf("%d bytes of a hostile node are in the log", l.bytes-before)
			}
			l.mu.Unlock()
			s.Do(func(*feedtest.Origin) { s.Tamper = nil })
			if k := l.holds(s, 2); k.Quarantine.Reason != "" || k.LastQuarantine.Reason != string(c.reason) {
				t.Errorf("still in quarantine: %+v", k.Quarantine)
			}
		})
	}
}

// TestPullTurnsFromCutOffNode: a node that answers and is cut off from its own cluster has
// nothing new for ever; the next address is asked once a newer checkpoint is overdue.
func TestPullTurnsFromCutOffNode(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) { o.Put(feedtest.Person("MLI", 1), feedtest.Shown) })
	must(t, l.reg.Update(l.index+1, 1, func(tx *registry.Tx) error {
		p, err := registry.Partners.Get(tx, "MLI")
		p.Card.Addresses = append(p.Card.Addresses, "second.example:1")
		return errors.Join(err, registry.Partners.Put(tx, p))
	}))
	l.index++
	l.now += 24 * time.Hour.Milliseconds()
	asked := make(chan struct{}, 100)
	p := upstream.New(l, upstream.PullOptions{
		Logger: slog.New(slog.DiscardHandler), Actor: "system", Pause: 10 * time.Millisecond,
		Dial: func(ctx context.Context, network, addr string) (net.Conn, error) {
			if addr == "second.example:1" {
				asked <- struct{}{}
			}
			return (&net.Dialer{}).DialContext(ctx, network, s.Addr)
		},
	})
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	wg.Go(func() { p.Run(ctx, func() bool { return true }) })
	defer wg.Wait()
	defer cancel()
	l.holds(s, 1)
	for end := time.After(3 * time.Minute); ; {
		select {
		case <-asked:
			return
		case <-end:
			t.Fatal("nobody asks the other node")
		case <-time.After(20 * time.Millisecond):
			s.Do(func(*feedtest.Origin) {}) // the answer comes before the partner's patience ends
		}
	}
}
