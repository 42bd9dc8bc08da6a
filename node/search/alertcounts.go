package search

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"
	"unique"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster"
	"vigie/cluster/replica/snapshot"
	"vigie/index/listing"
	"vigie/internal/metrics"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
)

const (
	// shortList is the most entries that are counted while the caller waits.
	shortList = 2000
	// alertRecountInterval is the age at which a count is refreshed even if the list has not changed.
	alertRecountInterval = time.Minute
	// After a count, the next one waits alertRestFactor times as long as it took, so a long list is counted less often.
	alertRestFactor = 20
	// minAlertRest is the shortest such wait. A count passes all rows, which a look at the status after each write would repeat.
	minAlertRest = 10 * time.Second
)

// AlertCounter counts the active entries by when they alert. It is safe for concurrent use.
type AlertCounter struct {
	// forecaster belongs to whoever has the turn.
	forecaster listForecaster
	// countEntries counts those of any status.
	countEntries func() int
	country      watchlist.Country
	// position changes whenever an entry changes, once the indexes have followed.
	position func() uint64
	now      func() int64
	log      *slog.Logger

	// turn holds a token while a count runs.
	turn chan struct{}
	// waiting counts the callers that wait. Without any, the count yields the processors to searches.
	waiting atomic.Int32

	mu   sync.Mutex // guards the fields below
	last AlertCensus
	// at is the position of the last count, and began its start. A long list is not counted unasked before restUntil.
	at               uint64
	began, restUntil time.Time
}

// NewAlertCounter returns a counter over a node's copy of the list.
func NewAlertCounter(c *cluster.Node, rows *listing.Index, gallery *Manager) *AlertCounter {
	return &AlertCounter{
		forecaster:   listForecaster{rows: rows, readEntries: c.Registry().ReadEntries, begin: gallery.ForecastAlerts},
		countEntries: c.Registry().Count, country: c.Origin().Country, log: c.Log, turn: make(chan struct{}, 1),
		position: func() uint64 { return c.Stamp().AppliedIndex }, now: func() int64 { return c.Now().UnixMilli() },
	}
}

// Latest answers quickly: with the present counts of a short list, and the last counts of a long one. If the last count is out of date,
// Latest counts a short list again, and starts the count of a long list in the background.
func (a *AlertCounter) Latest() AlertCensus {
	last, current, rested := a.state()
	switch {
	case current:
	case a.countEntries() <= shortList:
		a.waiting.Add(1)
		defer a.waiting.Add(-1)
		a.turn <- struct{}{}
		a.refresh()
		last, _, _ = a.state()
	case rested:
		select {
		case a.turn <- struct{}{}:
			go a.refresh()
		default:
		}
	}
	return last
}

// state returns the last count, whether it is current, and whether the rest after it is over.
func (a *AlertCounter) state() (last AlertCensus, current, rested bool) {
	position := a.position()
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.last, a.at == position && time.Since(a.began) <= alertRecountInterval, time.Now().After(a.restUntil)
}

// refresh counts unless the caller before it has just done so, and gives back the turn.
func (a *AlertCounter) refresh() {
	defer func() { <-a.turn }()
	if _, current, _ := a.state(); current {
		return
	}
	if _, err := a.count(context.Background(), 0); err != nil {
		a.log.Warn("the entries could not be counted by when they alert", "error", err)
	}
}

// Count counts now. Entries last written at or before unchangedSince, in Unix milliseconds, count as Unchanged.
func (a *AlertCounter) Count(ctx context.Context, unchangedSince int64) (AlertCensus, error) {
	a.waiting.Add(1)
	defer a.waiting.Add(-1)
	select {
	case a.turn <- struct{}{}:
		defer func() { <-a.turn }()
		return a.count(ctx, unchangedSince)
	case <-ctx.Done():
		return AlertCensus{}, ctx.Err()
	}
}

// count counts, and keeps the result, unless it fails. The caller has the turn.
func (a *AlertCounter) count(ctx context.Context, unchangedSince int64) (AlertCensus, error) {
	began, position := time.Now(), a.position()
	census, err := a.tally(ctx, unchangedSince)
	a.mu.Lock()
	defer a.mu.Unlock()
	a.restUntil = time.Now().Add(max(minAlertRest, alertRestFactor*time.Since(began)))
	if err == nil {
		a.last, a.at, a.began = census, position, began
	}
	return census, err
}

func (a *AlertCounter) tally(ctx context.Context, unchangedSince int64) (AlertCensus, error) {
	// Neighbours are mostly alike, so the group is looked up only when something that decides it has changed.
	type likeness struct {
		kind                    unique.Handle[listing.Kind]
		making                  unique.Handle[edition.Making]
		isDiscreet, isUnchanged bool
	}
	var last likeness
	var tally *AlertTally
	tallies := map[AlertGroup]*AlertTally{}
	add := func(r *listing.Row) {
		if now := (likeness{r.Kind, r.Making, r.Forecast.IsDiscreet, r.UpdatedAt <= unchangedSince}); now != last {
			group := AlertGroup{
				Owner: r.Kind.Value().Origin, Public: r.Making.Value().Source.IsPublic(),
				Discreet: now.isDiscreet, Unchanged: now.isUnchanged,
			}
			last, tally = now, watchlist.GetOrMake(tallies, group, func() *AlertTally { return new(AlertTally) })
		}
		tally.Add(r)
	}
	at := a.now()
	floor, err := a.forecaster.visitForecasts(ctx, at, snapshot.NewPacer(&a.waiting).Step, add)
	if err != nil {
		return AlertCensus{}, fmt.Errorf("count the entries: %w", err)
	}
	census := AlertCensus{At: at, Groups: map[AlertGroup]AlertTally{}, FloorOverBudget: floor}
	for group, tally := range tallies {
		census.Groups[group] = *tally
	}
	return census, nil
}

// RegisterMetrics exports the entries that do not always alert. Whoever reads metrics need not be allowed to know of discreet
// entries, so those are left out. So are the entries that always alert: the list's length minus a full count would give them away.
func (a *AlertCounter) RegisterMetrics(reg prometheus.Registerer) {
	reg.MustRegister(metrics.Collector(func(m metrics.Sampler) {
		census := a.Latest()
		if census.At == 0 {
			return
		}
		var own, public, partners AlertTally
		for group, t := range census.Groups {
			sum := &own
			switch {
			case group.Discreet:
				continue
			case group.Owner.Country != a.country:
				sum = &partners
			case group.Public:
				sum = &public
			}
			sum.AfterQuestion += t.AfterQuestion
			sum.WithDocument += t.WithDocument
			sum.Never += t.Never
			sum.Displaced += t.Displaced
		}
		const name, help = "vigie_entries_alerting", "Active entries that do not always alert, by when they do; without discreet entries."
		for list, t := range map[string]AlertTally{"own": own, "public_lists": public, "partners": partners} {
			m.Gauge(name, help, float64(t.AfterQuestion), "list", list, "when", string(watchlist.AlertsAfterQuestion))
			m.Gauge(name, help, float64(t.WithDocument), "list", list, "when", string(watchlist.AlertsWithDocument))
			m.Gauge(name, help, float64(t.Never), "list", list, "when", string(watchlist.AlertsNever))
		}
		m.Gauge("vigie_entries_displaced",
			"Own entries that would alert more readily without partners' entries and public lists; without discreet entries.",
			float64(own.Displaced))
		m.Gauge("vigie_entries_counted_timestamp_seconds", "When the entries were counted by when they alert.", float64(census.At)/1000)
	}))
}
