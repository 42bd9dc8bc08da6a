package registry

import (
	"math"

	"vigie/watchlist"
)

// VisitUndos tells visit what undoing a batch would put back, if the entry still has that revision. prior is nil for an entry that
// the batch has made.
//
// Deprecated: previews apply the undoing to a Draft.
func (s *Store) VisitUndos(batch watchlist.BatchID, visit func(id watchlist.EntryID, revision uint64, prior *watchlist.Entry) error) error {
	undos, err := read(s, func(v *View) ([]Undo, error) { return v.Undos(batch, math.MaxInt) })
	for _, u := range undos {
		ids := u.Created
		if len(ids) == 0 {
			ids = []watchlist.EntryID{u.Entry}
		} else {
			u.Revision = 1
		}
		for _, id := range ids {
			if err := visit(id, u.Revision, u.Prior); err != nil {
				return err
			}
		}
	}
	return err
}

// VisitReportUndos is VisitUndos for a batch of reported documents.
//
// Deprecated: previews apply the undoing to a Draft.
func (s *Store) VisitReportUndos(batch watchlist.BatchID, visit func(watchlist.ReportID, uint64, *watchlist.ReportedDocument) error) error {
	undos, err := read(s, func(v *View) ([]ReportUndo, error) { return v.ReportUndos(batch, math.MaxInt) })
	for _, u := range undos {
		if err := visit(u.Report, u.Revision, u.Prior); err != nil {
			return err
		}
	}
	return err
}
