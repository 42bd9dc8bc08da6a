package api

import (
	"context"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// AddFollowUp records what was done after a hit.
func (s *service) AddFollowUp(ctx context.Context, req gen.AddFollowUpRequestObject) (gen.AddFollowUpResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject, c.event.Changes = "adjudication:"+req.Adjudication, []string{"measure=" + string(req.Body.Measure)}
	if c.caller.Machine {
		return nil, failWithAdvice("people_only")
	}
	a, err := s.findLatest(ctx, req.Adjudication)
	if err != nil {
		return nil, err
	}
	c.event.Query = a.Encounter.Query
	c.recordSubject(a.Encounter.Entry, s.isAboutDocument(&a))
	idem := newIdempotency(req.Params.IdempotencyKey, req.Adjudication, req.Body)
	r, err := s.propose(ctx, idem, command.FollowUpAdd{Adjudication: a.ID, Measure: watchlist.Measure(req.Body.Measure)})
	if hasCode(err, "bad_transition") {
		return nil, &apiError{code: "not_confirmed", detail: "Only a confirmed hit records what followed: decide first."}
	}
	return gen.AddFollowUp200JSONResponse{Id: req.Adjudication, Index: int64(r.Index), Replayed: r.Replayed}, err
}
