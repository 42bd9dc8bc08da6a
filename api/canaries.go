package api

import (
	"context"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ListCanaries lists the entries that nobody has business with.
func (s *service) ListCanaries(ctx context.Context, req gen.ListCanariesRequestObject) (gen.ListCanariesResponseObject, error) {
	if err := s.freshen(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := s.deps.Cases.Canaries()
	if err != nil {
		return nil, err
	}
	return gen.ListCanaries200JSONResponse{Items: list(all, func(c watchlist.Canary) gen.Canary {
		return gen.Canary{EntryId: string(c.Entry), Reason: c.Reason, By: c.By, At: millis(c.At)}
	})}, nil
}

// MarkCanary marks an entry as one that nobody has business with, or no more.
func (s *service) MarkCanary(ctx context.Context, req gen.MarkCanaryRequestObject) (gen.MarkCanaryResponseObject, error) {
	c, in := callOf(ctx), req.Body
	// The event does not name the entry as one: who reads the log would learn of it.
	c.event.Subject, c.event.Reason = "canary", in.Reason
	i := idempotentFor(req.Params.IdempotencyKey, "", in)
	r, err := s.propose(ctx, i, command.CanaryPut{Canary: watchlist.Canary{Entry: watchlist.EntryID(in.EntryId), Reason: in.Reason}, Drop: in.Drop})
	if err != nil {
		return nil, err
	}
	return gen.MarkCanary200JSONResponse{Id: in.EntryId, Index: int64(r.Index), Replayed: r.Replayed}, nil
}
