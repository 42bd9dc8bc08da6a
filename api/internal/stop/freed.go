package stop

import (
	"context"
	"slices"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// NoteFreed records the owner's word that a person who was handed over is free again.
func (h *Handler) NoteFreed(ctx context.Context, req gen.NoteFreedRequestObject) (gen.NoteFreedResponseObject, error) {
	c := request.CallOf(ctx)
	add := command.FollowUpAdd{Adjudication: watchlist.AdjudicationID(req.Adjudication), OwnersWord: command.WordFreed}
	if req.Body.InError {
		add.OwnersWord = command.WordNotFreed
	}
	c.Event.Subject, c.Event.Reason, c.Event.Changes = "adjudication:"+req.Adjudication, req.Body.Reason, []string{string(add.OwnersWord)}
	if c.Caller.Machine {
		return nil, request.FailWithAdvice("people_only")
	}
	if add.Adjudication.Origin() == h.Node.Cluster.Origin().Country {
		a, err := h.Records.FindLatest(ctx, req.Adjudication)
		if err != nil {
			return nil, err
		}
		c.Event.Query = a.Encounter.Query
	}
	r, err := h.Propose(ctx, request.NewIdempotency(req.Params.IdempotencyKey, req.Adjudication, req.Body), add)
	if request.HasCode(err, "bad_transition") {
		return nil, request.FailDetail("bad_transition", "Nobody was handed over at this stop. Only its post records a release.")
	} else if err != nil {
		return nil, err
	}
	c.RecordSubject(r.Entry, false)
	out := client.ClearanceWritten{Id: req.Adjudication, Index: int64(r.Index), Replayed: r.Replayed}
	return gen.NoteFreed200JSONResponse(out), nil
}

// readFreeAgain reports whether a decision takes a record's traveller for the one of an earlier handover. Naming that stop says so too.
func (h *Handler) readFreeAgain(c *request.Call, a watchlist.Adjudication, in *client.DecisionInput) (bool, error) {
	if !in.FreeAgain && in.SameAs == "" {
		return false, nil
	}
	h.Node.Records.Refresh(&a)
	isNamed := func(other watchlist.Hold) bool {
		return other.HandedOverAt != 0 && (string(other.Record) == in.SameAs || other.Ticket == formatTicket(in.SameAs))
	}
	follows := lifecycle.FollowsHandover(&a)
	if !in.FreeAgain && !(follows && slices.ContainsFunc(a.OthersHeld, isNamed)) {
		return false, nil
	}
	if err := h.Records.RequireFacts(); err != nil {
		return false, err
	}
	if !follows && lifecycle.CountMeetings(&a) == 0 {
		return false, request.FailField("invalid", "/free_again", "not_allowed",
			"this node knows of no handover as this person before this stop: confirm the traveller first")
	}
	return true, h.Records.RequireWholeStop(c, &a)
}
