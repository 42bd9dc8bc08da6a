package backend

import (
	"iter"

	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// OwnerTasks reads what owners must know and do about their alerts. An AlertNotes may implement it.
type OwnerTasks interface {
	// Relistings returns one note for each entry whose person the owner must list again.
	Relistings(now int64) ([]lifecycle.RuledOut, error)
	// ErasedOwner returns the service that owned an erased entry, or "" if that is not known.
	ErasedOwner(id watchlist.EntryID) (string, error)
	// These iterate from the newest on, over at least: the arrests whose entry is neither withdrawn nor gone, the reports on which
	// somebody was kept, the reports with a clearance, and this country's clearances.
	StandingArrests() iter.Seq2[watchlist.Arrest, error]
	StoppingReports() iter.Seq2[watchlist.HitReport, error]
	ClearingReports() iter.Seq2[watchlist.HitReport, error]
	NewestClearances() iter.Seq2[watchlist.Clearance, error]
}
