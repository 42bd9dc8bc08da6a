package stop

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/texts"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// verdictInput is what both operations that take a verdict have in common.
type verdictInput struct {
	verdict client.Verdict
	grounds []client.Ground
	note    string
	// sameAs is a record of the same traveller, and leads are all those of the search. Both may be empty.
	sameAs watchlist.AdjudicationID
	leads  []watchlist.Encounter
	// isCorrection tells that the verdict stands for a correction of the traveller's identity.
	isCorrection bool
	// setsAside is that of the correction.
	setsAside watchlist.QueryID
	// splits tells that it makes a stop of its own of the search.
	splits bool
	// didNotCome tells that nobody has seen the passenger.
	didNotCome bool
	// isFreeAgain tells that the traveller is the one of an earlier handover.
	isFreeAgain bool
}

// GiveVerdict records the verdict of a lead's reader on one of its candidates.
func (h *Handler) GiveVerdict(ctx context.Context, req gen.GiveVerdictRequestObject) (gen.GiveVerdictResponseObject, error) {
	in := req.Body
	e, err := h.Receipts.Open(in.Receipt, watchlist.EntryID(in.EntryId))
	if err != nil {
		return nil, err
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, "", in)
	verdict := verdictInput{verdict: in.Verdict, grounds: in.Grounds, note: in.Note, didNotCome: in.DidNotCome}
	if verdict.leads, err = h.Receipts.ListLeads(in.Receipt); err != nil {
		return nil, err
	}
	if verdict.sameAs, err = h.findSameTraveller(ctx, in.SameAs, &e); err != nil {
		return nil, err
	}
	out, err := h.recordVerdict(ctx, e, verdict, idem)
	return gen.GiveVerdict200JSONResponse(out), err
}

// DecideAdjudication records the verdict of somebody of the second line.
func (h *Handler) DecideAdjudication(
	ctx context.Context, req gen.DecideAdjudicationRequestObject,
) (gen.DecideAdjudicationResponseObject, error) {
	in := req.Body
	if err := h.Records.RequireAppointed(request.CallOf(ctx)); err != nil {
		return nil, err
	}
	a, err := h.Records.FindLatest(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, in)
	// A finding names the revision that was compared in its encounter. The record keeps that of the lead.
	compared := a.Encounter
	shown := lifecycle.FindShownRevision(&a, h.Node.Records.FindAlert(&a))
	compared.Revision = cmp.Or(uint64(in.Revision), shown)
	verdict := verdictInput{verdict: in.Verdict, grounds: in.Grounds, note: in.Note, splits: in.Split, didNotCome: in.DidNotCome}
	if err := h.checkSplit(request.CallOf(ctx), &a, in); err != nil {
		return nil, err
	}
	if verdict.isFreeAgain, err = h.readFreeAgain(request.CallOf(ctx), a, in); err != nil {
		return nil, err
	}
	if !verdict.isFreeAgain {
		if verdict.sameAs, err = h.findSameTraveller(ctx, in.SameAs, &a.Encounter); err != nil {
			return nil, err
		}
	}
	out, err := h.recordVerdict(ctx, compared, verdict, idem)
	return gen.DecideAdjudication200JSONResponse(out), err
}

// recordVerdict records a verdict, and says what to do by the entry as it is now.
func (h *Handler) recordVerdict(
	ctx context.Context, e watchlist.Encounter, in verdictInput, i request.Idempotency,
) (out client.VerdictTaken, err error) {
	c := request.CallOf(ctx)
	own := h.Node.Cluster.Origin()
	id := watchlist.NewAdjudicationID(own.Country, e.Query, e.Entry)
	c.Event.Query, c.Event.Subject = e.Query, "adjudication:"+string(id)
	c.RecordSubject(e.Entry, h.Node.Records.IsReport(e.Entry))
	c.Event.Changes = append(c.Event.Changes, "verdict="+string(in.verdict))
	// To say that two searches met one traveller is a decision too: the verdicts on one then count for the other.
	isOwnReferral := in.verdict == client.VerdictPossible && e.By == c.Caller.ID && in.sameAs == ""
	if c.Caller.Machine && !isOwnReferral {
		refusal := request.FailWithAdvice("people_only")
		refusal.Detail = "An API key can only refer a lead of its own search: give possible, without same_as, or sign in with an account."
		return out, refusal
	}
	step := watchlist.VerdictStep{
		Verdict: watchlist.Verdict(in.verdict), Grounds: wire.CastAll[watchlist.Ground](in.grounds), Note: strings.TrimSpace(in.note),
		By: c.Caller.ID, Role: c.Caller.Role, Post: h.PostOf(c), At: h.Now().UnixMilli(), Corrected: in.isCorrection, Splits: in.splits,
		DidNotCome: in.didNotCome, SetsAside: in.setsAside, FreeAgain: in.isFreeAgain,
	}
	if in.splits {
		c.Event.Changes = append(c.Event.Changes, "split")
	}
	if in.isFreeAgain {
		c.Event.Changes = append(c.Event.Changes, "free_again")
	}
	if in.didNotCome {
		c.Event.Changes = append(c.Event.Changes, "did_not_come")
	}
	if c.Caller.Machine || h.Records.RequireAppointed(c) != nil {
		step.Role = watchlist.RoleOfficer
	}
	step.ID = h.DeriveID(c, i, "verdict")
	f := watchlist.Finding{Encounter: e, Step: &step, SameAs: in.sameAs}
	if v := f.Validate(); len(v) > 0 {
		return out, v
	}
	v := h.Access.VisibilityOf(c)
	h.catchUp(ctx)
	if err := h.Records.RequireVerdict(c, v, id, &e); err != nil {
		return out, err
	}
	if err := h.checkNamesakeVerdict(id, &f); err != nil {
		return out, err
	}
	if err := checkAbsence(h.Records, id, &f); err != nil {
		return out, err
	}
	findings := append([]watchlist.Finding{f}, h.referOtherLeads(id, &f, in.leads)...)
	out, stop, err := h.replicateVerdict(ctx, id, findings, i)
	if err != nil {
		return out, err
	}
	h.instructAfterVerdict(c, v, &out, stop)
	record := stop[0].Record
	isWaiting := out.Status == client.VerdictPossible && record.Status == watchlist.VerdictPossible
	isKeptOnOtherLead := record.OtherLead && record.Stop.ID != "" && lifecycle.WasPassedOn(record)
	if (isWaiting || isKeptOnOtherLead) && record.Encounter.By == e.By {
		out.AttachToken = h.issueAttachToken(c, id, &e)
	}
	return out, nil
}

// checkNamesakeVerdict refuses an officer's decision on a lead that is the second line's, until that has confirmed.
func (h *Handler) checkNamesakeVerdict(id watchlist.AdjudicationID, f *watchlist.Finding) error {
	if f.Step.Role.SecondLine() || f.Step.Verdict == watchlist.VerdictPossible {
		return nil
	}
	record, err := h.Node.Records.Adjudication(id)
	if err != nil {
		record = watchlist.Adjudication{Encounter: f.Encounter} // Without the record, the receipt decides.
	}
	if !lifecycle.NeedsSecondLine(&record) {
		return nil
	}
	if record.Encounter.Cleared != nil {
		refusal := request.FailField("invalid", "/verdict", "not_allowed",
			"the second line decides on a cleared document that comes with the listed face: give possible")
		refusal.Advice = wire.AdviceOut(lifecycle.DescribeDoubtedClearance(record.Encounter.Cleared))
		return refusal
	}
	refusal := request.FailField("invalid", "/verdict", "not_allowed", "the second line decides on an unsettled namesake: give possible")
	refusal.Advice = wire.AdviceOut(texts.Get("access.second_line_decides"))
	return refusal
}

// instructAfterVerdict completes the answer to a verdict by what its record and its entry say now.
func (h *Handler) instructAfterVerdict(c *request.Call, v access.Visibility, out *client.VerdictTaken, stop lifecycle.Stop) {
	stop.Refresh(h.Now().UnixMilli())
	a, alert := stop[0].Record, access.HideDiscreet(c, stop[0].Alert)
	a.Encounter.Discreet = false // Whoever gives a verdict knows of the record.
	r, _ := lifecycle.MakeReferral(a)
	next := lifecycle.InstructReferral(&r, a, alert, h.Now().UnixMilli())
	h.Records.NoteDelay(&next, alert.ID, h.Records.IsCutOff(false, 0) || (out.Kept && !h.Node.Records.IsEdgePost()))
	out.Instruction, out.Stop = wire.InstructionOut(next), h.Records.DescribeStop(c, v, stop)
	out.View = h.Records.ViewOnScreen(c, v, stop)
	alert, compared := access.ConcealAlert(c, &r, alert)
	out.EntryNow = h.Records.DescribeAlert(c, v, alert, next, compared, a.Encounter.Revision)
	if next.Ended != "" {
		c.Event.Changes = append(c.Event.Changes, "entry_ended="+string(next.Ended))
	}
	if !out.Kept || a.Local.Unsent || next.Ended != "" {
		out.Status, out.Awaits, out.Advice = client.Verdict(r.Status), r.Awaits, wire.AdviceOut(next.JoinWords())
		if out.Kept {
			out.Advice = wire.AdviceOut(next.JoinWords(watchlist.KeptNotice(h.Node.Records.IsEdgePost())))
		}
		return
	}
	if out.EntryNow.MayHaveExpired {
		out.Advice = wire.PrefixMayHaveExpired(out.Advice)
	}
	out.Instruction.Advice = out.Advice
}

// catchUp lets a connected node catch up with the leader, so that it does not judge by a list that lags.
func (h *Handler) catchUp(ctx context.Context) {
	if h.Node.Consensus.Stamp().Connected {
		ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
		defer cancel()
		_ = h.CatchUp(ctx) // Without the leader the local list decides, and the answer states its age.
	}
}

// replicateVerdict proposes a verdict with the other leads that follow it, and also returns its stop as far as this node knows it. A
// verdict that can't be replicated is stored in the audit event, and the outbox retries it from there.
func (h *Handler) replicateVerdict(
	ctx context.Context, id watchlist.AdjudicationID, findings []watchlist.Finding, i request.Idempotency,
) (out client.VerdictTaken, stop lifecycle.Stop, err error) {
	f := findings[0]
	step := f.Step
	out.Id = string(id)
	record := watchlist.Adjudication{ID: id, Encounter: f.Encounter, Status: watchlist.VerdictPossible, Steps: []watchlist.VerdictStep{*step}}
	r, err := h.proposeInOrder(ctx, cmp.Or(f.SameAs, id), i, command.Adjudicate{Findings: findings})
	switch {
	case err == nil:
		out.Index, out.Replayed = int64(r.Index), r.Replayed
		record = h.readAfterVerdict(ctx, record, r)
		h.Node.Releases.SearchIfDue(ctx, &record)
		return out, h.Node.Records.GatherStop(&record), nil
	case !request.IsRetryable(err):
		return out, nil, explainVerdictRefusal(err)
	}
	step.Kept = true
	if h.Node.Records.DecidesAlone() {
		return h.keepVerdict(request.CallOf(ctx), findings)
	}
	request.CallOf(ctx).Event.Findings = []watchlist.Finding{f}
	out.Kept, out.Status = true, client.VerdictPossible
	out.Advice = wire.AdviceOut(watchlist.KeptAdvice(step.Verdict, request.AsError(err).Code == "at_home"))
	if stored, err := h.Node.Records.Adjudication(id); err == nil && lifecycle.IsHeld(&stored) {
		record = stored
	} else if step.Verdict != watchlist.VerdictConfirmed {
		record.Status = step.Verdict // Whoever is dismissed does not wait for the link.
	}
	return out, h.Node.Records.GatherStop(&record), nil
}

// readAfterVerdict reads the record that has taken a verdict. If this node has not got so far, it returns outline, which holds
// only that verdict, completed by the command's result.
func (h *Handler) readAfterVerdict(ctx context.Context, outline watchlist.Adjudication, r command.Result) watchlist.Adjudication {
	ctx, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	_ = h.Node.Consensus.WaitIndex(ctx, r.Index) // The record itself shows whether the wait was long enough.
	if stored, err := h.Node.Records.Adjudication(outline.ID); err == nil && stored.Knows(outline.Steps[0].ID) {
		return stored
	}
	outline.Status, outline.Awaits, outline.Ended = r.Status, r.Awaits, watchlist.Ending(r.Reason)
	if r.Single {
		outline.Action = watchlist.ActionLocate // This stands for every action that one person can confirm.
	}
	return outline
}

// SkipLead notes that a lead or a question was left open. The findings go through the outbox, so the officer waits for no link.
func (h *Handler) SkipLead(ctx context.Context, req gen.SkipLeadRequestObject) (gen.SkipLeadResponseObject, error) {
	c := request.CallOf(ctx)
	encounters, err := h.openSkipped(req.Body)
	if err != nil {
		return nil, err
	}
	var findings []watchlist.Finding
	for _, e := range encounters {
		if e.By != c.Caller.ID {
			return nil, request.FailField("invalid", "/receipt", "not_genuine", "the lead of another account: only who searched skips it")
		}
		c.Event.Query = e.Query
		c.RecordSubject(e.Entry, h.Node.Records.IsReport(e.Entry))
		findings = append(findings, watchlist.Finding{Encounter: e})
	}
	c.Event.Findings = findings
	return gen.SkipLead204Response{}, nil
}

// openSkipped returns the candidates that a request names or, if it names none, the namesakes of its question.
func (h *Handler) openSkipped(in *client.SkipInput) (encounters []watchlist.Encounter, err error) {
	if len(in.EntryIds) == 0 {
		return h.Receipts.OpenQuestion(in.Receipt)
	}
	return watchlist.TryMap(in.EntryIds, func(id string) (watchlist.Encounter, error) {
		return h.Receipts.Open(in.Receipt, watchlist.EntryID(id))
	})
}

func explainVerdictRefusal(err error) error {
	refused, ok := errors.AsType[*request.Error](err)
	if ok && (refused.Code == "people_only" || refused.Code == "same_person" || refused.Code == "bad_transition") {
		return request.FailWithAdvice(refused.Code)
	}
	return err
}
