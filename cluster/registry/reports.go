package registry

import (
	"iter"

	"vigie/watchlist"
)

// Report gives a reported document, or watchlist.ErrNotFound.
func (s *Store) Report(id watchlist.ReportID) (*watchlist.ReportedDocument, error) {
	return read(s, func(v *View) (*watchlist.ReportedDocument, error) { return v.Report(id) })
}

// Report gives a reported document, or watchlist.ErrNotFound.
func (v *View) Report(id watchlist.ReportID) (*watchlist.ReportedDocument, error) {
	r, err := getAs[watchlist.ReportedDocument](v, bucketReports, []byte(id))
	if err != nil {
		return nil, err
	}
	return &r, nil
}

// Reports gives at most limit reported documents after the given id, in the order
// of ids, that keep accepts (nil: all), and the id to go on after, "" at the end.
func (s *Store) Reports(after watchlist.ReportID, limit int, keep func(*watchlist.ReportedDocument) bool) (list []*watchlist.ReportedDocument, next watchlist.ReportID, err error) {
	for r, err := range scanAfter[watchlist.ReportedDocument](s, bucketReports, after) {
		switch {
		case err != nil:
			return nil, "", err
		case keep != nil && !keep(r):
		case len(list) == limit:
			return list, list[limit-1].ID, nil
		default:
			list = append(list, r)
		}
	}
	return list, "", nil
}

// EachReport iterates over all reported documents in the order of ids, of one
// moment. It stops after an error.
func (s *Store) EachReport() iter.Seq2[*watchlist.ReportedDocument, error] {
	return scanAfter[watchlist.ReportedDocument](s, bucketReports, "")
}

// ReportUndo gives what a batch remembers of one report, or
// watchlist.ErrNotFound.
func (v *View) ReportUndo(batch watchlist.BatchID, id watchlist.ReportID) (ReportUndo, error) {
	return getAs[ReportUndo](v, bucketReportUndo, undoKey(batch, id))
}

// ReportUndos gives up to limit of the reports that a batch wrote and that were not
// put back yet, in the order of ids.
func (v *View) ReportUndos(batch watchlist.BatchID, limit int) ([]ReportUndo, error) {
	return readUndos[ReportUndo](v, bucketReportUndo, batch, limit)
}
