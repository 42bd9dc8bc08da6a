package fsm

import (
	"slices"
	"unicode/utf8"

	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/frozen"
)

// entryBatch writes the entries of an import, and records for its undo which of them it created.
func (s *step) entryBatch(c *command.EntryBatch) (command.Result, error) {
	planted.Order(c.Items)
	out, err := writeBatch(s, "", c.Batch, c.Label, c.Items, s.entryPut)
	var created []watchlist.EntryID
	for _, r := range out.Items {
		if r.Code == command.OK && r.Revision == 1 {
			created = append(created, r.Entry)
		}
	}
	if err != nil || len(created) == 0 || s.reader < command.CreationsLevel {
		return out, err
	}
	return out, s.tx.PutUndo(c.Batch, registry.Undo{Entry: created[0], Created: created})
}

// writeBatch writes the items of an import with put, and counts the results in the batch, which is stored under
// prefix+id. A refused item does not affect the others.
func writeBatch[T any](
	s *step, prefix, id watchlist.BatchID, label string, items []T, put func(*T, *watchlist.Batch) (command.Result, error),
) (command.Result, error) {
	if id == "" || len(id) > watchlist.MaxShort || !utf8.ValidString(string(id)) {
		return invalid("/batch", "required", "a batch has an id of at most 200 bytes")
	}
	if utf8.RuneCountInString(label) > watchlist.MaxShort {
		return invalid("/label", "too_long", "at most 200 characters")
	}
	b, code, err := s.openBatch(prefix+id, label)
	if err != nil || code != command.OK {
		return command.Result{Code: code}, err
	}
	out := command.Result{Code: command.OK, Items: make([]command.Result, 0, len(items))}
	room := maxBatchFields
	for i := range items {
		r, err := put(&items[i], &b)
		if err != nil {
			return command.Result{}, err
		}
		switch {
		case r.Code != command.OK:
			b.Refused++
		case r.Revision == 1:
			b.Created++
		default:
			b.Changed++
		}
		r.Index, r.Fields = s.index, r.Fields[:min(len(r.Fields), room)]
		room -= len(r.Fields)
		out.Items = append(out.Items, r)
	}
	b.UpdatedAt, b.UndoUntil = s.now, s.now+UndoWindow
	return out, registry.Batches.Put(s.tx, b)
}

// undoBatch checks that the sender may undo a batch, calls undo, and stores the batch with the count of what was undone.
func (s *step) undoBatch(id watchlist.BatchID, reason string, undo func() (command.Result, error)) (command.Result, error) {
	if frozen.TrimSpace(reason) == "" || utf8.RuneCountInString(reason) > watchlist.MaxText {
		return invalid("/reason", "required", "undoing a batch needs a reason of at most 4000 characters")
	}
	b, err := registry.Batches.Get(s.tx, id)
	if err != nil || s.now >= b.UndoUntil {
		return refuseMissing(err)
	}
	if theirs, err := s.foreignBatch(b); err != nil || theirs {
		return command.Result{Code: command.ForeignOrigin}, err
	}
	out, err := undo()
	if err != nil {
		return command.Result{}, err
	}
	for i := range out.Items {
		if out.Items[i].Index = s.index; out.Items[i].Code == command.OK {
			b.Undone++
		}
	}
	return out, registry.Batches.Put(s.tx, b)
}

// openBatch gives the batch that an import goes on with, or begins it. The code says whether the sender may write to it.
func (s *step) openBatch(id watchlist.BatchID, label string) (watchlist.Batch, command.Code, error) {
	if !s.setup.done {
		return watchlist.Batch{}, command.ForeignOrigin, nil
	}
	b, found, err := optional(registry.Batches.Get(s.tx, id))
	if err != nil {
		return b, "", err
	}
	if !found {
		b = watchlist.Batch{ID: id, Label: label, Actor: s.env.Actor, CreatedAt: s.now}
		return b, command.OK, s.queue(s.now+UndoWindow, registry.DueBatch, []byte(id))
	}
	if theirs, err := s.foreignBatch(b); err != nil || theirs {
		return b, command.ForeignOrigin, err
	}
	return b, command.OK, nil
}

// batchUndo takes a batch back, but for its withdrawals of the superseded entries.
func (s *step) batchUndo(c *command.BatchUndo, superseded []watchlist.EntryID) (command.Result, error) {
	return s.undoBatch(c.Batch, c.Reason, func() (command.Result, error) {
		if err := s.undoSources(c.Batch); err != nil {
			return command.Result{}, err
		}
		return s.undoEntries(c, superseded)
	})
}

// editionUndo takes a batch back, or the part of it that the command names. A part has one result for each entry.
func (s *step) editionUndo(c *command.EditionUndo) (command.Result, error) {
	switch {
	case len(c.Only) == 0:
		return s.batchUndo(&c.Undo, c.Superseded)
	case len(c.Only) > maxUndo:
		return invalid("/entries", "too_many", "undo fewer entries at a time")
	}
	return s.undoBatch(c.Undo.Batch, c.Undo.Reason, func() (command.Result, error) {
		out := command.Result{Code: command.OK}
		for _, id := range c.Only {
			r := command.Result{Code: command.NotFound, Entry: id}
			u, found, err := optional(s.tx.UndoOf(c.Undo.Batch, id))
			if err == nil && found {
				r, err = s.undoOne(u, &c.Undo, slices.Contains(c.Superseded, id))
			}
			if err == nil && r.Code == command.OK {
				err = s.tx.DropUndo(c.Undo.Batch, u)
			}
			if err != nil {
				return command.Result{}, err
			}
			out.Items = append(out.Items, r)
		}
		return out, nil
	})
}

// undoEntries takes up to maxUndo entries of a batch back, in the order of its records.
func (s *step) undoEntries(c *command.BatchUndo, superseded []watchlist.EntryID) (command.Result, error) {
	list, err := s.tx.Undos(c.Batch, maxUndo+1)
	if err != nil {
		return command.Result{}, err
	}
	out := command.Result{Code: command.OK}
	room := maxUndo
	var changed []registry.Undo
	for _, u := range list {
		if room -= max(1, len(u.Created)); room < 0 {
			out.More = true
			break
		}
		each, err := s.single(u, c.Batch)
		if err != nil {
			return command.Result{}, err
		}
		for _, one := range each {
			r, err := s.undoOne(one, c, slices.Contains(superseded, one.Entry))
			if err != nil {
				return command.Result{}, err
			}
			if r.Code == command.NotFound && len(u.Created) > 0 {
				continue // erased since, and its id stays in the list
			}
			if r.Code == command.Conflict {
				changed = append(changed, one)
			}
			out.Items = append(out.Items, r)
		}
		if err := s.tx.DropUndo(c.Batch, u); err != nil {
			return command.Result{}, err
		}
	}
	// Only the last part of an undo keeps records, because a further part would begin with them again.
	if out.More || !s.chainsUndos() {
		return out, nil
	}
	return out, s.keepUndos(c.Batch, changed)
}

// single gives what a record says of each entry. Of a list it leaves out those that have a
// record of their own, which comes later.
func (s *step) single(u registry.Undo, batch watchlist.BatchID) ([]registry.Undo, error) {
	if len(u.Created) == 0 {
		return []registry.Undo{u}, nil
	}
	out := make([]registry.Undo, 0, len(u.Created))
	for _, id := range u.Created {
		_, again, err := optional(s.tx.Undo(batch, id))
		if err != nil {
			return nil, err
		}
		if !again {
			out = append(out, registry.Undo{Entry: id, Revision: 1})
		}
	}
	return out, nil
}

// undoOne puts the earlier version of an entry back, or withdraws an entry that
// the batch created. An entry that was changed since stays. So does one whose earlier
// version has a document that another entry of the same owner has by now.
// An entry that the batch withdrew comes back under its id, as after a suspension.
func (s *step) undoOne(u registry.Undo, c *command.BatchUndo, isSuperseded bool) (command.Result, error) {
	now, found, err := optional(s.tx.Entry(u.Entry))
	if err != nil {
		return command.Result{}, err
	}
	wasWithdrawn := s.hasLifecycle() && found && now.Status == watchlist.StatusWithdrawn && u.Prior != nil
	mayReturn := wasWithdrawn && !isSuperseded
	switch {
	case !found:
		return command.Result{Code: command.NotFound, Entry: u.Entry, WasWithdrawn: s.hasLifecycle()}, nil
	case now.Revision != u.Revision:
		return command.Result{Code: command.Conflict, Entry: u.Entry, Revision: now.Revision}, nil
	case now.Status == watchlist.StatusWithdrawn && !mayReturn:
		return command.Result{Code: command.BadTransition, Entry: u.Entry, Revision: now.Revision, WasWithdrawn: wasWithdrawn}, nil
	}
	e := u.Prior
	var restored uint64
	if e == nil {
		e = now.Clone()
		e.Status, e.WithdrawnReason = watchlist.StatusWithdrawn, c.Reason
	} else {
		restored = e.Revision
	}
	e.Revision, e.CreatedAt, e.UpdatedAt, e.Extensions, e.Creation = now.Revision+1, now.CreatedAt, s.now, now.Extensions, now.Creation
	e.InheritOverride(now)
	if s.reader >= command.UndoLevel {
		if _, v, err := s.twice(e, now, true); len(v) > 0 || err != nil {
			return command.Result{Code: command.Duplicate, Entry: e.ID, Revision: now.Revision, WasWithdrawn: wasWithdrawn}, err
		}
	}
	if err := s.keepChange(watchlist.ChangeUndo, e, now, c.Reason, c.Batch); err != nil {
		return command.Result{}, err
	}
	if err := s.tx.DropSentVersions(e.ID, restored+1); err != nil {
		return command.Result{}, err
	}
	if s.hasReversals() && e.Status == watchlist.StatusWithdrawn {
		wasWithdrawn = false // Only a corrected ending is taken back.
	}
	if err := s.writeEntry(e); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, Entry: e.ID, Revision: e.Revision, WasWithdrawn: wasWithdrawn}, s.renewEarlierUndo(e, restored)
}

// listUndoableWithdrawals returns the changes by which batches that can still be undone have withdrawn some of the entries.
func (s *step) listUndoableWithdrawals(ids []watchlist.EntryID) (withdrawals []watchlist.EntryChange, _ error) {
	if !s.hasLifecycle() {
		return nil, nil
	}
	for _, id := range ids {
		history, _, err := optional(s.tx.EntryChanges(id))
		if err != nil {
			return nil, err
		}
		if len(history) == 0 {
			continue
		}
		last := history[len(history)-1]
		_, isUndoable, err := optional(s.tx.Undo(last.Batch, id))
		if err != nil {
			return nil, err
		}
		if isUndoable && last.Op == string(command.OpWithdraw) {
			withdrawals = append(withdrawals, last)
		}
	}
	return withdrawals, nil
}
