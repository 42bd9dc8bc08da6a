package server

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/api"
	"vigie/watchlist"
)

const (
	// maxUnrecorded is how many searches may wait for the audit log; more are refused.
	maxUnrecorded = 10_000
	// unrecordedEvery is how often the log is tried again.
	unrecordedEvery = time.Second
	// appendPatience bounds one try.
	appendPatience = 10 * time.Second
)

// unrecorded is the audit log of a node that goes on searching while the log can't be written
// (match.unrecorded, ADR 0031). Events of searches wait in memory and are written, with the time
// of the search, as soon as the log takes them; all else is refused as on other nodes. It
// begins once the choice itself is in the log.
type unrecorded struct {
	api.Auditor
	choice  watchlist.AuditEvent
	now     func() time.Time
	log     *slog.Logger
	waiting prometheus.Gauge

	mu     sync.Mutex
	chosen bool                   // guarded by mu
	events []watchlist.AuditEvent // guarded by mu
}

func newUnrecorded(to api.Auditor, node watchlist.NodeID, now func() time.Time, log *slog.Logger, waiting prometheus.Gauge) *unrecorded {
	return &unrecorded{
		Auditor: to, now: now, log: log, waiting: waiting,
		choice: watchlist.AuditEvent{Kind: watchlist.AuditPolicy, Operation: "unrecorded", Principal: string(node), Role: watchlist.RoleNode, Outcome: "ok", Reason: "match.unrecorded in the node's configuration"},
	}
}

// newWaiting is the metric of the searches that wait; nodes that refuse them have it too.
func newWaiting() prometheus.Gauge {
	return prometheus.NewGauge(prometheus.GaugeOpts{Name: "vigie_searches_unrecorded", Help: "Searches that were answered and are not in the audit log yet."})
}

// Append implements api.Auditor. The number of an event that waits is 0.
func (u *unrecorded) Append(ctx context.Context, ev watchlist.AuditEvent) (uint64, error) {
	seq, err := u.Auditor.Append(ctx, ev)
	if err == nil || ev.Kind != watchlist.AuditSearch || ev.Operation != "match" || ev.Outcome != "ok" {
		return seq, err
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if !u.chosen || len(u.events) == maxUnrecorded {
		return seq, err
	}
	ev.Changes = append(ev.Changes, "searched_at="+u.now().UTC().Format(time.RFC3339))
	u.events = append(u.events, ev)
	u.waiting.Set(float64(len(u.events)))
	u.log.Error("A SEARCH IS NOT IN THE AUDIT LOG YET, which can't be written", "event", "unrecorded", "waiting", len(u.events), "error", err)
	return 0, nil
}

// run writes what waits, until ctx ends; then it tries once more.
func (u *unrecorded) run(ctx context.Context) {
	tick := time.NewTicker(unrecordedEvery)
	defer tick.Stop()
	for ctx.Err() == nil {
		u.write()
		select {
		case <-tick.C:
		case <-ctx.Done():
		}
	}
	if left := u.write(); left > 0 {
		u.log.Error("SEARCHES WILL NEVER BE IN THE AUDIT LOG: the node stops and it can't be written", "event", "unrecorded_lost", "count", left)
	}
}

// write gives the log what waits, the oldest first, and returns how many still wait.
func (u *unrecorded) write() int {
	for {
		u.mu.Lock()
		next, chosen, left := u.choice, u.chosen, len(u.events)
		if chosen && left > 0 {
			next = u.events[0]
		}
		u.mu.Unlock()
		if chosen && left == 0 {
			return 0
		}
		ctx, cancel := context.WithTimeout(context.Background(), appendPatience)
		_, err := u.Auditor.Append(ctx, next)
		cancel()
		if err != nil {
			return left
		}
		u.mu.Lock()
		if !chosen {
			u.chosen = true
		} else {
			u.events = u.events[1:]
			u.waiting.Set(float64(len(u.events)))
		}
		u.mu.Unlock()
	}
}
