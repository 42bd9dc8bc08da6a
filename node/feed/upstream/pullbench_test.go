package upstream_test

import (
	"errors"
	"testing"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/feed/feedtest"
)

// BenchmarkSilence takes over what a partner with 10,000 entries changed in 30 days:
// 30,000 steps, of which 3,000 withdrawals. It says what was fetched, what went into the
// log, and after how long the withdrawn copies were gone.
func BenchmarkSilence(b *testing.B) {
	for range b.N {
		b.StopTimer()
		l := newLone(b)
		s := l.pair()
		s.Do(func(o *feedtest.Origin) {
			for n := range 10_000 {
				o.Put(feedtest.Person("MLI", n), feedtest.Shown)
			}
		})
		stop := l.pullUntil()
		l.holds(s, 10_000)
		stop()
		s.Do(func(o *feedtest.Origin) {
			o.Now += 1000
			for n := range 27_000 {
				if n%9 == 0 {
					o.Withdraw(feed.KindEntry, string(feedtest.Person("MLI", n/9).ID), 2)
				}
				o.Put(feedtest.Person("MLI", 10_000+n), feedtest.Shown)
			}
		})
		sent, logged := s.Sent(), l.bytes
		b.StartTimer()
		begin := time.Now()
		stop = l.pullUntil()
		for {
			if _, err := l.reg.Entry(feedtest.Person("MLI", 2999).ID); errors.Is(err, watchlist.ErrNotFound) {
				break
			}
			time.Sleep(time.Millisecond)
		}
		b.ReportMetric(time.Since(begin).Seconds(), "s/withdrawals")
		l.holds(s, 34_000)
		b.StopTimer()
		stop()
		b.ReportMetric(float64(s.Sent()-sent)/1e6, "MB-fetched")
		b.ReportMetric(float64(l.bytes-logged)/1e6, "MB-logged")
	}
}
