package fsm

import (
	"bytes"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// keepChange keeps what an entry was before a change, with who made it and why; old is nil
// for a new entry, which tells that itself. A write that changes nothing, as most of a repeated import do, leaves
// nothing. keepChange also stamps what the entry says of its own history.
func (s *step) keepChange(op string, e, old *watchlist.Entry, reason string, batch watchlist.BatchID) error {
	if s.reader < command.ChangesLevel {
		return nil // some member would not
	}
	if err := s.forgetEnding(e, old); err != nil {
		return err
	}
	e.Corrected = watchlist.Corrected{}
	if old != nil && s.hasReversals() {
		if err := lifecycle.StampCorrected(e, old, s.tx.EntryChanges); err != nil {
			return err
		}
	}
	if old == nil && s.reader >= command.CreationsLevel {
		e.Creation = &watchlist.Creation{Op: op, By: s.env.Actor, Reason: reason, Batch: batch}
		return nil
	}
	c := watchlist.EntryChange{Entry: e.ID, Revision: e.Revision, Op: op, At: s.now, By: s.env.Actor, Reason: reason, Batch: batch}
	if old != nil {
		was, is := bare(old), bare(e)
		is.Revision, is.UpdatedAt = was.Revision, was.UpdatedAt
		before, err := command.Marshal(was)
		if err != nil {
			return err
		}
		after, err := command.Marshal(is)
		if err != nil || bytes.Equal(before, after) {
			return err
		}
		c.Before = was
	}
	return s.tx.PutEntryChange(c)
}

// bare is an entry without its photos and templates, which faces there were stays, and without
// what no change touches.
func bare(e *watchlist.Entry) *watchlist.Entry {
	out := *e
	out.Creation, out.Corrected = nil, watchlist.Corrected{}
	out.Faces = make([]watchlist.Face, len(e.Faces))
	for i, f := range e.Faces {
		out.Faces[i] = watchlist.Face{ID: f.ID, AddedAt: f.AddedAt}
	}
	return &out
}
