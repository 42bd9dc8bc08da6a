package hits

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// verdictInput is what both operations that take a verdict have in common.
type verdictInput struct {
	verdict gen.Verdict
	grounds []gen.Ground
	note    string
}

// GiveVerdict records the verdict of a lead's reader on one of its candidates.
func (h *Handler) GiveVerdict(ctx context.Context, req gen.GiveVerdictRequestObject) (gen.GiveVerdictResponseObject, error) {
	in := req.Body
	e, err := h.Receipts.Open(in.Receipt, watchlist.EntryID(in.EntryId))
	if err != nil {
		return nil, err
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, "", in)
	out, err := h.recordVerdict(ctx, e, verdictInput{in.Verdict, in.Grounds, in.Note}, idem)
	return gen.GiveVerdict200JSONResponse(out), err
}

// DecideAdjudication records the verdict of somebody of the second line.
func (h *Handler) DecideAdjudication(
	ctx context.Context, req gen.DecideAdjudicationRequestObject,
) (gen.DecideAdjudicationResponseObject, error) {
	in := req.Body
	a, err := h.Records.FindLatest(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, in)
	out, err := h.recordVerdict(ctx, a.Encounter, verdictInput{in.Verdict, in.Grounds, in.Note}, idem)
	return gen.DecideAdjudication200JSONResponse(out), err
}

// recordVerdict records a verdict, and says what to do by the entry as it is now.
func (h *Handler) recordVerdict(
	ctx context.Context, e watchlist.Encounter, in verdictInput, i request.Idempotency,
) (out gen.VerdictTaken, err error) {
	c := request.CallOf(ctx)
	own, err := h.Cluster.Origin()
	if err != nil {
		return out, err
	}
	id := watchlist.NewAdjudicationID(own.Country, e.Query, e.Entry)
	c.Event.Query, c.Event.Subject = e.Query, "adjudication:"+string(id)
	c.RecordSubject(e.Entry, h.Records.IsReport(e.Entry))
	c.Event.Changes = []string{"verdict=" + string(in.verdict)}
	if c.Caller.Machine {
		return out, request.FailWithAdvice("people_only")
	}
	step := watchlist.VerdictStep{
		Verdict: watchlist.Verdict(in.verdict), Grounds: wire.CastAll[watchlist.Ground](in.grounds), Note: strings.TrimSpace(in.note),
		By: c.Caller.ID, Role: c.Caller.Role, Post: h.PostOf(c), At: h.Now().UnixMilli(),
	}
	if step.ID, err = h.DeriveID(c, i, "verdict"); err != nil {
		return out, err
	}
	f := watchlist.Finding{Encounter: e, Step: &step}
	if v := f.Validate(); len(v) > 0 {
		return out, v
	}
	v, err := h.Access.VisibilityOf(c)
	if err != nil {
		return out, err
	}
	listing := h.checkListing(ctx, &e)
	// A late verdict changes nothing in any release, so no hit is made during an upgrade or by a verdict that is sent on later.
	step.Late = listing.Ended != "" && step.Verdict == watchlist.VerdictConfirmed
	out, recorded, err := h.replicateVerdict(ctx, id, f, i)
	if err != nil {
		return out, err
	}
	listing.Ended = cmp.Or(recorded, listing.Ended)
	listing = listing.ForCaller(c)
	out.EntryNow = h.Records.DescribeListing(c, v, listing, e.Revision)
	if listing.Ended != "" && out.Status != gen.VerdictNotSamePerson {
		c.Event.Changes = append(c.Event.Changes, "entry_ended="+string(listing.Ended))
		out.Status, out.Awaits, out.AttachToken, out.Advice = gen.VerdictInconclusive, false, "", out.EntryNow.Advice
	}
	if out.EntryNow.MayHaveExpired {
		out.Advice = adviseCheck(out.Status, out.Advice)
	}
	return out, nil
}

// adviseCheck adapts the next step to an entry that may have expired. A hit orders nothing, and a dismissal needs no check.
func adviseCheck(status gen.Verdict, next gen.Advice) gen.Advice {
	switch status {
	case gen.VerdictConfirmed:
		return wire.AdviceOut(watchlist.MayHaveExpiredAdvice())
	case gen.VerdictPossible:
		return wire.PrefixMayHaveExpired(next)
	}
	return next
}

// checkListing looks up an encounter's entry. A connected node catches up first, so that it does not judge by a list that lags.
func (h *Handler) checkListing(ctx context.Context, e *watchlist.Encounter) access.Listing {
	if h.Consistency.Stamp().Connected {
		ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
		defer cancel()
		_ = h.CatchUp(ctx) // Without the leader the local list decides, and the answer states its age.
	}
	return h.Records.FindListing(e, "")
}

// replicateVerdict proposes a verdict, and also returns the ending that its record has. A verdict that can't be replicated is
// stored in the audit event, and the outbox retries it from there.
func (h *Handler) replicateVerdict(
	ctx context.Context, id watchlist.AdjudicationID, f watchlist.Finding, i request.Idempotency,
) (out gen.VerdictTaken, ended watchlist.Ending, err error) {
	c, e, step := request.CallOf(ctx), f.Encounter, f.Step
	out.Id = string(id)
	r, err := h.ProposeWithin(ctx, verdictTimeout, i, command.Adjudicate{Findings: []watchlist.Finding{f}})
	switch {
	case err == nil:
		out.Status, out.Awaits, out.Index, out.Replayed = gen.Verdict(r.Status), r.Awaits, int64(r.Index), r.Replayed
		out.Advice = nextStepOut(watchlist.Referral{Document: h.Records.IsReport(e.Entry), Status: r.Status, Awaits: r.Awaits, Single: r.Single})
		if r.Status == watchlist.VerdictPossible {
			out.AttachToken = h.issueAttachToken(c, id, &e)
		}
		return out, watchlist.Ending(r.Reason), nil
	case !request.IsRetryable(err):
		return out, "", explainVerdictRefusal(err)
	}
	step.Kept = true
	c.Event.Findings = []watchlist.Finding{f}
	out.Kept, out.Status = true, gen.Verdict(watchlist.VerdictPossible)
	out.Advice = wire.AdviceOut(watchlist.KeptAdvice(step.Verdict, request.AsError(err).Code == "at_home"))
	if step.Verdict == watchlist.VerdictPossible || step.Verdict == watchlist.VerdictConfirmed {
		out.AttachToken = h.issueAttachToken(c, id, &e)
	}
	return out, "", nil
}

// SkipLead notes that a lead was left without a verdict. The findings go through the outbox, so the officer waits for no link.
func (h *Handler) SkipLead(ctx context.Context, req gen.SkipLeadRequestObject) (gen.SkipLeadResponseObject, error) {
	c := request.CallOf(ctx)
	var findings []watchlist.Finding
	for _, id := range req.Body.EntryIds {
		e, err := h.Receipts.Open(req.Body.Receipt, watchlist.EntryID(id))
		if err != nil {
			return nil, err
		}
		if e.By != c.Caller.ID {
			return nil, request.FailField("invalid", "/receipt", "not_genuine", "the lead of another account: only who searched skips it")
		}
		c.Event.Query = e.Query
		c.RecordSubject(e.Entry, h.Records.IsReport(e.Entry))
		findings = append(findings, watchlist.Finding{Encounter: e})
	}
	c.Event.Findings = findings
	return gen.SkipLead204Response{}, nil
}

func explainVerdictRefusal(err error) error {
	var refused *request.Error
	if errors.As(err, &refused) && (refused.Code == "people_only" || refused.Code == "same_person" || refused.Code == "bad_transition") {
		return request.FailWithAdvice(refused.Code)
	}
	return err
}

// AddFollowUp records what was done after a hit.
func (h *Handler) AddFollowUp(ctx context.Context, req gen.AddFollowUpRequestObject) (gen.AddFollowUpResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Changes = "adjudication:"+req.Adjudication, []string{"measure=" + string(req.Body.Measure)}
	if c.Caller.Machine {
		return nil, request.FailWithAdvice("people_only")
	}
	a, err := h.Records.FindLatest(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	c.Event.Query = a.Encounter.Query
	c.RecordSubject(a.Encounter.Entry, h.Records.IsAboutDocument(&a))
	switch listing := h.checkListing(ctx, &a.Encounter); {
	case req.Body.Measure == gen.MeasureReleased:
	case listing.Ended != "":
		return nil, failEnded(listing.Ended)
	case listing.MayHaveExpired && !req.Body.ValidityChecked:
		return nil, &request.Error{Code: "may_have_expired", Advice: wire.AdviceOut(watchlist.MayHaveExpiredAdvice())}
	case listing.MayHaveExpired:
		c.Event.Changes = append(c.Event.Changes, "validity_checked")
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, req.Body)
	r, err := h.Propose(ctx, idem, command.FollowUpAdd{Adjudication: a.ID, Measure: watchlist.Measure(req.Body.Measure)})
	if err != nil && r.Reason != "" {
		return nil, failEnded(watchlist.Ending(r.Reason))
	}
	if request.HasCode(err, "bad_transition") {
		return nil, request.FailDetail("not_confirmed", "Only a confirmed hit records what followed: decide first.")
	}
	return gen.AddFollowUp200JSONResponse{Id: req.Adjudication, Index: int64(r.Index), Replayed: r.Replayed}, err
}

func failEnded(why watchlist.Ending) error {
	return &request.Error{Code: "entry_ended", Advice: wire.AdviceOut(watchlist.ReleaseAdvice(why))}
}
