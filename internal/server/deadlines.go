package server

import (
	"iter"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/api"
	"vigie/cluster/snapshot"
	"vigie/watchlist"
)

const (
	// deadlinesEvery is how old a count may be at least before there is another, and
	// deadlinesShare which part of the time may go into counting: a long list is counted
	// less often.
	deadlinesEvery = time.Minute
	deadlinesShare = 100
	// deadlinesPatience is how long a question waits for a count under way.
	deadlinesPatience = 200 * time.Millisecond
)

// deadlines counts the entries that their owner has to look at. It is safe for concurrent
// use.
type deadlines struct {
	// outlines gives all entries, country the owner of those that count, position what
	// changes when one does.
	outlines func() iter.Seq2[*watchlist.Entry, error]
	country  watchlist.Country
	position func() uint64
	now      func() int64
	log      *slog.Logger

	mu   sync.Mutex // guards the fields below
	last api.Deadlines
	// at is the position of the last count, began and rested when it began and when there
	// may be another although something has changed.
	at            uint64
	began, rested time.Time
	// under is closed when the count under way is done, nil without one.
	under chan struct{}
	// waiting counts those who wait for it: it leaves searches the processors otherwise.
	waiting atomic.Int32
}

// newDeadlines counts on the node's own copy of the list.
func (s *server) newDeadlines() *deadlines {
	reg := s.node.Registry()
	return &deadlines{
		outlines: reg.EachOutline, now: s.clock, log: s.log,
		country:  watchlist.Country(s.conf.Origin.Country),
		position: func() uint64 { index, _, _ := reg.Position(); return index },
	}
}

// get gives the last count. When that is old, or the list has changed, it begins another
// and waits for it a moment: short lists are right but for the rest after a slow count.
func (d *deadlines) get() api.Deadlines {
	d.mu.Lock()
	if now := time.Now(); d.under == nil && now.After(d.rested) && (d.at != d.position() || now.Sub(d.began) > deadlinesEvery) {
		d.began, d.at, d.under = now, d.position(), make(chan struct{})
		go d.count(d.under)
	}
	under := d.under
	d.mu.Unlock()
	if under != nil {
		patience := time.NewTimer(deadlinesPatience)
		defer patience.Stop()
		d.waiting.Add(1)
		select {
		case <-under:
		case <-patience.C:
		}
		d.waiting.Add(-1)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.last
}

func (d *deadlines) count(done chan struct{}) {
	begin := time.Now()
	sum := api.Deadlines{Deadlines: watchlist.Deadlines{At: d.now()}}
	var failed error
	pace := snapshot.NewPacer(&d.waiting)
	for e, err := range d.outlines() {
		pace.Step()
		if err != nil {
			failed = err
			break
		}
		if e.ID.Origin() == d.country {
			sum.Count(e)
			if !e.ReviewWithin(0, sum.At) {
				sum.Reviews += one(e.ReviewWithin(watchlist.FirstNoticeDays, sum.At))
				sum.ReviewsSoon += one(e.ReviewWithin(watchlist.LastNoticeDays, sum.At))
			}
		}
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if failed == nil {
		d.last = sum
	} else {
		d.log.Warn("the entries that end soon could not be counted", "error", failed)
	}
	d.rested, d.under = time.Now().Add(deadlinesShare*time.Since(begin)), nil
	close(done)
}

// one counts what is true.
func one(is bool) int {
	if is {
		return 1
	}
	return 0
}

// metrics shows the last count to Prometheus.
func (d *deadlines) metrics() []prometheus.Collector {
	gauge := func(name, help string, value func(api.Deadlines) int) prometheus.Collector {
		return prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "vigie_entries_" + name, Help: help}, func() float64 { return float64(value(d.get())) })
	}
	return []prometheus.Collector{
		gauge("ending", "Own entries that end within four months.", func(x api.Deadlines) int { return x.Ending }),
		gauge("ending_soon", "Own entries that end within 15 days.", func(x api.Deadlines) int { return x.Soon }),
		gauge("review_due_soon", "Own entries that are to be reviewed within 15 days.", func(x api.Deadlines) int { return x.ReviewsSoon }),
		gauge("review_overdue", "Own entries that should have been reviewed.", func(x api.Deadlines) int { return x.Overdue }),
		gauge("extensions", "How often own entries were extended.", func(x api.Deadlines) int { return x.Extensions }),
	}
}
