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
func (h *Importer) requireConfirmation(ctx context.Context, in *client.WithdrawalRequest, items []*entryItem) error {
	count, size := len(items), in.ListSize
	if size == 0 {
		count = len(slices.DeleteFunc(slices.Clone(items), func(it *entryItem) bool { return it.size == 0 || it.isCorrection }))
		size = h.Reader.countCurrent(ctx)
	}
	if listfile.NeedsConfirmation(count, size) && in.ConfirmGone < count {
		return request.FailField("invalid", "/confirm_gone", "required",
			fmt.Sprintf("more than a fifth of the list would be withdrawn: check that the file is whole, and confirm with %d", count))
	}
	return nil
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
	var t edition.Target
	if gone.Reference != "" {
		if id, err = h.Node.Imports.ResolveSentEntry(owner, strings.TrimSpace(gone.Reference), &t); err != nil {
			return it, err
		}
	}
	l, err := h.Node.Imports.TraceLineage(id)
	if err != nil || (len(l.Entries) == 0 && !l.IsErased) {
		return it, cmp.Or(err, watchlist.ErrNotFound)
	}
	old := l.KeepOnly(id).Last
	if old == nil {
		return entryItem{result: unchangedResult(string(id), 0)}, nil
	}
	if err := h.Access.CheckOwner(c, old.Origin); err != nil {
		return it, err
	}
	if old.Status == watchlist.StatusWithdrawn {
		t.Old = old
		if err := h.Node.Imports.FollowHistory(&t, l.KeepOnly(id)); err != nil {
			return it, err
		}
		return correctEnding(&t, watchlist.EndKind(gone.Kind), reason, batch)
	}
	// A program that ends one of two duplicates still wants the person under the other.
	if parts, err := registry.MergedParts.Select(h.Node.Registry, id); err != nil || (gone.Reference != "" && len(parts) > 0) {
		it.result.Successor = string(id)
		return it, cmp.Or(err, refuseStillListed(id))
	}
	return makeWithdrawal(old, watchlist.EndKind(gone.Kind), reason)
}

// correctEnding makes the write that corrects the ending of an entry that has ended already.
func correctEnding(t *edition.Target, kind watchlist.EndKind, reason string, batch watchlist.BatchID) (it entryItem, err error) {
	it.result = unchangedResult(string(t.Old.ID), t.Old.Revision)
	stored := t.Old.End.Kind
	if kind == "" || stored == watchlist.EndMerged {
		return it, nil
	}
	merged, replaced, ok := t.MergeEnding(kind, batch)
	switch {
	case kind == stored:
	case merged.End.Kind == stored:
		it.result.Warnings = warnOfMerge(codeKept, "kind")
	case !ok:
		return it, request.FailField("bad_transition", "/kind", "ending_differs",
			"a person has ended the entry as "+string(stored)+": if that is wrong, correct it with 'vigie entry withdraw'")
	default:
		it, err = makeWithdrawal(t.Old, kind, reason)
		it.isCorrection = true
		it.result.Warnings = append(warnOfMerge(codeReplaced, replaced...), endingCorrected)
	}
	it.sent = t.FindUntold(merged)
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
