package fsm

import (
	"math"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// unmergeEntry takes a merge back. The duplicate returns under its own id with its records, and the other entry loses what it brought.
func (s *step) unmergeEntry(ended *watchlist.Entry, c command.EntryMerge) (command.Result, error) {
	if theirs, err := s.foreign(ended.Origin); err != nil || theirs {
		return command.Result{Code: command.ForeignOrigin}, err
	}
	before, err := s.findVersionBefore(ended.ID, ended.Revision)
	if err != nil {
		return command.Result{}, err
	}
	into, hasInto, err := optional(s.tx.Entry(c.Into))
	switch {
	case err != nil:
		return command.Result{}, err
	case before == nil || ended.End.Kind != watchlist.EndMerged || ended.End.Into != c.Into:
		return refused(command.BadTransition)
	case hasInto && into.End.Kind == watchlist.EndMerged:
		return invalid("/entry", "merged_again", "entry "+string(into.ID)+" was merged in its turn: list that one again first")
	}
	back := ended.Clone()
	back.Status, back.WithdrawnReason, back.End = before.Status, "", watchlist.AlertEnd{}
	var left *watchlist.Entry
	var parts []watchlist.MergedPart
	if hasInto {
		if left, parts, err = s.subtractDuplicate(into, back); err != nil {
			return command.Result{}, err
		}
	}
	back.ReviewBy, back.ExpiresAt = c.Undo.ReviewBy, c.Undo.ExpiresAt
	faults := append(s.extend(back, before, c.Reason), checkEntry(&command.EntryPut{Entry: *back, Reason: c.Reason})...)
	if len(faults) > 0 {
		return command.Result{Code: command.Invalid, Fields: faults[:min(len(faults), maxFields)]}, nil
	}
	if hasInto && (left.Validate() != nil || left.IsOwnerUnknown() && s.reader < command.ObjectsLevel) {
		return invalid("/entry", "not_allowed", "entry "+string(into.ID)+" would lack a primary name: give it its own first")
	}
	s.stamp(back, ended)
	if hasInto {
		back.Revision = max(back.Revision, into.Revision+1) // A record that comes back must never see a revision twice.
	}
	// The duplicate goes first into the feeds, so that its person is listed at every moment.
	err = s.writeUnmerged(back, ended, parts, c.Reason)
	if err == nil && hasInto {
		s.stamp(left, into)
		left.InheritOverride(into)
		err = s.writeUnmerged(left, into, parts, c.Reason)
	}
	if err == nil {
		err = s.recallRecords(c.Into, ended.UpdatedAt)
	}
	return command.Result{Code: command.OK, Entry: back.ID, Revision: back.Revision}, err
}

// findVersionBefore returns what a revision of an entry has replaced, or nil if the history lacks it.
func (s *step) findVersionBefore(id watchlist.EntryID, revision uint64) (*watchlist.Entry, error) {
	history, err := s.tx.EntryChanges(id)
	return watchlist.FindOrZero(history, func(c watchlist.EntryChange) bool { return c.Revision == revision }).Before, err
}

// subtractDuplicate returns an entry without a duplicate, and its parts, of which the duplicate gets its own back.
func (s *step) subtractDuplicate(into, duplicate *watchlist.Entry) (*watchlist.Entry, []watchlist.MergedPart, error) {
	parts, err := registry.MergedParts.Select(s.tx, into.ID)
	if err != nil {
		return nil, nil, err
	}
	var later []*watchlist.Entry
	for i, part := range parts {
		direct, err := s.findDirectDuplicate(part.Entry.ID, into.ID)
		switch {
		case err != nil:
			return nil, nil, err
		case direct == nil:
		case direct.ID == duplicate.ID:
			parts[i].Into = duplicate.ID
		case direct.Revision > duplicate.Revision:
			later = append(later, direct)
		}
	}
	before, err := s.findVersionBefore(into.ID, duplicate.Revision)
	if before == nil { // The merge has added nothing.
		return into.Clone(), parts, err
	}
	return lifecycle.Unmerge(into, before, duplicate, later), parts, err
}

// findDirectDuplicate returns the entry through which another has come into the entry into, or nil if that is not known any more.
func (s *step) findDirectDuplicate(id, into watchlist.EntryID) (*watchlist.Entry, error) {
	for seen := map[watchlist.EntryID]bool{"": true}; !seen[id]; {
		seen[id] = true
		e, found, err := optional(s.tx.Entry(id))
		if err != nil || !found {
			return nil, err
		}
		if id = e.End.Into; id == into {
			return e, nil
		}
	}
	return nil, nil
}

// writeUnmerged stores an entry with those parts that are its own. An entry with a single part is no merged one.
func (s *step) writeUnmerged(e, old *watchlist.Entry, parts []watchlist.MergedPart, reason string) error {
	if err := s.tx.DropMergedParts(e.ID); err != nil {
		return err
	}
	own := slices.DeleteFunc(slices.Clone(parts), func(p watchlist.MergedPart) bool { return p.Into != e.ID })
	if len(own) == 1 {
		own = nil
	}
	for _, part := range own {
		if err := registry.MergedParts.Put(s.tx, part); err != nil {
			return err
		}
	}
	if err := s.keepChange(string(command.OpPatch), e, old, reason, ""); err != nil {
		return err
	}
	return s.writeEntry(e)
}

// recallRecords refreshes the records that have followed a merge into an entry since a time, also those that nobody watches any more.
func (s *step) recallRecords(into watchlist.EntryID, since int64) error {
	records, err := s.tx.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, Entry: into, ChangedSince: since, Limit: math.MaxInt32,
	})
	if err != nil {
		return err
	}
	for i := range records {
		a, err := s.tx.Adjudication(records[i].ID) // It may have changed with another record of its stop.
		if err == nil && a.MergedInto != "" {
			err = s.refreshStop(&a)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
