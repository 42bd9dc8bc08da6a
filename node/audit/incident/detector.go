package incident

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/google/uuid"
	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster"
	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/node/audit"
	"vigie/node/config"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// canaryCacheTTL is how long the list of canaries is cached.
const canaryCacheTTL = 5 * time.Second

// Detector watches the audit events of a node for abuse. For each alert it writes an audit event and a log line,
// counts a metric, and has the cluster open an incident, however long that takes. It is safe for concurrent use.
type Detector struct {
	// auditor stores events and audit reads them back. lastBeforeStart is the last event of earlier runs.
	auditor         audit.Appender
	audit           *audit.Log
	lastBeforeStart uint64

	node    *cluster.Node
	cluster proposer
	log     *slog.Logger
	tracker *tracker
	cases   caseload
	alerts  chan alert
	count   *prometheus.CounterVec
	wake    chan struct{} // wake is signalled when pending grows.
	// restored is closed once the events of earlier runs are counted. heard is what the leader last sent, or nil.
	restored chan struct{}
	heard    atomic.Pointer[bans]

	mu         sync.Mutex
	canaries   map[watchlist.EntryID]bool // canaries is guarded by mu, as is canariesAt.
	canariesAt time.Time
	// pending holds the alerts that the cluster has not accepted yet. It is guarded by mu.
	pending []watchlist.AuditEvent
}

// proposer is the part of the node that brings alerts to the cluster.
type proposer interface {
	ID() watchlist.NodeID
	Propose(ctx context.Context, e command.Envelope) (command.Result, error)
}

// NewDetector returns a detector that passes events on to next, and registers its metric with reg.
func NewDetector(
	n *cluster.Node, events *audit.Log, next audit.Appender, settings func() *config.Settings, log *slog.Logger, reg prometheus.Registerer,
) *Detector {
	d := &Detector{
		auditor: next, audit: events, lastBeforeStart: events.Count(), node: n, cluster: n, log: log, alerts: make(chan alert, 100),
		wake: make(chan struct{}, 1), restored: make(chan struct{}),
		count: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "vigie_watch_alerts_total",
			Help: "Accounts noticed looking through the list, or whose password somebody guesses at, by what was noticed.",
		}, []string{"code"}),
	}
	for _, kind := range []string{kindEntries, kindSearches, kindRepeats, kindCanary, kindGuesses} {
		d.count.WithLabelValues(kind)
	}
	reg.MustRegister(d.count)
	d.tracker = newTracker(func() config.Watch { return settings().Watch }, d.isCanary, d.isUndecided)
	d.tracker.owns = d.owns
	d.cases.isCurrent = func(id watchlist.EntryID, now int64) bool { return hasCurrentCase(n.Registry(), id, now) }
	return d
}

// Append implements audit.Appender.
func (d *Detector) Append(ctx context.Context, ev watchlist.AuditEvent) (uint64, error) {
	seq, err := d.auditor.Append(ctx, ev)
	if err != nil {
		return seq, err
	}
	ev.Time = d.node.Now().UnixMilli()
	d.cases.dropCurrent(&ev)
	for _, a := range d.tracker.record(&ev) {
		select {
		case d.alerts <- a:
		default: // The channel is full.
			d.log.Error("an alert is lost, since too many come at once", "event", "sweep", "kind", a.Kind, "account", a.Account)
		}
	}
	return seq, nil
}

// Spent reports whether an account has used up its searches, by this node's counts or by the leader's.
func (d *Detector) Spent(account string) bool {
	isBanned, _ := d.findBan(account)
	return isBanned || d.isCountedOut(account)
}

// FacesSpent reports whether an account has used up its searches by face.
func (d *Detector) FacesSpent(account string) bool {
	_, hasFaces := d.findBan(account)
	return hasFaces || d.isCountedOut(account) && d.tracker.facesSpent(account, d.node.Now().UnixMilli())
}

// isCountedOut reports whether this node's counts stop an account. A lifted stop is recorded in the replicated account and is looked up
// whenever the counts say stop, so it holds on every node and also for counts that a restart has restored.
func (d *Detector) isCountedOut(account string) bool {
	now := d.node.Now().UnixMilli()
	if !d.tracker.spent(account, now) {
		return false
	}
	d.applyLift(account)
	return d.tracker.spent(account, now)
}

// applyLift forgets what an account did before its stop was last lifted, and returns that time, or 0.
func (d *Detector) applyLift(account string) int64 {
	u, err := d.node.Registry().User(watchlist.UserID(account))
	if err != nil {
		if !errors.Is(err, watchlist.ErrNotFound) { // An API key has no account.
			d.log.Warn("whether the stop of an account was lifted could not be read", "account", account, "error", err)
		}
		return 0
	}
	d.tracker.lift(account, u.StopLiftedAt)
	return u.StopLiftedAt
}

// isCanary reports whether the entry is a decoy.
func (d *Detector) isCanary(id watchlist.EntryID) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if time.Since(d.canariesAt) > canaryCacheTTL {
		list, err := registry.Canaries.List(d.node.Registry())
		if err != nil {
			d.log.Warn("the entries that nobody has business with could not be read", "error", err)
			return d.canaries[id]
		}
		d.canaries, d.canariesAt = make(map[watchlist.EntryID]bool, len(list)), time.Now()
		for _, c := range list {
			d.canaries[c.Entry] = true
		}
	}
	return d.canaries[id]
}

// isUndecided reports whether the entry came up for a traveller whose case is still open.
func (d *Detector) isUndecided(id watchlist.EntryID) bool {
	open, err := d.node.Registry().Undecided(id)
	if err != nil {
		d.log.Warn("whether an entry came up for a traveller could not be read", "error", err)
	}
	return open
}

// Run restores the last day's counts from the audit log, and then raises alerts until ctx ends.
func (d *Detector) Run(ctx context.Context) {
	var opening sync.WaitGroup
	opening.Go(func() { d.deliverPending(ctx) })
	defer opening.Wait()
	if err := d.restoreCounts(ctx); err != nil && ctx.Err() == nil {
		d.log.Warn("who looked through the list before the start can't be told from the audit log", "error", err)
	}
	close(d.restored)
	for {
		select {
		case a := <-d.alerts:
			d.raise(ctx, &a)
		case <-ctx.Done():
			return
		}
	}
}

// restoreCounts counts the last day's events of earlier runs. It sends the logged alerts to the cluster again under
// their old ids, because they may never have arrived; the cluster counts each id once.
func (d *Detector) restoreCounts(ctx context.Context) error {
	now, from := d.node.Now(), uint64(1)
	within := func(e *watchlist.AuditEvent) bool { return now.Sub(time.UnixMilli(e.Time)).Abs() <= window }
	known, err := registry.Checkpoints.ListOf(d.node.Registry(), d.node.ID())
	if err != nil {
		return err
	}
	for _, c := range known {
		// Read two days: an alert of the day before may suppress an alert of the last day.
		if c.Until < now.Add(-2*window).UnixMilli() && c.Last < d.lastBeforeStart {
			from = c.Last + 1
		}
	}
	var noticed []alert
	var logged []watchlist.AuditEvent
	for from <= d.lastBeforeStart && ctx.Err() == nil {
		events, err := d.audit.Read(from, min(audit.MaxRead, int(d.lastBeforeStart-from)+1))
		if err != nil || len(events) == 0 {
			return err
		}
		for i := range events {
			alert := events[i].Kind == watchlist.AuditAlert && len(events[i].Changes) > 0
			if alert {
				logged = append(logged, events[i])
			}
			if alert || within(&events[i]) {
				d.cases.dropCurrent(&events[i])
				noticed = append(noticed, d.tracker.record(&events[i])...)
			}
		}
		from = events[len(events)-1].Seq + 1
	}
	d.enqueue(logged...)
	for _, a := range dropLogged(noticed, logged) {
		d.raise(ctx, &a)
	}
	return nil
}

// raise records an alert on this node at once, and queues it for the cluster.
func (d *Detector) raise(ctx context.Context, a *alert) {
	d.count.WithLabelValues(a.Kind).Inc()
	d.log.Error(strings.ToUpper(alertTitle(a.Kind)), "event", "sweep", "kind", a.Kind, "account", a.Account, "count", a.Count)
	ev := watchlist.AuditEvent{
		Kind: watchlist.AuditAlert, Operation: "watch", Principal: string(d.cluster.ID()), Role: watchlist.RoleNode, Outcome: "ok",
		Subject: a.Account, Changes: []string{a.Kind, uuid.NewString()}, Reason: a.String(),
	}
	if a.Entry != "" {
		ev.Entries = []watchlist.EntryID{a.Entry}
	}
	if _, err := d.auditor.Append(ctx, ev); err != nil {
		d.log.Warn("an alert could not be written to the audit log", "error", err)
	}
	ev.Time = a.At
	d.enqueue(ev)
}

// enqueue queues alerts for the cluster without waiting. At a post that is cut off delivery can take weeks, and must
// not hold up the next alert.
func (d *Detector) enqueue(events ...watchlist.AuditEvent) {
	d.mu.Lock()
	d.pending = append(d.pending, events...)
	d.mu.Unlock()
	wait.Wake(d.wake)
}

// deliverPending brings the queued alerts to the cluster in order, until ctx ends.
func (d *Detector) deliverPending(ctx context.Context) {
	for {
		if !wait.Until(ctx, d.wake) {
			return
		}
		for ctx.Err() == nil {
			d.mu.Lock()
			if len(d.pending) == 0 {
				d.mu.Unlock()
				break
			}
			ev := d.pending[0]
			d.pending = d.pending[1:]
			d.mu.Unlock()
			d.openIncident(ctx, &ev)
		}
	}
}

// openIncident has the cluster open an incident for an alert, or add the alert to the incident with the same key. An
// alert that the cluster already has counts once, even if its incident was closed since.
func (d *Detector) openIncident(ctx context.Context, ev *watchlist.AuditEvent) {
	step := watchlist.CaseStep{
		ID: uuid.NewString(), Act: watchlist.CaseNote, Text: ev.Reason + ". " + alertAdvice(ev.Changes[0]),
	}
	if len(ev.Changes) > 1 { // Earlier releases did not record the id.
		step.ID = ev.Changes[1]
	}
	c := watchlist.Case{
		Kind: watchlist.CaseIncident, Title: alertTitle(ev.Changes[0]), Watch: alertKey(ev.Changes[0], ev.Subject), KnownAt: ev.Time,
		Steps: []watchlist.CaseStep{step},
	}
	for ctx.Err() == nil {
		r, err := d.cluster.Propose(ctx, command.New(string(d.cluster.ID()), command.CaseOpen{Case: c}))
		if err == nil && r.Code != command.OK {
			d.log.Error("the cluster refused to open an incident", "event", "sweep", "code", string(r.Code))
		}
		if err == nil {
			return
		}
		wait.Until(ctx, time.After(time.Second))
	}
}
