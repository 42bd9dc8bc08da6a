package list

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// The acts on a selection. A request without one changes the sharing or the review date.
const (
	actEnd    = "end"
	actRelist = "relist"
	actUndo   = "undo"
)

// setWriter does the act of one request to the entries of a page. It prepares all of them before it writes any.
type setWriter struct {
	*Importer
	in    *client.SetChange
	table *table
	// batched are written in the request's batch, relisted as new entries, and undone by undoing a part of an earlier batch.
	batched, relisted []*entryItem
	undone            map[watchlist.BatchID][]*entryItem
	// superseded remembers list.Imports.ListSuperseded.
	superseded map[watchlist.BatchID][]watchlist.EntryID
}

// isFor reports whether the act has anything to do to an entry in that state.
func (w *setWriter) isFor(e *watchlist.Entry) bool {
	switch w.in.Act {
	case actEnd:
		return e.Status != watchlist.StatusWithdrawn && !w.table.isListedAgain(w.Node.Listing.FindRow(e.ID))
	case actRelist:
		return e.Ended(w.table.now) && e.End.Kind != watchlist.EndMerged && !w.table.isListedAgain(w.Node.Listing.FindRow(e.ID))
	}
	return true
}

// prepare queues the write of one entry in it, and returns the entry as that will leave it, or nil if it stays as it is.
func (w *setWriter) prepare(ctx context.Context, old *watchlist.Entry, it *entryItem) (after *watchlist.Entry, err error) {
	it.result.Id, it.named = string(old.ID), true
	switch {
	case !w.isFor(old):
		return nil, nil
	case w.in.Act == actRelist:
		return w.prepareReturn(ctx, old, it)
	case w.in.Act == actUndo:
		return w.prepareUndo(ctx, w.table.batch.ID, old, it)
	case w.in.Act == actEnd:
		after = old.Clone()
		after.Status = watchlist.StatusWithdrawn
		*it, err = makeWithdrawal(old, watchlist.EndKind(w.in.Kind), w.in.Reason)
	default:
		after = applySetChange(old, w.in)
		if after.ReviewBy == old.ReviewBy && slices.Equal(after.ReleasableTo, old.ReleasableTo) {
			return nil, nil
		}
		it.put = command.EntryPut{Op: command.OpReplace, IfRevision: old.Revision, Entry: *after, Reason: w.in.Reason}
		it.size, err = completePut(&it.put, old, w.in.ExtensionAssessment)
	}
	if err == nil {
		w.batched = append(w.batched, it)
	}
	return after, err
}

// prepareReturn brings a person back. Where the batch that ended his entry can still be undone, the entry itself returns, with its id
// and its clearances. Otherwise he is listed again as by RelistEntry.
func (w *setWriter) prepareReturn(ctx context.Context, old *watchlist.Entry, it *entryItem) (*watchlist.Entry, error) {
	successor, err := w.Editor.findSuccessor(ctx, old.ID, true)
	if err != nil {
		return nil, err
	}
	if successor != "" {
		return nil, refuseStillListed(successor)
	}
	last, err := w.Node.Imports.FindLastChange(old)
	if err != nil {
		return nil, err
	}
	keepsDates := w.in.ExpiresAt.IsZero() && w.in.ReviewBy.IsZero()
	if keepsDates && last.Batch != "" && last.Op == string(command.OpWithdraw) && w.Node.Records.Level() >= command.PartsLevel {
		u, err := w.findUndo(last.Batch, old)
		if err != nil && !isLineFault(err) {
			return nil, err
		}
		if err == nil && u.Prior != nil && !u.Prior.Ended(w.table.now) {
			return w.prepareUndo(ctx, last.Batch, old, it)
		}
	}
	e, err := copyEnded(old, &client.RelistInput{ReviewBy: w.in.ReviewBy, ExpiresAt: w.in.ExpiresAt}, w.table.now)
	if err != nil {
		return nil, err
	}
	e.Extensions, e.Creation, e.Corrected = nil, nil, watchlist.Corrected{} // the state machine keeps them
	it.put, it.result.Successor = command.EntryPut{Op: command.OpCreate, Entry: *e, Reason: w.in.Reason}, string(e.ID)
	w.relisted = append(w.relisted, it)
	return e, nil
}

// findUndo returns the record with which a batch can take an entry back as it is now.
func (w *setWriter) findUndo(batch watchlist.BatchID, e *watchlist.Entry) (registry.Undo, error) {
	u, err := w.Node.Registry.UndoOf(batch, e.ID)
	if errors.Is(err, watchlist.ErrNotFound) || (err == nil && u.Revision != e.Revision) {
		return u, request.FailField("revision_conflict", "/id", "changed_since_batch",
			"the entry was changed after this batch: undo that change first, or correct the entry")
	}
	return u, err
}

// prepareUndo takes back what a batch has done to an entry.
func (w *setWriter) prepareUndo(
	ctx context.Context, batch watchlist.BatchID, old *watchlist.Entry, it *entryItem,
) (*watchlist.Entry, error) {
	last, err := w.Node.Imports.FindLastChange(old)
	if err != nil || (last.Op == watchlist.ChangeUndo && last.Batch == batch) {
		return nil, err
	}
	u, err := w.findUndo(batch, old)
	if err != nil {
		return nil, err
	}
	if _, isKnown := w.superseded[batch]; !isKnown && old.Status == watchlist.StatusWithdrawn {
		if w.superseded[batch], err = w.Node.Imports.ListSuperseded(ctx, batch); err != nil {
			return nil, err
		}
	}
	if slices.Contains(w.superseded[batch], old.ID) {
		return nil, request.FailField("bad_transition", "/id", codeStillListed,
			"the person has got a newer entry since: go on from that one")
	}
	w.undone[batch] = append(w.undone[batch], it)
	if u.Prior != nil {
		return u.Prior, nil
	}
	after := old.Clone()
	after.Status = watchlist.StatusWithdrawn
	return after, nil
}

// write proposes what was prepared, and notes each refusal in its item.
func (w *setWriter) write(ctx context.Context, name string) error {
	c := request.CallOf(ctx)
	batch, err := w.Senders.resolveBatch(c, "", name, false)
	if err != nil {
		return err
	}
	label := fmt.Sprintf("%.*s", watchlist.MaxShort, w.in.Reason)
	if _, err := writeItems(ctx, w.Env, request.Idempotency{}, w.batched, makeEntryBatch(batch, label)); err != nil {
		return err
	}
	for _, earlier := range slices.Sorted(maps.Keys(w.undone)) {
		items := w.undone[earlier]
		undo := command.EditionUndo{Undo: command.BatchUndo{Batch: earlier, Reason: w.in.Reason}}
		undo.Only = watchlist.Map(items, func(it *entryItem) watchlist.EntryID { return watchlist.EntryID(it.result.Id) })
		r, err := w.Propose(ctx, request.Idempotency{}, undo)
		if err != nil {
			return err
		}
		for i, one := range r.Items {
			if one.Code == command.OK {
				c.RecordSubject(one.Entry, false)
			} else {
				items[i].result = rejectLine(0, request.ConvertRefusal(one))
			}
		}
	}
	// These are no batch's: a list or a program must not take a keeper's entry for its own, and end it again.
	for _, it := range w.relisted {
		switch _, err := w.Propose(ctx, request.Idempotency{}, it.put); {
		case err == nil:
			c.Event.Entries = append(c.Event.Entries, watchlist.EntryID(it.result.Id), it.put.Entry.ID)
		case isLineFault(err):
			it.result = rejectLine(0, err)
		default:
			return err
		}
	}
	return nil
}
