package audit

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/internal/wait"
	"vigie/watchlist"
)

const (
	// maxUnrecorded is how many searches may wait for the audit log. Further searches are refused.
	maxUnrecorded = 10_000
	// flushInterval is how often the audit log is tried again.
	flushInterval = time.Second
	// appendTimeout bounds one try.
	appendTimeout = 10 * time.Second
)

// Buffer lets a node go on searching while its audit log can't be written (match.unrecorded, ADR 0031).
// Search events wait in memory and are written, with the time of the search, as soon as the log accepts them. All
// other requests are refused as on any node. Buffering begins only once the setting itself is recorded in the log.
type Buffer struct {
	Appender
	isOn    func() bool
	setting watchlist.AuditEvent
	now     func() time.Time
	log     *slog.Logger
	waiting prometheus.Gauge

	mu      sync.Mutex
	enabled bool                   // guarded by mu
	events  []watchlist.AuditEvent // guarded by mu
}

// NewBuffer returns a buffer before an audit log. isOn reads the setting. Keep Run going.
func NewBuffer(
	to Appender, isOn func() bool, node watchlist.NodeID, now func() time.Time, log *slog.Logger, waiting prometheus.Gauge,
) *Buffer {
	return &Buffer{
		Appender: to, isOn: isOn, now: now, log: log, waiting: waiting,
		setting: watchlist.AuditEvent{
			Kind: watchlist.AuditPolicy, Operation: "unrecorded", Principal: string(node), Role: watchlist.RoleNode, Outcome: "ok",
			Reason: "the setting match.unrecorded",
		},
	}
}

// NewUnrecordedGauge returns the metric of buffered searches.
func NewUnrecordedGauge() prometheus.Gauge {
	return prometheus.NewGauge(prometheus.GaugeOpts{
		Name: "vigie_searches_unrecorded", Help: "Searches that were answered and are not in the audit log yet.",
	})
}

// Append implements Appender. A buffered event has the number 0.
func (u *Buffer) Append(ctx context.Context, ev watchlist.AuditEvent) (uint64, error) {
	seq, err := u.Appender.Append(ctx, ev)
	if err == nil || ev.Kind != watchlist.AuditSearch || ev.Operation != "match" || ev.Outcome != "ok" {
		return seq, err
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	if !u.enabled || !u.isOn() || len(u.events) == maxUnrecorded {
		return seq, err
	}
	ev.Changes = append(ev.Changes, "searched_at="+u.now().UTC().Format(time.RFC3339))
	u.events = append(u.events, ev)
	u.waiting.Set(float64(len(u.events)))
	u.log.Error("A SEARCH IS NOT IN THE AUDIT LOG YET, which can't be written", "event", "unrecorded", "waiting", len(u.events), "error", err)
	return 0, nil
}

// Run flushes the buffer periodically until ctx ends, and then once more.
func (u *Buffer) Run(ctx context.Context) {
	for ctx.Err() == nil {
		u.flush()
		wait.Beat(ctx, flushInterval)
	}
	if left := u.flush(); left > 0 {
		u.log.Error("SEARCHES WILL NEVER BE IN THE AUDIT LOG: the node stops and it can't be written", "event", "unrecorded_lost", "count", left)
	}
}

// flush appends the buffered events to the log, the oldest first, and returns how many remain.
func (u *Buffer) flush() int {
	for {
		u.mu.Lock()
		isOn, left := u.isOn(), len(u.events)
		u.enabled = u.enabled && isOn
		next, isSettingDue := u.setting, isOn && !u.enabled
		if left > 0 {
			next = u.events[0]
		}
		u.mu.Unlock()
		if left == 0 && !isSettingDue {
			return 0
		}
		ctx, cancel := context.WithTimeout(context.Background(), appendTimeout)
		_, err := u.Appender.Append(ctx, next)
		cancel()
		if err != nil {
			return left
		}
		u.mu.Lock()
		if left == 0 {
			u.enabled = true
		} else {
			u.events = u.events[1:]
			u.waiting.Set(float64(len(u.events)))
		}
		u.mu.Unlock()
	}
}
