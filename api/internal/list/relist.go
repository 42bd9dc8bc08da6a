package list

import (
	"context"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// RelistEntry lists the person of an ended entry again, as a new entry.
func (h *Editor) RelistEntry(ctx context.Context, req gen.RelistEntryRequestObject) (gen.RelistEntryResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Reason = req.Body.Reason
	ended, err := h.loadEntry(ctx, req.Entry, "", false, false)
	if err != nil {
		return nil, err
	}
	e, err := copyEnded(ended, req.Body, h.Now().UnixMilli())
	if err != nil {
		return nil, err
	}
	likely := h.warnOfPerson(ctx, e)
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Entry, req.Body)
	w, err := h.putEntry(ctx, idem, command.EntryPut{Op: command.OpCreate, Entry: *e, Reason: req.Body.Reason})
	c.Event.Entries = []watchlist.EntryID{ended.ID, e.ID}
	if request.HasCode(err, "exists") || request.HasCode(err, "bad_transition") {
		return nil, request.FailDetail("bad_transition", "The person was already listed again: go on from entry "+string(e.ID)+".")
	}
	if err != nil {
		return nil, err
	}
	w.Warnings = append(likely, h.warnOfMisses(e)...)
	if e.Source.ID != "" {
		w.Warnings = append(w.Warnings, gen.Warning{
			Pointer: "/source", Code: "list_row", Detail: "the entry follows its list: have its row corrected, or the next edition may end it again",
		})
	}
	return gen.RelistEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, nil
}

// copyEnded returns the new entry that takes the place of an ended one.
func copyEnded(ended *watchlist.Entry, in *gen.RelistInput, now int64) (*watchlist.Entry, error) {
	if !ended.Ended(now) {
		return nil, request.FailDetail("bad_transition", "The entry has not ended: change or activate it instead.")
	}
	if ended.End.Kind == watchlist.EndMerged {
		return nil, explainMerged(ended)
	}
	e := ended.Clone()
	e.ID, e.Person = lifecycle.DeriveRelistedID(ended.ID), ended.PersonID()
	e.Status, e.WithdrawnReason, e.End, e.AlertOverride = watchlist.StatusActive, "", watchlist.AlertEnd{}, nil
	if !in.ExpiresAt.IsZero() {
		e.ExpiresAt = in.ExpiresAt.UnixMilli()
	}
	if e.ExpiresAt <= now {
		return nil, request.FailField("invalid", "/expires_at", "out_of_range", "the end date has passed: give a later one")
	}
	e.ReviewBy = min(e.ReviewBy, e.ExpiresAt)
	if !in.ReviewBy.IsZero() {
		e.ReviewBy = in.ReviewBy.UnixMilli()
	}
	return e, e.Validate()
}

func explainMerged(e *watchlist.Entry) error {
	return request.FailDetail("bad_transition", "The entry was merged, which is final: go on from entry "+string(e.End.Into)+".")
}
