package api

import (
	"cmp"
	"context"
	"slices"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
)

const (
	// shiftHours is how far back a shift reaches unless the request says otherwise.
	shiftHours = 12
	// shiftPage is how many audit events are read at once to count a shift.
	shiftPage = 2000
)

// ListMyReferrals tells an account what became of its own leads, and can wait for that to change.
func (s *service) ListMyReferrals(ctx context.Context, req gen.ListMyReferralsRequestObject) (gen.ListMyReferralsResponseObject, error) {
	c, p := callOf(ctx), req.Params
	waiting, cancel := s.untilStopping(ctx)
	defer cancel()
	found, current, err := s.deps.Referrals.Referrals(waiting, watchlist.ReferralQuery{
		By: c.caller.ID, Within: time.Duration(cmp.Or(p.Hours, shiftHours)) * time.Hour,
		Seen: p.Seen, Wait: time.Duration(p.Wait) * time.Second,
	})
	if err != nil {
		return nil, err
	}
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	out := gen.ListMyReferrals200JSONResponse{
		Items:   mapAll(found, func(r watchlist.Referral) gen.Referral { return s.referralOut(v, r) }),
		Version: watchlist.ReferralsVersion(found), Current: current,
	}
	if p.Wait > 0 && out.Version == p.Seen {
		c.event.Kind = "" // Nothing new was disclosed, and the next request waits again.
	}
	return out, nil
}

// untilStopping returns a context that also ends when the server begins to stop, so that a waiting request does not
// hold up the stop.
func (s *Server) untilStopping(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		defer cancel()
		for ctx.Err() == nil && !s.stopping.Load() {
			select {
			case <-ctx.Done():
			case <-time.After(pollInterval):
			}
		}
	}()
	return ctx, cancel
}

func (s *service) referralOut(v visibility, r watchlist.Referral) gen.Referral {
	out := gen.Referral{
		Id: string(r.ID), EntryId: string(r.Entry), Status: gen.Verdict(r.Status), Awaits: r.Awaits, Measure: gen.Measure(r.Measure),
		SearchedAt: timeAt(r.SearchedAt), ChangedAt: timeAt(r.ChangedAt),
	}
	if r.Document = r.Document || s.isReport(r.Entry); r.Document {
		out.Document = s.describeDocument(r.Entry)
	} else if e, err := s.findEntry(r.Entry); err == nil && !e.Ended(s.opt.Now().UnixMilli()) {
		out.EntryName = visibleName(v, e)
	}
	out.Advice = nextStepOut(r)
	return out
}

// nextStepOut returns the advice on what to do next about a referral.
func nextStepOut(r watchlist.Referral) gen.Advice {
	if r.Document {
		return adviceOut(watchlist.DocumentNextStep(r.Status, r.Awaits))
	}
	return adviceOut(watchlist.NextStep(r.Status, r.Awaits, r.Single))
}

// GetMyShift counts an account's searches in this node's audit log, from the newest event backwards.
func (s *service) GetMyShift(ctx context.Context, req gen.GetMyShiftRequestObject) (gen.GetMyShiftResponseObject, error) {
	account := callOf(ctx).caller.ID
	since := s.opt.Now().Add(-time.Duration(cmp.Or(req.Params.Hours, shiftHours)) * time.Hour).UnixMilli()
	out := gen.GetMyShift200JSONResponse{Since: timeAt(since)}
	for last := s.deps.AuditReader.Count(); last > 0 && ctx.Err() == nil; {
		first := last - min(last, shiftPage) + 1
		events, err := s.deps.AuditReader.Read(first, int(last-first+1))
		if err != nil {
			return nil, err
		}
		for _, e := range slices.Backward(events) {
			if e.Time < since {
				return out, nil
			}
			// A page begins later than asked if old events were dropped, and then reaches into the page after it.
			if e.Seq > last || e.Principal != account || e.Kind != watchlist.AuditSearch || e.Outcome != "ok" || e.LeadOutcome == "" {
				continue
			}
			if out.Searches++; e.LeadOutcome == watchlist.OutcomeRefer {
				out.Alerts++
			}
		}
		if len(events) == 0 || events[0].Seq > first {
			break
		}
		last = first - 1
	}
	return out, ctx.Err()
}
