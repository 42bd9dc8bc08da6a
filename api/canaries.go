package api

import (
	"context"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// ListCanaries lists the decoy entries.
func (s *service) ListCanaries(ctx context.Context, req gen.ListCanariesRequestObject) (gen.ListCanariesResponseObject, error) {
	if err := s.prepareRead(ctx, false, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := s.deps.Cases.Canaries()
	if err != nil {
		return nil, err
	}
	return gen.ListCanaries200JSONResponse{Items: mapAll(all, func(c watchlist.Canary) gen.Canary {
		return gen.Canary{EntryId: string(c.Entry), Reason: c.Reason, By: c.By, At: timeAt(c.At)}
	})}, nil
}

// MarkCanary marks an entry as a decoy, or removes the mark.
func (s *service) MarkCanary(ctx context.Context, req gen.MarkCanaryRequestObject) (gen.MarkCanaryResponseObject, error) {
	c, in := callOf(ctx), req.Body
	// The event does not name the entry as one: who reads the log would learn of it.
	c.event.Subject, c.event.Reason = "canary", in.Reason
	i := newIdempotency(req.Params.IdempotencyKey, "", in)
	r, err := s.propose(ctx, i, command.CanaryPut{Canary: watchlist.Canary{Entry: watchlist.EntryID(in.EntryId), Reason: in.Reason}, Drop: in.Drop})
	if err != nil {
		return nil, err
	}
	return gen.MarkCanary200JSONResponse{Id: in.EntryId, Index: int64(r.Index), Replayed: r.Replayed}, nil
}
