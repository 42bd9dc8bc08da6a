package backend

import (
	"iter"

	"vigie/watchlist"
)

// CaseSupport tells what a node knows of the whole case of a listed person. A LocalRecords may implement it.
type CaseSupport interface {
	// HasCases reports whether the cluster that stores this node's records has reached command.CasesReader.
	HasCases() bool
	// Holds lists who is held as a person, with what this node has recorded since it last reached its cluster.
	Holds(person watchlist.EntryID) ([]watchlist.Hold, error)
}

// ReportIndex finds hit reports by their entry. An AlertNotes may implement it.
type ReportIndex interface {
	// ReportsOn iterates over the reports on an entry, the newest first.
	ReportsOn(watchlist.EntryID) iter.Seq2[watchlist.HitReport, error]
}
