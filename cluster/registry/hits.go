package registry

import (
	"iter"

	"vigie/watchlist"
)

// HitReports lists the reports on encounters with a partner's entries, own ones and
// those that partners sent, with the acknowledgments that were written here, by id.
func (s *Store) HitReports() ([]watchlist.HitReport, error) { return HitReports.List(s) }

// ClearingReports iterates over the reports by their At, the newest first. It may leave out those without a clearance.
func (s *Store) ClearingReports() iter.Seq2[watchlist.HitReport, error] {
	return listNewest[watchlist.HitReport](s, HitReports.bucket, term{kind: clearingReports})
}

// StoppingReports iterates over the reports by their CreatedAt, the newest first. It may leave out those on which nobody is kept.
func (s *Store) StoppingReports() iter.Seq2[watchlist.HitReport, error] {
	return listNewest[watchlist.HitReport](s, HitReports.bucket, term{kind: stoppingReports})
}

// ReportsTo iterates over the reports on a country's entries by their Index, the newest first.
func (s *Store) ReportsTo(owner watchlist.Country) iter.Seq2[watchlist.HitReport, error] {
	return listNewest[watchlist.HitReport](s, HitReports.bucket, term{receivedReports, string(owner)})
}

// ReportsOn iterates over the reports on an entry that were not written by its owner, the newest first.
func (s *Store) ReportsOn(entry watchlist.EntryID) iter.Seq2[watchlist.HitReport, error] {
	return listNewest[watchlist.HitReport](s, HitReports.bucket, term{reportsOnEntry, string(entry)})
}
