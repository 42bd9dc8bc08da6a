package api

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/labstack/echo/v4"

	"vigie/api/gen"
	"vigie/watchlist"
)

// auditTimeout bounds the append of one event; a slower disk counts as absent.
const auditTimeout = 10 * time.Second

// auditAnswer is the innermost middleware. It runs the handler and appends the audit event before the answer is written.
func (s *Server) auditAnswer(next gen.StrictHandlerFunc, _ string) gen.StrictHandlerFunc {
	return func(ctx echo.Context, in any) (any, error) {
		c := callOf(ctx.Request().Context())
		if err := checkRequestTexts(c.op.id, in); err != nil {
			return nil, err
		}
		if err := s.flushBacklog(ctx.Request().Context(), c.op); err != nil {
			return nil, err
		}
		c.handled = true
		response, err := next(ctx, in)
		if err != nil {
			return nil, err
		}
		if err := s.record(ctx.Request().Context(), c, "ok"); err != nil {
			return nil, err
		}
		padLatency(ctx.Request().Context(), c)
		for k, v := range c.headers {
			ctx.Response().Header().Set(k, v)
		}
		return response, nil
	}
}

// record appends the call's audit event, once. A client that has gone away does not stop it. The error is the problem
// audit_unavailable.
func (s *Server) record(ctx context.Context, c *call, outcome string) error {
	if c.recorded || c.event.Kind == "" {
		return nil
	}
	e := c.event
	e.Outcome = outcome
	for _, id := range e.Named {
		if !slices.Contains(e.Entries, id) {
			e.Entries = append(slices.Clip(e.Entries), id)
		}
	}
	if e.Principal == "" {
		e.Principal, e.Role, e.Post = c.caller.ID, c.caller.Role, c.caller.Post
	}
	e.Authority = c.caller.Authority
	e.Principal = cmp.Or(e.Principal, "unknown")
	e.Post = cmp.Or(e.Post, s.opt.Post)
	actx, cancel := context.WithTimeout(context.WithoutCancel(ctx), auditTimeout)
	defer cancel()
	if _, err := s.deps.Auditor.Append(actx, e); err != nil {
		if c.handled && changesState(c.op) {
			s.pending.add(e)
			c.recorded = true
		}
		return s.failAudit(err)
	}
	c.recorded = true
	return nil
}

func (s *Server) failAudit(err error) error {
	s.metrics.auditFailures.Inc()
	return &apiError{code: "audit_unavailable", cause: fmt.Errorf("append the audit event: %w", err)}
}

// changesState reports whether an operation may already have changed something when its audit event can't be written.
func changesState(op *operation) bool {
	switch op.audit {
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
func (s *Server) flushBacklog(ctx context.Context, op *operation) error {
	if !changesState(op) {
		return nil
	}
	s.pending.mu.Lock()
	defer s.pending.mu.Unlock()
	actx, cancel := context.WithTimeout(context.WithoutCancel(ctx), auditTimeout)
	defer cancel()
	for len(s.pending.events) > 0 {
		if _, err := s.deps.Auditor.Append(actx, s.pending.events[0]); err != nil {
			return s.failAudit(err)
		}
		s.pending.events = s.pending.events[1:]
	}
	return nil
}

// recordDenial replaces the audit event by that of a refused request.
func (c *call) recordDenial() {
	c.event = watchlist.AuditEvent{Kind: watchlist.AuditDenied, Operation: c.op.id}
}

// Auditor makes an event durable before it returns its number.
type Auditor interface {
	Append(ctx context.Context, e watchlist.AuditEvent) (uint64, error)
}
