package fsm

import (
	"vigie/cluster/received"
	"vigie/watchlist"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/lifecycle"
)

// addEnd adds an entry's ending to next, which is its tombstone or the zero value. old is the entry's last leaf. If that is a
// tombstone already, a new kind gets a new tombstone, so that the recipient asks again. ok is false if there is nothing to publish.
func (s *step) addEnd(f *outFeed, r record, old feed.Kept, next feed.Published) (_ feed.Published, ok bool, err error) {
	ok = next.Leaf.Type == feed.Tombstone
	end, err := s.describeEnd(f, r.entry)
	if err != nil || end.Kind == "" {
		return next, ok, err
	}
	wasGone := old.Leaf != nil && old.Leaf.Type == feed.Tombstone
	isNewKind := old.End == nil || old.End.Kind != end.Kind
	if wasGone && (isNewKind || r.hasNewGrounds) && f.BodyVersion() >= feed.BodiesV4 {
		leaf := *old.Leaf
		leaf.Index, leaf.Time = s.index, s.now
		next, err = feed.PublishPlain(f.ID, leaf)
		ok = true
	}
	next.End = &end
	return next, ok, err
}

// describeEnd returns what the recipient of a feed may know of an entry's ending. A partner learns nothing of an entry that is
// no longer shared with it, nor the id of a merged entry that it is not shown.
func (s *step) describeEnd(f *outFeed, e *watchlist.Entry) (watchlist.AlertEnd, error) {
	end := lifecycle.AlertOf(e, s.now).End
	if end.Kind == "" {
		return end, nil
	}
	shown := sharing.Whole
	if f.ID.Post() == "" {
		shown = sharing.DecideEnded(s.inForce(), f.Country, e).Groups
	}
	if shown == 0 {
		return watchlist.AlertEnd{}, nil
	}
	end, err := s.completeEnd(e)
	if f.ID.Post() == "" && end.Arrest != "" && end.Arrest.Origin() != f.Country {
		end.Arrest = watchlist.ArrestUnclear // Where else the person was arrested is not the partner's business.
	}
	switch {
	case err != nil:
		return end, err
	case end.Kind == watchlist.EndExecuted && s.hasRoutes() && !e.Corrected.IsKnown():
		corrected, err := s.findLastCorrection(e, shown)
		end.Corrected = max(end.Corrected, corrected) // A partner's ending has it already.
		return end, err
	case end.Into == "" || f.ID.Post() != "":
		return end, nil
	}
	into, _, _, err := s.lastLeaf(f, string(end.Into))
	if !into.Live() {
		end.Into = ""
	}
	return end, err
}

// completeEnd returns an entry's ending for those who will no longer have the entry.
func (s *step) completeEnd(e *watchlist.Entry) (watchlist.AlertEnd, error) {
	end := lifecycle.AlertOf(e, s.now).End
	if !s.hasReversals() {
		return end, nil
	}
	if end.Kind == watchlist.EndExecuted && end.Arrest == "" {
		noted, err := s.tx.AlertEnd(e.ID)
		if err != nil {
			return end, err
		}
		end.Arrest = noted.Arrest
	}
	history, err := s.tx.EntryChanges(e.ID)
	return lifecycle.CompleteEnd(end, e, history), err
}

// findLastCorrection returns the revision that last took back something that the shown groups said of an entry's person, or 0.
func (s *step) findLastCorrection(e *watchlist.Entry, shown sharing.Groups) (revision uint64, _ error) {
	history, err := s.tx.EntryChanges(e.ID)
	for _, c := range history {
		if c.Before != nil && lifecycle.Contradicts(sharing.Part(e, shown), sharing.Part(c.Before, shown)) {
			revision = c.Revision
		}
	}
	return revision, err
}

// publishGone tells the edge posts that the copy of a partner's entry is gone, and how it ended.
func (s *step) publishGone(id watchlist.EntryID, end watchlist.AlertEnd) error {
	end.Block = ""
	return s.publish(record{entry: &watchlist.Entry{ID: id, Status: watchlist.StatusWithdrawn, End: end}})
}

// noteCopyEnd notes how the entry of a deleted copy ended, or forgets the note of a copy that has come back.
func (s *step) noteCopyEnd(c received.Copy) error {
	switch {
	case !s.hasLifecycle() || c.Kind != feed.KindEntry:
		return nil
	case c.Entry != nil:
		return s.tx.PutAlertEnd(c.Entry.ID, watchlist.AlertEnd{})
	}
	return s.tx.PutCopyEnd(watchlist.EntryID(c.ID), c.End)
}

// noteLateEnds notes the kinds that an owner gave after the copies had gone. It keeps nothing of entries that never were here.
func (s *step) noteLateEnds(ends []feed.Revocation) error {
	for _, r := range ends {
		id := watchlist.EntryID(r.Record)
		old, found, err := optional(s.tx.CopyEnd(id))
		if err != nil {
			return err
		}
		if r.End, err = s.screenEnd(id, r.End); err != nil {
			return err
		}
		if !found || old == r.End {
			continue
		}
		if err := s.tx.PutCopyEnd(id, r.End); err != nil {
			return err
		}
		if err := s.publishGone(id, r.End); err != nil {
			return err
		}
	}
	return nil
}
