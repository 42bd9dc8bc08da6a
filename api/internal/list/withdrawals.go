package list

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/edition"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/listfile"
)

// WithdrawGone withdraws entries as part of a batch, so that its undo lists them again.
func (h *Importer) WithdrawGone(ctx context.Context, req gen.WithdrawGoneRequestObject) (gen.WithdrawGoneResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.RecordBatch(req.Batch, false)
	c.Event.Reason = in.Reason
	count := len(in.Entries)
	if listfile.NeedsConfirmation(count, in.ListSize) && in.ConfirmGone < count {
		return nil, request.FailField("invalid", "/confirm_gone", "required",
			fmt.Sprintf("more than a fifth of the list would be withdrawn: check that the file is whole, and confirm with %d", count))
	}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	items, err := prepareItems(count, func(i int) (entryItem, error) {
		it, err := h.prepareWithdrawal(c, in.Entries[i], in.Reason)
		it.result.Line = i + 1
		return it, err
	})
	if err != nil {
		return nil, err
	}
	report := gen.ImportReport{Batch: req.Batch}
	report.Index, err = writeItems(ctx, h.Env, request.Idempotency{}, items, makeEntryBatch(req.Batch, ""))
	if request.HasCode(err, "upgrade_unfinished") {
		err = h.withdrawSingly(ctx, items)
	}
	addResults(&report, items)
	return gen.WithdrawGone200JSONResponse(report), err
}

func (h *Importer) prepareWithdrawal(c *request.Call, gone gen.WithdrawnEntry, reason string) (it entryItem, _ error) {
	old, err := h.Entries.Entry(watchlist.EntryID(gone.EntryId))
	if err != nil {
		return it, err
	}
	if err := h.Access.CheckOwner(c, old.Origin); err != nil {
		return it, err
	}
	if old.Status == watchlist.StatusWithdrawn && old.End.Kind != watchlist.EndMerged {
		return entryItem{result: unchangedResult(gone.EntryId, old.Revision)}, nil
	}
	it = entryItem{result: previewResult(gone.EntryId, old.Revision), named: true}
	it.put = command.EntryPut{Op: command.OpWithdraw, Entry: *old, IfRevision: old.Revision}.KeepTermsOnly()
	e := &it.put.Entry
	e.Status, e.WithdrawnReason, e.End = watchlist.StatusWithdrawn, reason, watchlist.AlertEnd{Kind: watchlist.EndKind(gone.Kind)}
	it.size, err = measurePut(&it.put, old)
	return it, err
}

// withdrawSingly withdraws outside the batch what older members can't read in one: nobody must stay wanted until an upgrade ends.
func (h *Importer) withdrawSingly(ctx context.Context, items []*entryItem) error {
	c := request.CallOf(ctx)
	for _, it := range items {
		if it.size == 0 {
			continue
		}
		old, err := h.Entries.Entry(it.put.Entry.ID)
		if err != nil {
			return err
		}
		if old.Status == watchlist.StatusWithdrawn {
			continue
		}
		audited := c.Event.Entries
		put := command.EntryPut{Op: command.OpWithdraw, Entry: *old.WithTerms(&it.put.Entry), IfRevision: it.put.IfRevision}
		written, err := h.Editor.putWithdrawal(ctx, request.Idempotency{}, put)
		c.Event.Entries = audited
		c.RecordSubject(old.ID, false)
		if err != nil {
			it.result = rejectLine(it.result.Line, err)
			continue
		}
		it.result.Warnings = append(written.Warnings, gen.Warning{
			Pointer: "/entries", Code: "withdrawn_for_good",
			Detail: "a node runs an older version, so an undo will not list this entry again",
		})
	}
	return nil
}

// maxSuperseded is the most entries that one command can keep withdrawn.
const maxSuperseded = 1000

// listSuperseded returns the entries that a batch has withdrawn and whose persons were entered anew since. What has become of the
// newer entry stands, even an acquittal, so an undo leaves the older one withdrawn.
func (h *Importer) listSuperseded(ctx context.Context, batch watchlist.BatchID) ([]watchlist.EntryID, error) {
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	var withdrawn, newer []*watchlist.Entry
	for e, err := range request.WalkEntries(ctx, h.Entries, func(e *watchlist.Entry) bool { return e.Status == watchlist.StatusWithdrawn }) {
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
	for e, err := range request.WalkEntries(ctx, h.Entries, isNewer) {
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
	history, err := h.Entries.EntryChanges(e.ID)
	if len(history) > 0 {
		last = history[len(history)-1]
	}
	return last, err
}
