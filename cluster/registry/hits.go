package registry

import (
	"iter"

	"vigie/watchlist"
)

// HitReports lists the reports on encounters with a partner's entries, own ones and
// those that partners sent, with the acknowledgments that were written here, by id.
func (s *Store) HitReports() ([]watchlist.HitReport, error) {
	return read(s, func(v *View) ([]watchlist.HitReport, error) { return allAs[watchlist.HitReport](v, bucketHitReports) })
}

// HitReport gives one, or watchlist.ErrNotFound.
func (v *View) HitReport(id watchlist.AdjudicationID) (watchlist.HitReport, error) {
	return getAs[watchlist.HitReport](v, bucketHitReports, []byte(id))
}

// EachHitReport iterates over all reports, by id.
func (v *View) EachHitReport() iter.Seq2[watchlist.HitReport, error] {
	return scanAs[watchlist.HitReport](v, bucketHitReports, nil, nil)
}

// HasHitReports tells whether there are any.
func (v *View) HasHitReports() bool {
	b := v.table(bucketHitReports)
	if b == nil {
		return false
	}
	k, _ := b.Cursor().First()
	return k != nil
}

// PutHitReport stores a report under its id.
func (t *Tx) PutHitReport(h watchlist.HitReport) error {
	return t.putAs(bucketHitReports, []byte(h.ID), h)
}

// DropHitReport deletes a report; there may be none.
func (t *Tx) DropHitReport(id watchlist.AdjudicationID) error {
	return t.dropAny(bucketHitReports, []byte(id))
}

// ClearingReports iterates over the reports by their At, the newest first. It may leave out those without a clearance.
func (s *Store) ClearingReports() iter.Seq2[watchlist.HitReport, error] {
	return listNewest[watchlist.HitReport](s, bucketHitReports, term{kind: clearingReports})
}

// StoppingReports iterates over the reports by their CreatedAt, the newest first. It may leave out those on which nobody is kept.
func (s *Store) StoppingReports() iter.Seq2[watchlist.HitReport, error] {
	return listNewest[watchlist.HitReport](s, bucketHitReports, term{kind: stoppingReports})
}

// ReportsTo iterates over the reports on a country's entries by their Index, the newest first.
func (s *Store) ReportsTo(owner watchlist.Country) iter.Seq2[watchlist.HitReport, error] {
	return listNewest[watchlist.HitReport](s, bucketHitReports, term{receivedReports, string(owner)})
}

// ReportsOn iterates over the reports on an entry that were not written by its owner, the newest first.
func (s *Store) ReportsOn(entry watchlist.EntryID) iter.Seq2[watchlist.HitReport, error] {
	return listNewest[watchlist.HitReport](s, bucketHitReports, term{reportsOnEntry, string(entry)})
}
