package list

import (
	"iter"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster/replica/snapshot"
	"vigie/index/listing"
	"vigie/internal/metrics"
	"vigie/watchlist"
)

const (
	// recountInterval is the age at which a count is refreshed even if the list has not changed. After a count, the next
	// one waits restFactor times as long as the count took, so a long list is counted less often.
	recountInterval = time.Minute
	restFactor      = 100
	// countWait is how long a caller waits for a running count.
	countWait = 200 * time.Millisecond
)

// DeadlineCounter counts this country's entries that expire or are due for review soon. It is safe for concurrent use.
type DeadlineCounter struct {
	// outlines yields all entries, of which those of country count. position changes whenever an entry changes.
	outlines func() iter.Seq2[*watchlist.Entry, error]
	country  watchlist.Country
	position func() uint64
	now      func() int64
	log      *slog.Logger

	mu   sync.Mutex // guards the fields below
	last Deadlines
	// at is the position of the last count, and began its start. No count starts before restUntil.
	at               uint64
	began, restUntil time.Time
	// running is closed when the running count ends. It is nil if no count runs.
	running chan struct{}
	// waiting counts the callers that wait. Without any, the count yields the processors to searches.
	waiting atomic.Int32
}

// NewDeadlineCounter returns a counter of a country's entries in a node's copy of the list. now is in Unix milliseconds.
func NewDeadlineCounter(entries *listing.Index, country watchlist.Country, now func() int64, log *slog.Logger) *DeadlineCounter {
	return &DeadlineCounter{outlines: entries.EachDeadline, position: entries.Applied, country: country, now: now, log: log}
}

// Get returns the last count. If that count is old or the list has changed, Get starts another and waits for it
// briefly, so the answer for a short list is current except in the rest after a slow count.
func (d *DeadlineCounter) Get() Deadlines {
	d.mu.Lock()
	if now := time.Now(); d.running == nil && now.After(d.restUntil) && (d.at != d.position() || now.Sub(d.began) > recountInterval) {
		d.began, d.at, d.running = now, d.position(), make(chan struct{})
		go d.count(d.running)
	}
	running := d.running
	d.mu.Unlock()
	if running != nil {
		timeout := time.NewTimer(countWait)
		defer timeout.Stop()
		d.waiting.Add(1)
		select {
		case <-running:
		case <-timeout.C:
		}
		d.waiting.Add(-1)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.last
}

func (d *DeadlineCounter) count(done chan struct{}) {
	begin := time.Now()
	sum := Deadlines{Deadlines: watchlist.Deadlines{At: d.now()}}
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
			if e.Status == watchlist.StatusDraft {
				sum.Drafts++
			}
			if !e.ReviewWithin(0, sum.At) {
				if e.ReviewWithin(watchlist.FirstNoticeDays, sum.At) {
					sum.Reviews++
				}
				if e.ReviewWithin(watchlist.HorizonDays, sum.At) {
					sum.ReviewsSoon++
				}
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
	d.restUntil, d.running = time.Now().Add(restFactor*time.Since(begin)), nil
	close(done)
}

// RegisterMetrics exports the counts.
func (d *DeadlineCounter) RegisterMetrics(reg prometheus.Registerer) {
	reg.MustRegister(metrics.Collector(func(m metrics.Sampler) {
		n := d.Get()
		m.Gauge("vigie_entries_ending", "Own entries that end within four months.", float64(n.Ending))
		m.Gauge("vigie_entries_ending_soon", "Own entries that end within 30 days.", float64(n.Soon))
		m.Gauge("vigie_entries_review_due_soon", "Own entries that are to be reviewed within 30 days.", float64(n.ReviewsSoon))
		m.Gauge("vigie_entries_review_overdue", "Own entries that should have been reviewed.", float64(n.Overdue))
		m.Gauge("vigie_entries_ran_out", "Own entries that have run out, and that nobody has extended or ended since.", float64(n.RanOut))
		m.Gauge("vigie_entries_extensions", "How often own entries were extended.", float64(n.Extensions))
	}))
}

// Deadlines also counts the reviews that fall due within watchlist.FirstNoticeDays, and within HorizonDays; those that are
// overdue are not among them.
type Deadlines struct {
	watchlist.Deadlines
	Reviews, ReviewsSoon int
	Drafts               int
}
