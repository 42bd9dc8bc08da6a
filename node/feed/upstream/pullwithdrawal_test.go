package upstream_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/testkit"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// spoil has every frame refused.
func spoil(path string, b []byte) []byte {
	if strings.HasPrefix(path, "frames") {
		b[len(b)/2] ^= 1
	}
	return b
}

func (l *lone) gone(what string, n int) {
	l.t.Helper()
	l.until(what, func(registry.Received) bool {
		_, err := l.reg.Entry(feedtest.Person("MLI", n).ID)
		return errors.Is(err, watchlist.ErrNotFound)
	})
}

// TestPullWithdrawals: withdrawals are taken over although nothing else of the partner
// holds, at once and while it is asked for the rest ever more rarely, and when there are
// more than one answer has.
func TestPullWithdrawals(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		for n := range 20 {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
	})
	l.pull()
	l.holds(s, 20)
	withdraw := func(n int) {
		s.Do(func(o *feedtest.Origin) {
			o.Now += 1000
			o.Put(feedtest.Person("MLI", 100+n), feedtest.Shown)
			o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", n).ID), 2)
		})
	}
	s.Do(func(*feedtest.Origin) { s.Tamper = spoil })
	withdraw(1)
	l.gone("beside a frame that does not hold", 1)
	l.until("quarantine", func(k registry.Received) bool { return k.Quarantine.Reason == string(feed.Malformed) })
	for n := 2; n < 8; n++ {
		begin := time.Now()
		withdraw(n)
		l.gone("in quarantine", n)
		if took := time.Since(begin); took > 20*time.Second {
			t.Errorf("withdrawal %d took %v", n, took)
		}
	}
	s.Do(func(o *feedtest.Origin) {
		o.Page = 2
		for n := 200; n < 600; n++ {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
		for n := 8; n < 15; n++ {
			o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", n).ID), 2)
		}
	})
	l.gone("the last of many", 14)
	s.Do(func(*feedtest.Origin) { s.Tamper = nil })
	l.holds(s, 413)
}

// TestPullWhileBehind: a withdrawal does not wait until everything is here that was said
// before it.
func TestPullWhileBehind(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		for n := range 3 {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
	})
	l.pull()
	l.holds(s, 3)
	frames, at := 0, 0
	s.Do(func(o *feedtest.Origin) {
		o.Now += 1000
		for n := 100; n < 100+40*feed.FrameLeaves; n++ {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
		s.Tamper = func(path string, b []byte) []byte {
			if strings.HasPrefix(path, "frames") {
				if frames++; frames == 3 {
					o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", 1).ID), 2)
				}
				if _, err := l.reg.Entry(feedtest.Person("MLI", 1).ID); err != nil && at == 0 {
					at = frames
				}
			}
			return b
		}
	})
	l.gone("in the midst of others", 1)
	l.holds(s, 2+40*feed.FrameLeaves)
	s.Do(func(*feedtest.Origin) {
		if at == 0 || at > 30 {
			t.Errorf("gone by frame %d of 41", at)
		}
	})
}

// TestPullEndedEpoch: what was withdrawn in an epoch that the partner lost is found again
// when the next one shows it.
func TestPullEndedEpoch(t *testing.T) {
	for _, keep := range []uint64{20, 15} {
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
			s.Tamper = spoil
			o.Put(feedtest.Person("MLI", 50), feedtest.Shown)
			o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", 3).ID), 2)
		})
		l.gone("a withdrawal that will be lost", 3)
		s.Do(func(o *feedtest.Origin) {
			s.Tamper = nil
			o.Now += 1000
			o.Reopen(keep)
			o.Put(feedtest.Person("MLI", 60), feedtest.Shown)
		})
		l.holds(s, keep+1)
	}
}

// quota gives Mali so many megabytes, 0 for the default.
func (l *lone) quota(mb uint32) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.index++
	must(l.t, l.reg.Update(l.index, 1, func(tx *registry.Tx) error {
		p, err := registry.Partners.Get(tx, "MLI")
		p.QuotaMB, p.UpdatedAt = mb, p.UpdatedAt+1
		return errors.Join(err, registry.Partners.Put(tx, p))
	}))
}

// TestPullRoom: what a partner's quota has no room for is fetched as soon as it has: by another
// quota, or since the partner has withdrawn others.
func TestPullRoom(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	for name, withdrawn := range map[string]int{"another quota": 0, "fewer entries": 1000} {
		t.Run(name, func(t *testing.T) {
			l := newLone(t)
			s := l.pair()
			l.quota(1)
			s.Do(func(o *feedtest.Origin) {
				for n := range 1500 {
					o.Put(feedtest.Person("MLI", n), feedtest.Shown)
				}
			})
			l.pull()
			k := l.until("a full quota", func(k registry.Received) bool { return k.VerifiedAt > 0 })
			if k.Aside == 0 || k.Entries+k.Aside != 1500 || k.Bytes > 1<<20 || k.AsideLast.Reason != "no_room" || k.Quarantine.Reason != "" {
				t.Errorf("%d entries, %d without room, %+v", k.Entries, k.Aside, k.AsideLast)
			}
			if withdrawn == 0 {
				l.quota(0)
			}
			l.until("the next question", func(registry.Received) bool {
				s.Do(func(*feedtest.Origin) {}) // answers who waits
				return s.Asked("checkpoint") > 1
			})
			s.Do(func(o *feedtest.Origin) {
				o.Now += 1000
				for n := range withdrawn {
					o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", n).ID), 2)
				}
			})
			l.until("the rest", func(k registry.Received) bool { return k.Entries == uint64(1500-withdrawn) && k.Aside == 0 })
		})
	}
}
