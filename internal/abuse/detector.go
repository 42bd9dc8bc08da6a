package abuse

import (
	"context"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"
	"github.com/prometheus/client_golang/prometheus"

	"vigie/api"
	"vigie/cluster"
	"vigie/cluster/audit"
	"vigie/internal/config"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// canaryCacheTTL is how long the list of canaries is cached.
const canaryCacheTTL = 5 * time.Second

// Detector watches the audit events of a node for abuse. For each alert it writes an audit event and a log line,
// counts a metric, and has the cluster open an incident, however long that takes. It is safe for concurrent use.
type Detector struct {
	// auditor stores events and audit reads them back. lastBeforeStart is the last event of earlier runs.
	auditor         api.Auditor
	audit           *audit.Log
	lastBeforeStart uint64

	node    *cluster.Node
	cluster proposer
	log     *slog.Logger
	tracker *tracker
	alerts  chan alert
	count   *prometheus.CounterVec
	wake    chan struct{} // wake is signalled when pending grows.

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
func NewDetector(n *cluster.Node, next api.Auditor, c config.Watch, log *slog.Logger, reg prometheus.Registerer) *Detector {
	s := &Detector{
		auditor: next, audit: n.Audit(), lastBeforeStart: n.Audit().Count(), node: n, cluster: n, log: log, alerts: make(chan alert, 100),
		wake: make(chan struct{}, 1),
		count: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "vigie_watch_alerts_total",
			Help: "Accounts noticed looking through the list, or whose password somebody guesses at, by what was noticed.",
		}, []string{"code"}),
	}
	for _, kind := range []string{kindEntries, kindSearches, kindRepeats, kindCanary, kindGuesses} {
		s.count.WithLabelValues(kind)
	}
	reg.MustRegister(s.count)
	s.tracker = newTracker(limits{Entries: c.Entries, Searches: c.Searches, Again: c.Again, Guesses: c.Guesses, Stop: c.StopAt},
		s.isCanary, s.isUndecided)
	return s
}

// Append implements api.Auditor.
func (s *Detector) Append(ctx context.Context, ev watchlist.AuditEvent) (uint64, error) {
	seq, err := s.auditor.Append(ctx, ev)
	if err != nil {
		return seq, err
	}
	ev.Time = s.node.Now().UnixMilli()
	for _, a := range s.tracker.record(&ev) {
		select {
		case s.alerts <- a:
		default: // The channel is full.
			s.log.Error("an alert is lost, since too many come at once", "event", "sweep", "kind", a.Kind, "account", a.Account)
		}
	}
	return seq, nil
}

// Spent implements api.Options.Spent. A lifted stop is recorded in the replicated account and is looked up whenever
// the counts say stop, so it holds on every node and also for counts that a restart has restored.
func (s *Detector) Spent(account string) bool {
	now := s.node.Now().UnixMilli()
	if !s.tracker.spent(account, now) {
		return false
	}
	u, err := s.node.Registry().User(watchlist.UserID(account))
	if err != nil {
		s.log.Warn("whether the stop of an account was lifted could not be read", "account", account, "error", err)
		return true
	}
	s.tracker.lift(account, u.StopLiftedAt)
	return s.tracker.spent(account, now)
}

// FacesSpent implements api.Options.FacesSpent.
func (s *Detector) FacesSpent(account string) bool {
	return s.Spent(account) && s.tracker.facesSpent(account, s.node.Now().UnixMilli())
}

// isCanary reports whether the entry is a decoy.
func (s *Detector) isCanary(id watchlist.EntryID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(s.canariesAt) > canaryCacheTTL {
		list, err := s.node.Registry().Canaries()
		if err != nil {
			s.log.Warn("the entries that nobody has business with could not be read", "error", err)
			return s.canaries[id]
		}
		s.canaries, s.canariesAt = make(map[watchlist.EntryID]bool, len(list)), time.Now()
		for _, c := range list {
			s.canaries[c.Entry] = true
		}
	}
	return s.canaries[id]
}

// isUndecided reports whether the entry came up for a traveller whose case is still open.
func (s *Detector) isUndecided(id watchlist.EntryID) bool {
	open, err := s.node.Registry().Undecided(id)
	if err != nil {
		s.log.Warn("whether an entry came up for a traveller could not be read", "error", err)
	}
	return open
}

// Run restores the last day's counts from the audit log, and then raises alerts until ctx ends.
func (s *Detector) Run(ctx context.Context) {
	var opening sync.WaitGroup
	opening.Go(func() { s.deliverPending(ctx) })
	defer opening.Wait()
	if err := s.restoreCounts(ctx); err != nil && ctx.Err() == nil {
		s.log.Warn("who looked through the list before the start can't be told from the audit log", "error", err)
	}
	for {
		select {
		case a := <-s.alerts:
			s.raise(ctx, &a)
		case <-ctx.Done():
			return
		}
	}
}

// restoreCounts counts the last day's events of earlier runs. It sends the logged alerts to the cluster again under
// their old ids, because they may never have arrived; the cluster counts each id once.
func (s *Detector) restoreCounts(ctx context.Context) error {
	now, from := s.node.Now(), uint64(1)
	within := func(e *watchlist.AuditEvent) bool { return now.Sub(time.UnixMilli(e.Time)).Abs() <= window }
	known, err := s.node.Registry().Checkpoints(s.node.ID())
	if err != nil {
		return err
	}
	for _, c := range known {
		// Read two days: an alert of the day before may suppress an alert of the last day.
		if c.Until < now.Add(-2*window).UnixMilli() && c.Last < s.lastBeforeStart {
			from = c.Last + 1
		}
	}
	var noticed []alert
	var logged []watchlist.AuditEvent
	for from <= s.lastBeforeStart && ctx.Err() == nil {
		events, err := s.audit.Read(from, min(audit.MaxRead, int(s.lastBeforeStart-from)+1))
		if err != nil || len(events) == 0 {
			return err
		}
		for i := range events {
			alert := events[i].Kind == watchlist.AuditAlert && len(events[i].Changes) > 0
			if alert {
				logged = append(logged, events[i])
			}
			if alert || within(&events[i]) {
				noticed = append(noticed, s.tracker.record(&events[i])...)
			}
		}
		from = events[len(events)-1].Seq + 1
	}
	s.enqueue(logged...)
	for _, a := range dropLogged(noticed, logged) {
		s.raise(ctx, &a)
	}
	return nil
}

// raise records an alert on this node at once, and queues it for the cluster.
func (s *Detector) raise(ctx context.Context, a *alert) {
	s.count.WithLabelValues(a.Kind).Inc()
	s.log.Error(strings.ToUpper(alertTitle(a.Kind)), "event", "sweep", "kind", a.Kind, "account", a.Account, "count", a.Count)
	ev := watchlist.AuditEvent{
		Kind: watchlist.AuditAlert, Operation: "watch", Principal: string(s.cluster.ID()), Role: watchlist.RoleNode, Outcome: "ok",
		Subject: a.Account, Changes: []string{a.Kind, uuid.NewString()}, Reason: a.String(),
	}
	if a.Entry != "" {
		ev.Entries = []watchlist.EntryID{a.Entry}
	}
	if _, err := s.auditor.Append(ctx, ev); err != nil {
		s.log.Warn("an alert could not be written to the audit log", "error", err)
	}
	ev.Time = a.At
	s.enqueue(ev)
}

// enqueue queues alerts for the cluster without waiting. At a post that is cut off delivery can take weeks, and must
// not hold up the next alert.
func (s *Detector) enqueue(events ...watchlist.AuditEvent) {
	s.mu.Lock()
	s.pending = append(s.pending, events...)
	s.mu.Unlock()
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// deliverPending brings the queued alerts to the cluster in order, until ctx ends.
func (s *Detector) deliverPending(ctx context.Context) {
	for {
		select {
		case <-s.wake:
		case <-ctx.Done():
			return
		}
		for ctx.Err() == nil {
			s.mu.Lock()
			if len(s.pending) == 0 {
				s.mu.Unlock()
				break
			}
			ev := s.pending[0]
			s.pending = s.pending[1:]
			s.mu.Unlock()
			s.openIncident(ctx, &ev)
		}
	}
}

// openIncident has the cluster open an incident for an alert, or add the alert to the incident with the same key. An
// alert that the cluster already has counts once, even if its incident was closed since.
func (s *Detector) openIncident(ctx context.Context, ev *watchlist.AuditEvent) {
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
		r, err := s.cluster.Propose(ctx, command.New(string(s.cluster.ID()), command.CaseOpen{Case: c}))
		if err == nil && r.Code != command.OK {
			s.log.Error("the cluster refused to open an incident", "event", "sweep", "code", string(r.Code))
		}
		if err == nil {
			return
		}
		select {
		case <-time.After(time.Second):
		case <-ctx.Done():
		}
	}
}
