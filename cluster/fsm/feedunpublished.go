package fsm

import (
	"slices"
	"strings"

	"vigie/cluster/registry"
	"vigie/watchlist"
)

// A feed publishes nothing between the start of an epoch and its keys, and then looks at every record again. That walk cannot find a
// record that was deleted meanwhile. Its recipient would keep it for ever, so the feed notes each record that may go.

// noteUnpublished notes a record that has ended in each feed that shows it and waits for its keys.
func (s *step) noteUnpublished(r record) error {
	isInForce := (r.entry != nil && !r.entry.Ended(s.now)) || (r.report != nil && !r.report.Ended(s.now))
	if isInForce || !s.hasRestores() {
		return nil
	}
	for _, f := range s.feeds {
		if f.Ended || f.publisher != nil {
			continue
		}
		last, _, _, err := s.lastLeaf(f, r.id())
		if err != nil {
			return err
		}
		if !last.Live() {
			continue
		}
		note := registry.UnpublishedEnd{Key: string(r.dueKey())}
		if r.entry != nil {
			note.End = r.entry.End
		}
		f.Unpublished, f.changed = append(slices.Clip(f.Unpublished), note), true
	}
	return nil
}

// withdrawDeleted publishes the tombstones of the noted records that are gone, once a feed has its keys.
func (s *step) withdrawDeleted(f *outFeed) error {
	for _, note := range f.Unpublished {
		_, isStored, err := s.recordOf(note.Key)
		if err != nil {
			return err
		}
		if isStored {
			continue
		}
		var gone record
		switch kind, id, _ := strings.Cut(note.Key, "/"); kind {
		case registry.WalkEntries:
			gone.entry = &watchlist.Entry{ID: watchlist.EntryID(id), Status: watchlist.StatusWithdrawn, End: note.End}
		case registry.WalkReports:
			gone.report = &watchlist.ReportedDocument{ID: watchlist.ReportID(id), Withdrawn: true}
		default:
			gone.hit = &watchlist.HitReport{ID: watchlist.AdjudicationID(id), To: f.Country}
		}
		if _, err := s.publishTo(f, gone); err != nil {
			return err
		}
	}
	f.Unpublished = nil
	return nil
}
