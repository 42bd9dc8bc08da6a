package upstream_test

import (
	"testing"
	"time"

	"vigie/cluster/registry"
	"vigie/watchlist/feed/feedtest"
)

// TestPullFirst: the first leaves of a feed arrive also when their frame is too long for
// one command and there is but one.
func TestPullFirst(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		for n := range 100 {
			o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		}
	})
	l.pull()
	l.holds(s, 100)
}

// TestPullPace: a partner that has news each time it is asked is asked four times a
// second after a while, and not as fast as the link allows.
func TestPullPace(t *testing.T) {
	l := newLone(t)
	s := l.pair()
	s.Do(func(o *feedtest.Origin) {
		n := 0
		o.Put(feedtest.Person("MLI", n), feedtest.Shown)
		s.Tamper = func(path string, b []byte) []byte {
			if path == "checkpoint" {
				n++
				o.Put(feedtest.Person("MLI", n), feedtest.Shown)
			}
			return b
		}
	})
	begin := time.Now()
	l.pull()
	l.until("some news", func(k registry.Received) bool { return k.Entries > 20 })
	time.Sleep(2 * time.Second)
	if asked, most := s.Asked("checkpoint"), 35+int(4*time.Since(begin).Seconds()); asked > most {
		t.Errorf("asked %d times, at most %d", asked, most)
	}
}
