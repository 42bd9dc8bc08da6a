package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// maxMergedEntry is the most bytes of a merged entry, so that it still fits a command and a feed. It is part of the replicated
// behaviour.
const maxMergedEntry = 60 << 10

// mergeEntries merges a duplicate into another entry. Both change in one transaction, so the person is listed at every moment.
func (s *step) mergeEntries(c command.EntryMerge) (command.Result, error) {
	duplicate, err := s.tx.Entry(c.Duplicate)
	if err != nil {
		return refuseMissing(err)
	}
	if c.Undo != (command.MergeUndo{}) {
		return s.unmergeEntry(duplicate, c)
	}
	into, err := s.tx.Entry(c.Into)
	if err != nil {
		return refuseMissing(err)
	}
	theirs, err := s.foreign(into.Origin)
	switch {
	case err != nil:
		return command.Result{}, err
	case theirs || !s.sameOwner(into.Origin, duplicate.Origin) || into.Origin.Country != s.setup.origin.Country:
		return refused(command.ForeignOrigin)
	case into.ID == duplicate.ID:
		return invalid("/into", "not_allowed", "an entry can't be merged into itself: name the other entry")
	case !into.Matchable(s.now) || duplicate.Ended(s.now):
		return refused(command.BadTransition)
	case s.hasWarrants() && !into.HasSameCase(duplicate):
		return invalid("/case_reference", "two_cases", "the entries have different cases, and each warrant must end by itself: "+
			"link them with same_person_as ('vigie entry link'), or give both the same case if they are one warrant")
	}
	merged, faults := lifecycle.Merge(into, duplicate)
	if len(faults) == 0 && s.hasWarrants() {
		if faults, err = s.mergeLinks(merged, duplicate); err != nil {
			return command.Result{}, err
		}
	}
	ended := duplicate.Clone()
	ended.Status, ended.WithdrawnReason = watchlist.StatusWithdrawn, c.Reason
	ended.End = watchlist.AlertEnd{Kind: watchlist.EndMerged, Into: into.ID}
	if len(faults) == 0 {
		faults = append(checkEntry(&command.EntryPut{Entry: *merged}), checkEntry(&command.EntryPut{Entry: *ended})...)
	}
	if len(faults) > 0 {
		return command.Result{Code: command.Invalid, Fields: faults[:min(len(faults), maxFields)]}, nil
	}
	encoded, err := command.Marshal(merged)
	if err != nil {
		return command.Result{}, err
	}
	if len(encoded) > maxMergedEntry {
		return invalid("/into", "too_long", "together the entries are too large: remove some faces or shorten the texts first")
	}
	s.stamp(ended, duplicate)
	s.stamp(merged, into)
	// A record that follows the merge must never see a revision twice.
	merged.Revision = max(merged.Revision, ended.Revision)
	ended.Revision = merged.Revision
	merged.InheritOverride(into)
	for _, e := range []*watchlist.Entry{into, duplicate} {
		if err := s.moveParts(e, into.ID); err != nil {
			return command.Result{}, err
		}
	}
	// The entry that stays goes first into the feeds.
	if err := s.writeMerged(merged, into, c.Reason); err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, Entry: merged.ID, Revision: merged.Revision}, s.writeMerged(ended, duplicate, c.Reason)
}

func (s *step) writeMerged(e, old *watchlist.Entry, reason string) error {
	if err := s.keepChange(string(command.OpMerge), e, old, reason, ""); err != nil {
		return err
	}
	if err := s.journalEnding(e, nil); err != nil {
		return err
	}
	if err := s.writeEntry(e); err != nil {
		return err
	}
	return s.moveReportedHolds(e, old)
}

// moveParts makes an entry a part of the entry into. An entry that was merged before passes on its own parts instead.
func (s *step) moveParts(e *watchlist.Entry, into watchlist.EntryID) error {
	parts, err := registry.MergedParts.Select(s.tx, e.ID)
	if err != nil {
		return err
	}
	if err := s.tx.DropMergedParts(e.ID); err != nil {
		return err
	}
	if len(parts) == 0 {
		reference, err := s.findImportedCase(e)
		if err != nil {
			return err
		}
		creation, _ := e.Created()
		parts = []watchlist.MergedPart{{Batch: creation.Batch, Entry: watchlist.Entry{
			ID: e.ID, Names: e.Names, Births: e.Births, Parents: e.Parents, Documents: e.Documents,
			CaseReference: reference, Source: e.Source,
		}}}
	}
	for _, part := range parts {
		part.Into = into
		if err := registry.MergedParts.Put(s.tx, part); err != nil {
			return err
		}
	}
	return nil
}

// findImportedCase returns the case that the last import gave an entry. Its row still has that one if the entry was corrected by hand.
func (s *step) findImportedCase(e *watchlist.Entry) (string, error) {
	if !s.hasWarrants() {
		return e.CaseReference, nil
	}
	history, err := s.tx.EntryChanges(e.ID)
	for _, change := range slices.Backward(history) {
		if change.Batch != "" || change.Before == nil {
			break
		}
		e = change.Before
	}
	return e.CaseReference, err
}
