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

// canariesFor is how long the list of canaries is taken as it was read.
const canariesFor = 5 * time.Second

// Detector notices accounts that look through the list, by what this node's audit log
// records: it writes an audit event of its own, counts, logs, and has the cluster open an
// incident, however long that takes.
type Detector struct {
	// auditor takes the events, audit reads them back; before is the last event of earlier runs.
	auditor api.Auditor
	audit   *audit.Log
	before  uint64

	node    *cluster.Node
	cluster incidentTaker
	log     *slog.Logger
	watch   *Watch
	alerts  chan Alert
	count   *prometheus.CounterVec
	due     chan struct{} // something was put into unopened

	mu       sync.Mutex
	canaries map[watchlist.EntryID]bool // guarded by mu, as read was
	read     time.Time
	// unopened are alerts that the cluster has not taken yet; guarded by mu.
	unopened []watchlist.AuditEvent
}

// incidentTaker is the part of the node that brings alerts to the cluster.
type incidentTaker interface {
	ID() watchlist.NodeID
	Propose(ctx context.Context, e command.Envelope) (command.Result, error)
}

// NewDetector returns a detector that passes events on to next, and registers its metric with reg.
func NewDetector(n *cluster.Node, next api.Auditor, c config.Watch, log *slog.Logger, reg prometheus.Registerer) *Detector {
	s := &Detector{
		auditor: next, audit: n.Audit(), before: n.Audit().Count(), node: n, cluster: n, log: log, alerts: make(chan Alert, 100), due: make(chan struct{}, 1),
		count: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "vigie_watch_alerts_total", Help: "Accounts noticed looking through the list, or whose password somebody guesses at, by what was noticed."}, []string{"code"}),
	}
	for _, kind := range []string{Entries, Searches, Again, Canary, Guesses} {
		s.count.WithLabelValues(kind)
	}
	reg.MustRegister(s.count)
	s.watch = New(Limits{Entries: c.Entries, Searches: c.Searches, Again: c.Again, Guesses: c.Guesses, Stop: c.StopAt}, s.canary, s.undecided)
	return s
}

// Append implements api.Auditor.
func (s *Detector) Append(ctx context.Context, ev watchlist.AuditEvent) (uint64, error) {
	seq, err := s.auditor.Append(ctx, ev)
	if err != nil {
		return seq, err
	}
	ev.Time = s.node.Now().UnixMilli()
	for _, a := range s.watch.Note(&ev) {
		select {
		case s.alerts <- a:
		default: // a hundred wait already
			s.log.Error("an alert is lost, since too many come at once", "event", "sweep", "kind", a.Kind, "account", a.Account)
		}
	}
	return seq, nil
}

// Spent is api.Options.Spent. A lift is in the replicated account, and is looked for whenever
// the counts say stop: so it holds at every node, and for counts that a restart has brought back.
func (s *Detector) Spent(account string) bool {
	now := s.node.Now().UnixMilli()
	if !s.watch.Spent(account, now) {
		return false
	}
	u, err := s.node.Registry().User(watchlist.UserID(account))
	if err != nil {
		s.log.Warn("whether the stop of an account was lifted could not be read", "account", account, "error", err)
		return true
	}
	s.watch.Lift(account, u.StopLiftedAt)
	return s.watch.Spent(account, now)
}

// FacesSpent is api.Options.FacesSpent.
func (s *Detector) FacesSpent(account string) bool {
	return s.Spent(account) && s.watch.FacesSpent(account, s.node.Now().UnixMilli())
}

// canary tells whether nobody has business with an entry.
func (s *Detector) canary(id watchlist.EntryID) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if time.Since(s.read) > canariesFor {
		list, err := s.node.Registry().Canaries()
		if err != nil {
			s.log.Warn("the entries that nobody has business with could not be read", "error", err)
			return s.canaries[id]
		}
		s.canaries, s.read = make(map[watchlist.EntryID]bool, len(list)), time.Now()
		for _, c := range list {
			s.canaries[c.Entry] = true
		}
	}
	return s.canaries[id]
}

// undecided tells whether an entry came up for somebody on whom people have to decide.
func (s *Detector) undecided(id watchlist.EntryID) bool {
	open, err := s.node.Registry().Undecided(id)
	if err != nil {
		s.log.Warn("whether an entry came up for a traveller could not be read", "error", err)
	}
	return open
}

// Run works until ctx ends: it counts what the log holds of the last day, and tells of what
// is noticed.
func (s *Detector) Run(ctx context.Context) {
	var opening sync.WaitGroup
	opening.Go(func() { s.openAll(ctx) })
	defer opening.Wait()
	if err := s.recall(ctx); err != nil && ctx.Err() == nil {
		s.log.Warn("who looked through the list before the start can't be told from the audit log", "error", err)
	}
	for {
		select {
		case a := <-s.alerts:
			s.tell(ctx, &a)
		case <-ctx.Done():
			return
		}
	}
}

// recall counts the events of the last day that earlier runs wrote. Alerts that the log has
// already are sent to the cluster again, each with the id that it had: it may never have
// arrived, and counts once.
func (s *Detector) recall(ctx context.Context) error {
	now, from := s.node.Now(), uint64(1)
	within := func(e *watchlist.AuditEvent) bool { return now.Sub(time.UnixMilli(e.Time)).Abs() <= Window }
	known, err := s.node.Registry().Checkpoints(s.node.ID())
	if err != nil {
		return err
	}
	for _, c := range known {
		// An alert of the day before may be what keeps one of the last day from being told.
		if c.Until < now.Add(-2*Window).UnixMilli() && c.Last < s.before {
			from = c.Last + 1
		}
	}
	var noticed []Alert
	var told []watchlist.AuditEvent
	for from <= s.before && ctx.Err() == nil {
		events, err := s.audit.Read(from, min(audit.MaxRead, int(s.before-from)+1))
		if err != nil || len(events) == 0 {
			return err
		}
		for i := range events {
			alert := events[i].Kind == watchlist.AuditAlert && len(events[i].Changes) > 0
			if alert {
				told = append(told, events[i])
			}
			if alert || within(&events[i]) {
				noticed = append(noticed, s.watch.Note(&events[i])...)
			}
		}
		from = events[len(events)-1].Seq + 1
	}
	s.later(told...)
	for _, a := range Untold(noticed, told) {
		s.tell(ctx, &a)
	}
	return nil
}

// tell makes an alert known: here at once, to the cluster as soon as that takes it.
func (s *Detector) tell(ctx context.Context, a *Alert) {
	s.count.WithLabelValues(a.Kind).Inc()
	s.log.Error(strings.ToUpper(Title(a.Kind)), "event", "sweep", "kind", a.Kind, "account", a.Account, "count", a.Count)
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
	s.later(ev)
}

// later has the cluster told of alerts without waiting for it: at a post that is cut off that
// takes weeks, and the next alert must not.
func (s *Detector) later(events ...watchlist.AuditEvent) {
	s.mu.Lock()
	s.unopened = append(s.unopened, events...)
	s.mu.Unlock()
	select {
	case s.due <- struct{}{}:
	default:
	}
}

// openAll brings alerts to the cluster, one after the other, until ctx ends.
func (s *Detector) openAll(ctx context.Context) {
	for {
		select {
		case <-s.due:
		case <-ctx.Done():
			return
		}
		for ctx.Err() == nil {
			s.mu.Lock()
			if len(s.unopened) == 0 {
				s.mu.Unlock()
				break
			}
			ev := s.unopened[0]
			s.unopened = s.unopened[1:]
			s.mu.Unlock()
			s.open(ctx, &ev)
		}
	}
}

// open has the cluster open an incident for an alert, or add it to the one on the same
// matter. What it has already counts once, also after that incident was closed.
func (s *Detector) open(ctx context.Context, ev *watchlist.AuditEvent) {
	step := watchlist.CaseStep{
		ID: uuid.NewString(), Act: watchlist.CaseNote, Text: ev.Reason + ". " + Advice(ev.Changes[0]),
	}
	if len(ev.Changes) > 1 { // earlier releases did not note it
		step.ID = ev.Changes[1]
	}
	c := watchlist.Case{Kind: watchlist.CaseIncident, Title: Title(ev.Changes[0]), Watch: Matter(ev.Changes[0], ev.Subject), KnownAt: ev.Time, Steps: []watchlist.CaseStep{step}}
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
