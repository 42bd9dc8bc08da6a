package request

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"vigie/node/audit"
	"vigie/watchlist"
)

// Recorder appends the audit events of requests.
type Recorder struct {
	*Env
	Auditor audit.Appender
	pending backlog
}

// auditTimeout bounds the append of one event; a slower disk counts as absent.
const auditTimeout = 10 * time.Second

// Record appends the call's audit event, once. A client that has gone away does not stop it. The error is the problem
// audit_unavailable.
func (rec *Recorder) Record(ctx context.Context, c *Call, outcome string) error {
	if c.Recorded || c.Event.Kind == "" {
		return nil
	}
	e := c.Event
	e.Outcome = outcome
	e.Entries = slices.Clip(e.Entries)
	for _, id := range e.Named { // It has no id twice.
		if !slices.Contains(c.Event.Entries, id) {
			e.Entries = append(e.Entries, id)
		}
	}
	if e.Principal == "" {
		e.Principal, e.Role, e.Post = c.Caller.ID, c.Caller.Role, c.Caller.Post
	}
	e.Authority = c.Caller.Authority
	// A key never signs in, so each of its calls tells where it is.
	if e.Kind == watchlist.AuditLogin || outcome != "ok" || c.Caller.Machine {
		e.Address = c.address
	}
	e.Principal = cmp.Or(e.Principal, "unknown")
	e.Post = cmp.Or(e.Post, rec.Post)
	actx, cancel := context.WithTimeout(context.WithoutCancel(ctx), auditTimeout)
	defer cancel()
	if _, err := rec.Auditor.Append(actx, e); err != nil {
		if c.handled && changesState(c.Operation) {
			rec.pending.add(e)
			c.Recorded = true
		}
		return rec.failAudit(err)
	}
	c.Recorded = true
	return nil
}

// NoteRefusal notes that the request has not done to one of the event's entries or reports what it asked for.
func (c *Call) NoteRefusal(id watchlist.EntryID, code string) {
	c.refused, c.refusal = append(c.refused, id), cmp.Or(c.refusal, code)
}

// recordSuccess is Record for a call that has succeeded. What it has refused gets an event of its own, so that it never counts as done.
func (rec *Recorder) recordSuccess(ctx context.Context, c *Call) error {
	if len(c.refused) == 0 {
		return rec.Record(ctx, c, "ok")
	}
	refusal := c.Fork(c.Event)
	refusal.handled = c.handled
	keep := func(e *watchlist.AuditEvent, isRefused bool) {
		isOther := func(id watchlist.EntryID) bool { return slices.Contains(c.refused, id) != isRefused }
		e.Entries = slices.DeleteFunc(slices.Clone(e.Entries), isOther)
		e.Reports = slices.DeleteFunc(slices.Clone(e.Reports), func(id watchlist.ReportID) bool { return isOther(watchlist.EntryID(id)) })
	}
	keep(&refusal.Event, true)
	keep(&c.Event, false)
	c.Recorded = len(c.Event.Entries)+len(c.Event.Reports) == 0
	return errors.Join(rec.Record(ctx, c, "ok"), rec.Record(ctx, refusal, c.refusal))
}

func (rec *Recorder) failAudit(err error) error {
	rec.Metrics.auditFailures.Inc()
	return &Error{Code: "audit_unavailable", Cause: fmt.Errorf("append the audit event: %w", err)}
}

// changesState reports whether an operation may already have changed something when its audit event can't be written.
func changesState(op *Operation) bool {
	switch op.Audit {
	case watchlist.AuditWrite, watchlist.AuditPolicy, watchlist.AuditCluster, watchlist.AuditLogin, watchlist.AuditLogout:
		return true
	}
	return false
}

// backlog holds, in memory, the events of changes that were made while the audit log could not be written. Nothing more is changed
// until they are written, so a broken log hides at most the changes that were under way when it broke.
type backlog struct {
	mu     sync.Mutex
	events []watchlist.AuditEvent // guarded by mu
}

func (d *backlog) add(e watchlist.AuditEvent) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.events = append(d.events, e)
}

// flushBacklog writes the pending events before another change is made. It fails with audit_unavailable while it can't.
func (rec *Recorder) flushBacklog(ctx context.Context, op *Operation) error {
	if !changesState(op) {
		return nil
	}
	rec.pending.mu.Lock()
	defer rec.pending.mu.Unlock()
	actx, cancel := context.WithTimeout(context.WithoutCancel(ctx), auditTimeout)
	defer cancel()
	for len(rec.pending.events) > 0 {
		if _, err := rec.Auditor.Append(actx, rec.pending.events[0]); err != nil {
			return rec.failAudit(err)
		}
		rec.pending.events = rec.pending.events[1:]
	}
	return nil
}

// RecordDenial replaces the audit event by that of a refused request.
func (c *Call) RecordDenial() {
	c.Event = watchlist.AuditEvent{Kind: watchlist.AuditDenied, Operation: c.Operation.ID}
}
