package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// chainsUndos reports whether batches can be undone one after the other, from the newest back.
func (s *step) chainsUndos() bool { return s.reader >= command.StopsLevel }

// renewEarlierUndo lets the batch that wrote the restored revision of an entry take e, its copy, for its own work.
func (s *step) renewEarlierUndo(e *watchlist.Entry, restored uint64) error {
	if !s.chainsUndos() || restored == 0 {
		return nil
	}
	history, err := s.tx.EntryChanges(e.ID)
	if err != nil {
		return err
	}
	for _, change := range history {
		if change.Batch == "" {
			continue
		}
		u, found, err := s.findUndo(change, restored)
		if err != nil {
			return err
		}
		if found {
			u.Revision = e.Revision
			return s.tx.PutUndo(change.Batch, u)
		}
	}
	return nil
}

// findUndo returns the record with which the batch of a change can still take a revision back.
func (s *step) findUndo(change watchlist.EntryChange, revision uint64) (u registry.Undo, found bool, _ error) {
	b, found, err := optional(registry.Batches.Get(s.tx, change.Batch))
	// The id of a forgotten batch may have been used again.
	if err != nil || !found || s.now >= b.UndoUntil || change.At < b.CreatedAt {
		return u, false, err
	}
	u, found, err = optional(s.tx.Undo(change.Batch, change.Entry))
	if err != nil || found {
		return u, u.Revision == revision, err
	}
	// An entry that a batch has only created has no record of its own.
	return registry.Undo{Entry: change.Entry}, revision == 1 && change.Revision == 1, nil
}

// keepUndos stores the records of entries that were changed since their batch, for when those changes are undone too.
func (s *step) keepUndos(batch watchlist.BatchID, undos []registry.Undo) error {
	for _, u := range undos {
		if err := s.tx.PutUndo(batch, u); err != nil {
			return err
		}
	}
	return nil
}
