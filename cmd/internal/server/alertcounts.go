package server

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster/replica/snapshot"
	"vigie/internal/backend"
	"vigie/watchlist"
)

const (
	// shortList is the most entries that are counted while the caller waits.
	shortList = 2000
	// countPage is how many entries a count reads at a time. A count that held one transaction to its end could block writes.
	countPage = 256
	// alertRestFactor is restFactor for a count that judges every entry, and so takes longer.
	alertRestFactor = 20
)

// countedList is the part of the registry that an alertCounter reads.
type countedList interface {
	Count() int
	Entries(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) ([]*watchlist.Entry, watchlist.EntryID, error)
}

// alertCounter implements backend.AlertCounter. It is safe for concurrent use.
type alertCounter struct {
	list      countedList
	forecasts backend.AlertForecaster
	country   watchlist.Country
	// position changes whenever an entry changes, once the indexes have followed.
	position func() uint64
	now      func() int64
	log      *slog.Logger

	// turn holds a token while a count runs.
	turn chan struct{}
	// waiting counts the callers that wait. Without any, the count yields the processors to searches.
	waiting atomic.Int32

	mu   sync.Mutex // guards the fields below
	last backend.AlertCensus
	// at is the position of the last count, and began its start. A long list is not counted unasked before restUntil.
	at               uint64
	began, restUntil time.Time
}

func (s *server) newAlertCounter() *alertCounter {
	return &alertCounter{
		list: s.node.Cluster.Registry(), forecasts: s.galleries.First, country: watchlist.Country(s.conf.Origin.Country),
		position: func() uint64 { return s.node.Cluster.Stamp().AppliedIndex }, now: s.policy.now, log: s.log, turn: make(chan struct{}, 1),
	}
}

// Latest implements backend.AlertCounter. If the last count is out of date, Latest counts a short list again, and starts the count of a
// long list in the background.
func (a *alertCounter) Latest() backend.AlertCensus {
	last, current, rested := a.state()
	switch {
	case current:
	case a.list.Count() <= shortList:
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
func (a *alertCounter) state() (last backend.AlertCensus, current, rested bool) {
	position := a.position()
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.last, a.at == position && time.Since(a.began) <= recountInterval, time.Now().After(a.restUntil)
}

// refresh counts unless the caller before it has just done so, and gives back the turn.
func (a *alertCounter) refresh() {
	defer func() { <-a.turn }()
	if _, current, _ := a.state(); current {
		return
	}
	if _, err := a.count(context.Background(), 0); err != nil {
		a.log.Warn("the entries could not be counted by when they alert", "error", err)
	}
}

// Count implements backend.AlertCounter.
func (a *alertCounter) Count(ctx context.Context, unchangedSince int64) (backend.AlertCensus, error) {
	a.waiting.Add(1)
	defer a.waiting.Add(-1)
	select {
	case a.turn <- struct{}{}:
		defer func() { <-a.turn }()
		return a.count(ctx, unchangedSince)
	case <-ctx.Done():
		return backend.AlertCensus{}, ctx.Err()
	}
}

// count reads the list and keeps the result, unless it fails. The caller has the turn.
func (a *alertCounter) count(ctx context.Context, unchangedSince int64) (backend.AlertCensus, error) {
	began, position := time.Now(), a.position()
	census, err := a.tally(ctx, unchangedSince)
	a.mu.Lock()
	defer a.mu.Unlock()
	a.restUntil = time.Now().Add(alertRestFactor * time.Since(began))
	if err == nil {
		a.last, a.at, a.began = census, position, began
	}
	return census, err
}

func (a *alertCounter) tally(ctx context.Context, unchangedSince int64) (backend.AlertCensus, error) {
	census := backend.AlertCensus{At: a.now(), Groups: map[backend.AlertGroup]backend.AlertTally{}}
	forecast, pace := a.forecasts.ForecastAlerts(), snapshot.NewPacer(&a.waiting)
	for after, more := watchlist.EntryID(""), true; more; more = after != "" {
		page, next, err := a.list.Entries(after, countPage, nil)
		if err == nil {
			err = ctx.Err()
		}
		if err != nil {
			return backend.AlertCensus{}, fmt.Errorf("count the entries: %w", err)
		}
		for _, e := range page {
			if pace.Step(); e.EffectiveStatus(census.At) != watchlist.StatusActive {
				continue
			}
			group := backend.AlertGroup{
				Owner: e.Origin, Public: e.Source.IsPublic(), Discreet: e.Action == watchlist.ActionDiscreetCheck,
				Unchanged: e.UpdatedAt <= unchangedSince,
			}
			t := census.Groups[group]
			f := forecast(e)
			census.FloorOverBudget = f.FloorOverBudget
			t.Add(e, f)
			census.Groups[group] = t
		}
		after = next
	}
	return census, nil
}

// registerMetrics exports the entries that do not always alert. Whoever reads metrics need not be allowed to know of discreet
// entries, so those are left out. So are the entries that always alert: the list's length minus a full count would give them away.
func (a *alertCounter) registerMetrics(reg prometheus.Registerer) {
	reg.MustRegister(collector(func(m sampler) {
		census := a.Latest()
		if census.At == 0 {
			return
		}
		var own, public, partners backend.AlertTally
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
		for list, t := range map[string]backend.AlertTally{"own": own, "public_lists": public, "partners": partners} {
			m.gauge(name, help, float64(t.AfterQuestion), "list", list, "when", string(watchlist.AlertsAfterQuestion))
			m.gauge(name, help, float64(t.WithDocument), "list", list, "when", string(watchlist.AlertsWithDocument))
			m.gauge(name, help, float64(t.Never), "list", list, "when", string(watchlist.AlertsNever))
		}
		m.gauge("vigie_entries_displaced",
			"Own entries that would alert more readily without partners' entries and public lists; without discreet entries.",
			float64(own.Displaced))
		m.gauge("vigie_entries_counted_timestamp_seconds", "When the entries were counted by when they alert.", float64(census.At)/1000)
	}))
}
