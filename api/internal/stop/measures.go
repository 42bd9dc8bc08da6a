package stop

import (
	"context"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// AddFollowUp records what was done after a hit.
func (h *Handler) AddFollowUp(ctx context.Context, req gen.AddFollowUpRequestObject) (gen.AddFollowUpResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Changes = "adjudication:"+req.Adjudication, []string{"measure=" + string(req.Body.Measure)}
	if c.Caller.Machine {
		return nil, request.FailWithAdvice("people_only")
	}
	a, alert, err := h.readRefreshed(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	c.Event.Query = a.Encounter.Query
	c.RecordSubject(a.EntryID(), a.Document)
	next := lifecycle.Instruct(&a, alert)
	if err := h.Records.RequireOwnPost(c, &a, alert); err != nil {
		return nil, err
	}
	f, err := h.readMeasure(c, &a, req.Body)
	if err != nil {
		return nil, err
	}
	hasOwnersWord := req.Body.ValidityChecked && f.Measure != watchlist.MeasureReleased
	f.OwnerAgreed = hasOwnersWord && next.NeedsOwner
	if err := h.Records.RequireMeasure(c, &a, f); err != nil {
		return nil, err
	}
	h.Records.NoteDelay(&next, alert.ID, h.Records.IsCutOff(a.Local.Unsent, a.ChangedAt))
	if h.Records.HasFacts() {
		f.Call = next.JudgeCall(f, hasOwnersWord)
	}
	if isReviewedAlready(&a, f) {
		return gen.AddFollowUp200JSONResponse{Id: req.Adjudication, Index: int64(a.Index), Replayed: true}, nil
	}
	f.ByFirstLine = h.Records.IsFirstLine(c)
	// Only this node knows of its provisional entries and of a doubt about its clock, so it checks before the state machine does.
	if err := checkMeasure(&a, alert, f); err != nil {
		return nil, err
	}
	if hasOwnersWord {
		c.Event.Changes = append(c.Event.Changes, "validity_checked")
	}
	add := command.FollowUpAdd{Adjudication: a.ID, Measure: f.Measure, OwnerAgreed: f.OwnerAgreed && lifecycle.IsInDoubt(&a)}
	add.Details = f.MeasureDetails
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, req.Body)
	r, err := h.proposeInOrder(ctx, a.ID, idem, add)
	if err != nil && request.IsRetryable(err) && h.Node.Records.DecidesAlone() {
		return h.keepMeasure(c, a, alert, add, idem)
	}
	if request.HasCode(err, "bad_transition") {
		return nil, h.explainRefusedMeasure(ctx, req.Adjudication, f)
	}
	return gen.AddFollowUp200JSONResponse{Id: req.Adjudication, Index: int64(r.Index), Replayed: r.Replayed}, err
}

// readRefreshed returns a record and its alert as they are now.
func (h *Handler) readRefreshed(ctx context.Context, id string) (watchlist.Adjudication, lifecycle.Alert, error) {
	h.catchUp(ctx)
	a, err := h.Records.FindLatest(ctx, id)
	if err != nil {
		return a, lifecycle.Alert{}, err
	}
	h.Node.Releases.SearchIfDue(ctx, &a)
	alert := h.Node.Records.Refresh(&a)
	return a, alert, nil
}

// explainRefusedMeasure looks again at a record that has changed between this node's check and the state machine's.
func (h *Handler) explainRefusedMeasure(ctx context.Context, id string, f watchlist.FollowUp) error {
	a, alert, err := h.readRefreshed(ctx, id)
	if err != nil {
		return err
	}
	if err := checkMeasure(&a, alert, f); err != nil {
		return err
	}
	return request.FailDetail("not_confirmed", notConfirmedDetail)
}

const notConfirmedDetail = "Only a confirmed hit records what followed: decide first."

func checkMeasure(a *watchlist.Adjudication, alert lifecycle.Alert, f watchlist.FollowUp) error {
	switch refusal := lifecycle.CheckMeasure(a, alert, f); refusal {
	case "":
		return nil
	case lifecycle.NotConfirmed:
		return request.FailDetail(string(refusal), notConfirmedDetail)
	default:
		if f.IsReview() {
			return request.FailDetail(string(refusal), refusedReviewDetail)
		}
		return &request.Error{Code: string(refusal), Advice: wire.AdviceOut(lifecycle.Instruct(a, alert).Advice)}
	}
}
