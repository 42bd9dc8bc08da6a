package stop

import (
	"cmp"
	"context"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// shiftHours is how far back a shift reaches unless the request says otherwise.
	shiftHours = 12
	// ShiftPage is how many audit events are read at once to count a shift.
	ShiftPage = 2000
)

// ListMyReferrals lists what became of the caller's own leads, and can wait for a change.
func (h *Handler) ListMyReferrals(ctx context.Context, req gen.ListMyReferralsRequestObject) (gen.ListMyReferralsResponseObject, error) {
	c, p := request.CallOf(ctx), req.Params
	v := h.Access.VisibilityOf(c)
	waiting, cancel := h.untilStopping(ctx)
	defer cancel()
	found, current, err := h.Node.Referrals.List(waiting, watchlist.ReferralQuery{
		By: c.Caller.ID, Post: h.ColleaguesPost(c), Within: time.Duration(cmp.Or(p.Hours, shiftHours)) * time.Hour,
		IsPerson: !c.Caller.Machine, Seen: p.Seen, Wait: time.Duration(p.Wait) * time.Second, Filter: h.Access.FilterRecords(v),
	})
	if err != nil {
		return nil, err
	}
	if err := c.RecheckCaller(ctx); err != nil {
		return nil, err
	}
	v = h.Access.VisibilityOf(c) // The rules may have changed during the wait.
	out := gen.ListMyReferrals200JSONResponse{
		Items: make([]client.Referral, len(found)), Version: watchlist.ReferralsVersion(found), Current: current,
	}
	for i, r := range found {
		if out.Items[i], err = h.referralOut(ctx, v, r); err != nil {
			return nil, err
		}
	}
	if p.Wait > 0 && out.Version == p.Seen {
		c.Event.Kind = "" // Nothing new was disclosed, and the next request waits again.
	}
	return out, nil
}

// untilStopping returns a context that also ends when the server begins to stop, so that a waiting request does not
// hold up the stop.
func (h *Handler) untilStopping(ctx context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	go func() {
		defer cancel()
		for ctx.Err() == nil && !h.Stopping.Load() {
			wait.Until(ctx, time.After(pollInterval))
		}
	}()
	return ctx, cancel
}

// referralOut converts a referral, after checking it against this node's list.
func (h *Handler) referralOut(ctx context.Context, v access.Visibility, r watchlist.Referral) (out client.Referral, err error) {
	c := request.CallOf(ctx)
	r.Document = r.Document || h.Node.Records.IsReport(r.Entry)
	lead, stop := h.refreshReferral(ctx, &r)
	next := h.Records.InstructFirstLine(c, &r, lead.Record, lead.Alert)
	out = client.Referral{
		Id: string(r.ID), EntryId: string(r.Entry), Status: client.Verdict(r.Status), Awaits: r.Awaits, Measure: client.Measure(r.Measure),
		SearchedAt: wire.TimeAt(r.SearchedAt), ChangedAt: wire.TimeAt(r.ChangedAt), Colleague: r.Details.Colleague,
		Instruction: wire.InstructionOut(next), Advice: wire.AdviceOut(next.JoinWords()), Conflict: client.RecordConflict(r.State.Conflict),
		Unsettled: r.State.Namesake,
	}
	if stop != nil {
		out.Stop, out.View = h.Records.DescribeStop(c, v, stop), h.Records.ViewOnScreen(c, v, stop)
	}
	alert, compared := access.ConcealAlert(c, &r, access.HideDiscreet(c, lead.Alert))
	if next.State != lifecycle.Dismissed {
		out.EntryNow = h.Records.DescribeAlert(c, v, alert, next, compared, r.Details.Revision)
	}
	if next.State == lifecycle.Hit && !r.Document {
		out.EntryNow.Action = client.Action(next.Action)
	}
	if r.Document {
		out.Document = h.Records.DescribeDocument(r.Entry)
	} else if out.EntryNow != nil || alert.Ended == "" {
		out.EntryName = access.NameAlert(v, alert, compared)
	}
	if r.Details.Confirmable && out.EntryNow != nil {
		revision := cmp.Or(uint64(out.EntryNow.Revision), r.Details.Revision)
		if lead.Record != nil && lead.Alert.Entry == nil {
			revision = lifecycle.FindShownRevision(lead.Record, lead.Alert)
		}
		out.Receipt, err = h.Receipts.Reissue(c, &r, revision, out.View)
	}
	return out, err
}

// refreshReferral brings a referral up to date with its stop. A record that has just been deleted has no stop.
func (h *Handler) refreshReferral(ctx context.Context, r *watchlist.Referral) (*lifecycle.Lead, lifecycle.Stop) {
	a, err := h.Node.Records.Adjudication(r.ID)
	if err != nil {
		met := watchlist.Encounter{Entry: r.Entry, Node: r.Details.Node, Revision: max(r.Details.Revision, 1)}
		return &lifecycle.Lead{Alert: h.Node.Records.FindAlert(&watchlist.Adjudication{Encounter: met, Ended: r.Details.Ended})}, nil
	}
	h.Node.Releases.SearchIfDue(ctx, &a)
	stop := h.Node.Records.ReadStop(&a)
	if fresh, ok := lifecycle.MakeReferral(&a); ok {
		fresh.Details.Colleague = r.Details.Colleague
		fresh.Details.Confirmable = lifecycle.AwaitsAccount(&a, request.CallOf(ctx).Caller.ID)
		*r = fresh
	}
	return stop[0], stop
}

// GetMyShift counts an account's searches in this node's audit log, from the newest event backwards.
func (h *Handler) GetMyShift(ctx context.Context, req gen.GetMyShiftRequestObject) (gen.GetMyShiftResponseObject, error) {
	account := request.CallOf(ctx).Caller.ID
	since := h.Now().Add(-time.Duration(cmp.Or(req.Params.Hours, shiftHours)) * time.Hour).UnixMilli()
	out := gen.GetMyShift200JSONResponse{Since: wire.TimeAt(since)}
	skipped := map[watchlist.QueryID]bool{} // A console may report one skip several times.
	for last := h.Node.Audit.Count(); last > 0 && ctx.Err() == nil; {
		first := last - min(last, ShiftPage) + 1
		events, err := h.Node.Audit.Read(first, int(last-first+1))
		if err != nil {
			return nil, err
		}
		for _, e := range slices.Backward(events) {
			if e.Time < since {
				return out, nil
			}
			// A page begins later than asked if old events were dropped, and then reaches into the page after it.
			if e.Seq > last || e.Principal != account || e.Outcome != "ok" {
				continue
			}
			if e.Operation == "skipLead" {
				skipped[e.Query] = true
				out.Skipped = len(skipped)
			}
			if e.Kind != watchlist.AuditSearch || e.LeadOutcome == "" {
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
