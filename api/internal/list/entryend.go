package list

import (
	"cmp"
	"context"
	"slices"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// WithdrawEntry ends an entry, or corrects its ending.
func (h *Editor) WithdrawEntry(ctx context.Context, req gen.WithdrawEntryRequestObject) (gen.WithdrawEntryResponseObject, error) {
	c := request.CallOf(ctx)
	idem := newConditionalIdempotency(req.Params.IdempotencyKey, req.Entry, req.Params.IfMatch, req.Body)
	for try := 0; ; try++ {
		e, err := h.loadEntry(ctx, req.Entry, req.Params.IfMatch, false, idem.Key != "")
		if err != nil {
			return nil, err
		}
		before := *e
		e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, req.Body.Reason
		c.Event.Reason = req.Body.Reason
		e.End = watchlist.AlertEnd{Kind: watchlist.EndKind(req.Body.Kind)}
		if e.End.Kind != "" {
			c.Event.Changes = []string{"kind=" + string(e.End.Kind)}
		}
		var w client.EntryWritten
		put := command.EntryPut{Op: command.OpWithdraw, Entry: *e, IfRevision: e.Revision}
		if before.Status == watchlist.StatusWithdrawn {
			w, err = h.correctEnding(ctx, idem.ForPart(try), put, &before)
		} else {
			w, err = h.putTerms(ctx, idem.ForPart(try), put)
		}
		if shouldRetry(err, req.Params.IfMatch, try) {
			continue
		}
		err = h.nameSuccessor(ctx, e.ID, &w, err)
		return gen.WithdrawEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, err
	}
}

// nameSuccessor adds to the result of a withdrawal, or to its refusal, the entry under which the person is still listed.
func (h *Editor) nameSuccessor(ctx context.Context, id watchlist.EntryID, w *client.EntryWritten, refusal error) error {
	if refusal != nil && !request.HasCode(refusal, "bad_transition") {
		return refusal
	}
	successor, err := h.findSuccessor(ctx, id, true)
	if refusal != nil && successor != "" {
		return request.FailDetail("bad_transition", "The entry has ended already, and "+describeSuccessor(successor)+".")
	}
	w.Successor = string(successor)
	w.Warnings = append(w.Warnings, warnOfSuccessor(successor)...)
	return cmp.Or(refusal, err)
}

var endingCorrected = client.Warning{
	Pointer: "/kind", Code: "ending_corrected",
	Detail: "the earlier ending is corrected: call whoever holds somebody and is cut off, where the old order stays",
}

// correctEnding proposes the withdrawal of an entry that is withdrawn already: a correction, or the repetition of a request.
func (h *Editor) correctEnding(
	ctx context.Context, idem request.Idempotency, p command.EntryPut, before *watchlist.Entry,
) (w client.EntryWritten, err error) {
	isCorrection := lifecycle.CorrectsEnding(&p.Entry, before)
	err = request.Fail("bad_transition")
	if isCorrection || idem.Key != "" {
		w, err = h.putTerms(ctx, idem, p)
	}
	switch isRefused := request.HasCode(err, "bad_transition"); {
	case isRefused && before.End.Kind == watchlist.EndMerged:
		return w, explainMerged(before)
	case isRefused:
		return w, request.FailDetail("bad_transition", "The entry is withdrawn already. To correct its ending, give a kind and a new reason.")
	case err != nil || w.Replayed:
		return w, err
	}
	event := &request.CallOf(ctx).Event
	event.Changes = append(event.Changes, "ending_corrected")
	w.Warnings = append(w.Warnings, endingCorrected)
	return w, nil
}

// MergeEntry merges a duplicate into another entry.
func (h *Editor) MergeEntry(ctx context.Context, req gen.MergeEntryRequestObject) (gen.MergeEntryResponseObject, error) {
	c := request.CallOf(ctx)
	duplicate, err := h.loadEntry(ctx, req.Entry, "", false, false)
	if err != nil {
		return nil, err
	}
	into, err := h.loadEntry(ctx, req.Body.Into, "", false, false)
	if err != nil {
		return nil, err
	}
	c.Event.Entries, c.Event.Reason = []watchlist.EntryID{duplicate.ID, into.ID}, req.Body.Reason
	c.RefusesConflicts = req.Params.XRefuseConflicts
	conflicts, err := h.checkConflicts(c, into, duplicate)
	if err != nil {
		return nil, err
	}
	idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Entry, req.Body)
	r, err := h.Propose(ctx, idem, command.EntryMerge{Duplicate: duplicate.ID, Into: into.ID, Reason: req.Body.Reason})
	if request.HasCode(err, "bad_transition") {
		return nil, request.FailDetail("bad_transition", "The entry that stays must be active, and the duplicate must not have ended.")
	}
	if err != nil {
		return nil, err
	}
	c.Headers["ETag"] = request.FormatETag(r.Revision)
	w := client.EntryWritten{Id: string(r.Entry), Revision: int64(r.Revision), Index: int64(r.Index), Replayed: r.Replayed}
	if merged, _ := lifecycle.Merge(into, duplicate); merged != nil {
		merged.InheritOverride(into)
		w.Warnings = slices.Concat(conflicts, h.warnOfMisses(merged),
			warnOfEndedOverride(merged, into), warnOfEndedOverride(merged, duplicate))
	}
	return gen.MergeEntry200JSONResponse{EntryWrittenJSONResponse: gen.EntryWrittenJSONResponse(w)}, nil
}
