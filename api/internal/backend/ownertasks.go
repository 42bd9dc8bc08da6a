package backend

import (
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// OwnerTasks reads what owners must still do about alerts that have ended. An AlertNotes may implement it.
type OwnerTasks interface {
	// Relistings returns one note for each entry whose person the owner must list again.
	Relistings(now int64) ([]lifecycle.RuledOut, error)
	// ErasedOwner returns the service that owned an erased entry, or "" if that is not known.
	ErasedOwner(id watchlist.EntryID) (string, error)
}
