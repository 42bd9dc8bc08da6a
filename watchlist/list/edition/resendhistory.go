package edition

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// step is one change of an entry.
type step struct {
	watchlist.EntryChange
	after     *watchlist.Entry
	isSenders bool
}

// History follows an entry, and those whose place it has taken, for one sender.
type History struct {
	// Sender is as in watchlist.SentVersion.
	Sender watchlist.EntryID
	// Last is what the sender has last sent. The first entry counts as sent as it was made.
	Last *watchlist.Entry

	steps            []step
	hasStoredVersion bool
	// wasUndone is IsUndone of the last entry. A batch that makes its successor begins anew.
	wasUndone bool
	// isByHand tells that a person has made the entry from which Last began.
	isByHand bool
}

// Add follows an entry's changes, the first one first. Call it with each predecessor, and then with the present entry.
func (h *History) Add(e *watchlist.Entry, changes []watchlist.EntryChange, sent []watchlist.SentVersion) {
	steps, first := h.listSteps(e, changes)
	if h.Last == nil || e.Creation != nil && e.Creation.Batch != "" && h.wasUndone {
		h.Last, h.steps = first, nil
		h.isByHand = e.Creation != nil && e.Creation.Batch == ""
	}
	if h.Last.Status == watchlist.StatusWithdrawn { // A successor is in force, whatever ended the entry before it.
		h.Last = h.Last.Clone()
		h.Last.Status, h.Last.End = first.Status, first.End
	}
	var known uint64
	for _, x := range sent {
		if x.Sender == h.Sender && x.Entry != nil {
			h.Last, h.hasStoredVersion, known = x.Entry, true, x.Revision
		}
	}
	for _, s := range steps {
		if s.isSenders && s.Revision > known {
			h.Last, _ = Merge(s.Before, s.after, h.Last, EntryFields)
		}
	}
	h.steps = append(h.steps, steps...)
	h.wasUndone = IsUndone(e, changes)
}

// IsUnsent reports whether a person has made the entry, and the sender has never sent it.
func (h *History) IsUnsent() bool {
	return h.isByHand && !h.hasStoredVersion && !slices.ContainsFunc(h.steps, func(s step) bool { return s.isSenders })
}

// IsUndone reports whether an entry was withdrawn by the undo of the batch that made it.
func IsUndone(e *watchlist.Entry, changes []watchlist.EntryChange) bool {
	if e.Status != watchlist.StatusWithdrawn || len(changes) < 2 {
		return false
	}
	last := changes[len(changes)-1]
	return last.Op == watchlist.ChangeUndo && last.Batch == changes[0].Batch
}

// listSteps returns the changes that were not undone, and the entry as it was made.
func (h *History) listSteps(e *watchlist.Entry, changes []watchlist.EntryChange) (steps []step, first *watchlist.Entry) {
	isUndone := map[watchlist.BatchID]bool{}
	for _, c := range slices.Backward(changes) {
		if c.Before == nil {
			break
		}
		if c.Op == watchlist.ChangeUndo {
			isUndone[c.Batch] = true
		}
		// People write in batches too: a change of several entries has a reason, and a returned sheet is a patch.
		isSenders := c.Batch != "" && (c.Op == string(command.OpReplace) && c.Reason == "" || c.Op == string(command.OpWithdraw))
		// After a merge, a list sends the rows of both entries as one.
		isJoined := h.Sender == "" && c.Op == string(command.OpMerge) && e.Status != watchlist.StatusWithdrawn
		if !isUndone[c.Batch] {
			steps = append(steps, step{c, e, isSenders || isJoined})
		}
		e = c.Before
	}
	slices.Reverse(steps)
	return steps, e
}

// GuessLast returns Last for a line that would leave the entry as stated. Releases before feature level 13 kept no trace of a line that
// agreed with a person, so a value that people gave and replaced in that time counts as sent.
func (h *History) GuessLast(stated, stored *watchlist.Entry) *watchlist.Entry {
	last := h.Last.Clone()
	if h.hasStoredVersion || stored.Corrected.IsKnown() {
		return last
	}
	for _, name := range Diff(stated, stored, EntryFields) {
		field := EntryFields[name]
		for _, s := range slices.Backward(h.steps) {
			isChanged := !agree(getField(s.Before, field), getField(s.after, field))
			if isChanged && s.isSenders {
				break
			}
			if isChanged && agree(getField(s.Before, field), getField(stated, field)) {
				getField(last, field).Set(getField(s.Before, field))
			}
		}
	}
	return last.Clone()
}

// HasRemoved reports whether a person has removed a face.
func (h *History) HasRemoved(face string) bool {
	has := func(e *watchlist.Entry) bool {
		return slices.ContainsFunc(e.Faces, func(f watchlist.Face) bool { return f.ID == face })
	}
	return slices.ContainsFunc(h.steps, func(s step) bool { return !s.isSenders && has(s.Before) && !has(s.after) })
}

// HasEnded reports whether a batch has given the entry a kind of ending before.
func (h *History) HasEnded(batch watchlist.BatchID, kind watchlist.EndKind) bool {
	return slices.ContainsFunc(h.steps, func(s step) bool { return s.Batch == batch && s.after.End.Kind == kind })
}

// FindExported returns the stored entry as it was at a revision, and the fields that anybody has changed since.
func FindExported(stored *watchlist.Entry, changes []watchlist.EntryChange, revision uint64) (exported *watchlist.Entry, changed []string) {
	steps, _ := new(History).listSteps(stored, changes)
	for _, s := range steps {
		if s.Revision > revision {
			changed = append(changed, Diff(s.Before, s.after, EntryFields)...)
		}
	}
	exported = stored
	if at := slices.IndexFunc(changes, func(c watchlist.EntryChange) bool { return c.Revision > revision && c.Before != nil }); at >= 0 {
		exported = changes[at].Before
	}
	return exported.Clone(), changed
}
