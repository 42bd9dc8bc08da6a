package list

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/stop/lifecycle"
)

// WithdrawGone withdraws entries as part of a batch, so that its undo lists them again.
func (h *Importer) WithdrawGone(ctx context.Context, req gen.WithdrawGoneRequestObject) (gen.WithdrawGoneResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.RecordBatch(req.Batch, false)
	c.Event.Reason = in.Reason
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	batch, err := h.Senders.resolveBatch(c, "", req.Batch, false)
	if err != nil {
		return nil, err
	}
	items, err := prepareItems(len(in.Entries), func(i int) (entryItem, error) {
		it, err := h.prepareWithdrawal(ctx, in.Entries[i], in.Reason, batch)
		it.result.Line = i + 1
		return it, err
	})
	if err != nil {
		return nil, err
	}
	if err := h.requireConfirmation(ctx, in, items); err != nil {
		return nil, err
	}
	report := client.ImportReport{Batch: req.Batch}
	report.Index, err = writeItems(ctx, h.Env, request.Idempotency{}, items, makeEntryBatch(batch, ""))
	if err == nil {
		err = h.Senders.storeSent(ctx, collectSent(items))
	}
	if err == nil {
		err = h.nameSuccessors(ctx, items)
	}
	addResults(&report, items)
	return gen.WithdrawGone200JSONResponse(report), err
}

// requireConfirmation refuses to withdraw much of a list unasked. A request that does not give the list's size is measured by what it
// would write, against all current entries of the service.
func (h *Importer) requireConfirmation(ctx context.Context, in *client.WithdrawalRequest, items []*entryItem) (err error) {
	count, size := len(items), in.ListSize
	if size == 0 {
		count = len(slices.DeleteFunc(slices.Clone(items), func(it *entryItem) bool { return it.size == 0 || it.isCorrection }))
		size, err = h.Reader.countCurrent(ctx)
	}
	if err == nil && listfile.NeedsConfirmation(count, size) && in.ConfirmGone < count {
		return request.FailField("invalid", "/confirm_gone", "required",
			fmt.Sprintf("more than a fifth of the list would be withdrawn: check that the file is whole, and confirm with %d", count))
	}
	return err
}

// prepareWithdrawal makes the write that ends an entry. It never ends a successor: a person has decided on that one, and the request
// may be an old one that is sent again.
func (h *Importer) prepareWithdrawal(
	ctx context.Context, gone client.WithdrawnEntry, reason string, batch watchlist.BatchID,
) (it entryItem, err error) {
	c, id := request.CallOf(ctx), watchlist.EntryID(gone.EntryId)
	if (gone.EntryId == "") == (gone.Reference == "") {
		return it, request.FailField("invalid", "/entry_id", "conflict", "give entry_id or reference, and not both")
	}
	owner := h.Access.Owner(c)
	var t lineTarget
	if gone.Reference != "" {
		if id, err = h.resolveSentEntry(owner, strings.TrimSpace(gone.Reference), &t); err != nil {
			return it, err
		}
	}
	l, err := h.Editor.Warrants.traceLineage(id)
	if err != nil || (len(l.entries) == 0 && !l.isErased) {
		return it, cmp.Or(err, watchlist.ErrNotFound)
	}
	old := l.keepOnly(id).last
	if old == nil {
		return entryItem{result: unchangedResult(string(id), 0)}, nil
	}
	if err := h.Access.CheckOwner(c, old.Origin); err != nil {
		return it, err
	}
	if old.Status == watchlist.StatusWithdrawn {
		t.old = old
		if err := h.followHistory(&t, l.keepOnly(id)); err != nil {
			return it, err
		}
		return t.correctEnding(watchlist.EndKind(gone.Kind), reason, batch)
	}
	// A program that ends one of two duplicates still wants the person under the other.
	if parts, err := registry.MergedParts.Select(h.Node.Registry, id); err != nil || (gone.Reference != "" && len(parts) > 0) {
		it.result.Successor = string(id)
		return it, cmp.Or(err, refuseStillListed(id))
	}
	return makeWithdrawal(old, watchlist.EndKind(gone.Kind), reason)
}

// resolveSentEntry returns the last entry that a program itself has made under a reference, and notes the sender in t.
func (h *Importer) resolveSentEntry(owner watchlist.Origin, reference string, t *lineTarget) (watchlist.EntryID, error) {
	id, err := h.resolveReference(owner, reference)
	if err != nil {
		return "", err
	}
	t.history.Sender = id
	l, err := h.Editor.Warrants.traceLineage(id)
	for _, e := range l.entries {
		if e.ID == lifecycle.DeriveRelistedID(id) && e.Creation != nil && e.Creation.Batch != "" {
			id = e.ID
		}
	}
	return id, err
}

// correctEnding merges an ending into an entry that has ended already. Over a person's ending, it takes only a kind that releases.
func (t *lineTarget) correctEnding(kind watchlist.EndKind, reason string, batch watchlist.BatchID) (it entryItem, err error) {
	it.result = unchangedResult(string(t.old.ID), t.old.Revision)
	stored, last := t.old.End.Kind, t.history.Last
	if kind == "" || stored == watchlist.EndMerged {
		return it, nil
	}
	t.sent = last.Clone()
	if !t.history.HasEnded(batch, kind) { // Otherwise this is an old request.
		t.sent.Status, t.sent.End = watchlist.StatusWithdrawn, watchlist.AlertEnd{Kind: kind}
	}
	merged, conflicts := edition.Merge(last, t.sent, t.old, edition.Fields{"kind": "End"})
	switch {
	case kind == stored:
	case merged.End.Kind == stored:
		it.result.Warnings = warnOfMerge(codeKept, "kind")
	case len(conflicts) > 0 && kind != watchlist.EndLifted && kind != watchlist.EndMistaken:
		return it, request.FailField("bad_transition", "/kind", "ending_differs",
			"a person has ended the entry as "+string(stored)+": if that is wrong, correct it with 'vigie entry withdraw'")
	default:
		it, err = makeWithdrawal(t.old, kind, reason)
		it.isCorrection = true
		it.result.Warnings = append(warnOfMerge(codeReplaced, conflicts...), endingCorrected)
	}
	it.sent = t.findUntold(merged)
	return it, err
}

func makeWithdrawal(old *watchlist.Entry, kind watchlist.EndKind, reason string) (it entryItem, err error) {
	it = entryItem{result: previewResult(string(old.ID), old.Revision), named: true}
	it.put = command.EntryPut{Op: command.OpWithdraw, Entry: *old, IfRevision: old.Revision}.KeepTermsOnly()
	e := &it.put.Entry
	e.Status, e.WithdrawnReason, e.End = watchlist.StatusWithdrawn, reason, watchlist.AlertEnd{Kind: kind}
	it.size, err = measurePut(&it.put, old)
	return it, err
}

// nameSuccessors says of each ending whether the person is still listed, now that all of them are written. An ending that has then
// changed nothing is rejected, so that no count hides it.
func (h *Importer) nameSuccessors(ctx context.Context, items []*entryItem) error {
	for _, it := range items {
		r := &it.result
		if r.Outcome == client.ImportResultOutcomeRejected {
			continue
		}
		isUnchanged := r.Outcome == client.ImportResultOutcomeUnchanged
		successor, err := h.Editor.findSuccessor(ctx, watchlist.EntryID(r.Id), len(items) <= maxNameChecks)
		if err != nil {
			return err
		}
		r.Warnings = append(r.Warnings, warnOfSuccessor(successor)...)
		if successor != "" && isUnchanged {
			*r = rejectLine(r.Line, refuseStillListed(successor))
		}
		r.Successor = string(successor)
	}
	return nil
}

// maxNameChecks is the most withdrawals of one request whose successors are also looked for by name, which takes a search each.
const maxNameChecks = 1000

// maxSuperseded is the most entries that one command can keep withdrawn.
const maxSuperseded = 1000

// listSuperseded returns the entries that a batch has withdrawn and whose persons were entered anew since. What has become of the
// newer entry stands, even an acquittal, so an undo leaves the older one withdrawn.
func (h *Importer) listSuperseded(ctx context.Context, batch watchlist.BatchID) ([]watchlist.EntryID, error) {
	var withdrawn, newer []*watchlist.Entry
	for e, err := range request.WalkEntries(ctx, h.Node.Registry, func(e *watchlist.Entry) bool { return e.Status == watchlist.StatusWithdrawn }) {
		if err != nil {
			return nil, err
		}
		last, err := h.findLastChange(e)
		if err != nil {
			return nil, err
		}
		if last.Batch == batch && last.Op == string(command.OpWithdraw) {
			withdrawn = append(withdrawn, e)
		}
	}
	if len(withdrawn) == 0 {
		return nil, nil
	}
	first := slices.MinFunc(withdrawn, func(a, b *watchlist.Entry) int { return cmp.Compare(a.UpdatedAt, b.UpdatedAt) })
	isNewer := func(e *watchlist.Entry) bool {
		return e.CreatedAt > first.UpdatedAt && h.Access.SameOwner(e.Origin, first.Origin)
	}
	for e, err := range request.WalkEntries(ctx, h.Node.Registry, isNewer) {
		if err != nil {
			return nil, err
		}
		last, err := h.findLastChange(e)
		if err != nil {
			return nil, err
		}
		isUndone := last.Op == watchlist.ChangeUndo && e.Status == watchlist.StatusWithdrawn
		if !isUndone && last.Batch != batch {
			newer = append(newer, e)
		}
	}
	ids := edition.FindSuperseded(withdrawn, newer)
	if len(ids) > maxSuperseded {
		return nil, request.FailDetail("bad_transition", "Over 1,000 persons of this batch were listed anew since: undo that import first.")
	}
	return ids, nil
}

// findLastChange returns the change that made an entry what it is, or the zero value.
func (h *Importer) findLastChange(e *watchlist.Entry) (last watchlist.EntryChange, _ error) {
	history, err := h.Node.Registry.EntryChanges(e.ID)
	if len(history) > 0 {
		last = history[len(history)-1]
	}
	return last, err
}
