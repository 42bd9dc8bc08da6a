package list

import (
	"context"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// RelistEntry lists the person of an ended entry again, as a new entry, or takes a merge back.
func (h *Editor) RelistEntry(ctx context.Context, req gen.RelistEntryRequestObject) (gen.RelistEntryResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Reason = req.Body.Reason
	ended, err := h.loadEntry(ctx, req.Entry, "", false, false)
	if err != nil {
		return nil, err
	}
	if !ended.Ended(h.Now().UnixMilli()) && req.Params.IdempotencyKey != "" { // Only the state machine knows a repeated request.
		return h.unmergeEntry(ctx, req, ended, command.MergeUndo{ReviewBy: ended.ReviewBy, ExpiresAt: ended.ExpiresAt})
	}
	e, err := copyEnded(ended, req.Body, h.Now().UnixMilli())
	if err != nil {
		return nil, err
	}
	if ended.End.Kind == watchlist.EndMerged {
		return h.unmergeEntry(ctx, req, ended, command.MergeUndo{ReviewBy: e.ReviewBy, ExpiresAt: e.ExpiresAt})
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
		w.Warnings = append(w.Warnings, client.Warning{
			Pointer: "/source", Code: "list_row", Detail: "the entry follows its list: have its row corrected, or the next edition may end it again",
		})
	}
	return gen.RelistEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, nil
}

const notEndedDetail = "The entry has not ended: change or activate it instead."

func (h *Editor) unmergeEntry(
	ctx context.Context, req gen.RelistEntryRequestObject, ended *watchlist.Entry, dates command.MergeUndo,
) (gen.RelistEntryResponseObject, error) {
	c, into := request.CallOf(ctx), ended.End.Into
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Entry, req.Body)
	r, err := h.Propose(ctx, idem, command.EntryMerge{Duplicate: ended.ID, Into: into, Reason: req.Body.Reason, Undo: dates})
	if request.HasCode(err, "bad_transition") {
		return nil, request.FailDetail("bad_transition", notEndedDetail)
	}
	if err != nil {
		return nil, err
	}
	c.Headers["ETag"] = request.FormatETag(r.Revision)
	w := client.EntryWritten{Id: string(r.Entry), Revision: int64(r.Revision), Index: int64(r.Index), Replayed: r.Replayed}
	if into != "" {
		c.Event.Entries, c.Event.Changes = []watchlist.EntryID{ended.ID, into}, []string{"merge_undone"}
		w.Warnings = append(h.warnOfPerson(ctx, ended), client.Warning{
			Pointer: "/id", Code: "merge_undone", Detail: "the merge is undone: check the other entry, which keeps what was changed since",
		})
	}
	return gen.RelistEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, nil
}

// copyEnded returns the new entry that takes the place of an ended one.
func copyEnded(ended *watchlist.Entry, in *client.RelistInput, now int64) (*watchlist.Entry, error) {
	if !ended.Ended(now) {
		return nil, request.FailDetail("bad_transition", notEndedDetail)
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
	return request.FailDetail("bad_transition",
		"The entry was merged: go on from entry "+string(e.End.Into)+", or take the merge back with 'vigie entry relist'.")
}
