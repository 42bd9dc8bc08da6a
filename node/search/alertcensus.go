package search

import (
	"vigie/index/listing"
	"vigie/watchlist"
)

// AlertCensus is one count of the active entries. It is only read once it is complete.
type AlertCensus struct {
	// At is when the count began, in Unix milliseconds, and 0 before the first count.
	At     int64
	Groups map[AlertGroup]AlertTally
	// FloorOverBudget is as in watchlist.AlertForecast.
	FloorOverBudget float64
}

// AlertGroup is what the entries of one tally have in common. Canaries are no group: a count that left them out would give them away.
type AlertGroup struct {
	Owner watchlist.Origin
	// Public entries were imported from another service's list. Discreet entries ask for a discreet check.
	Public, Discreet, Unchanged bool
}

// AlertTally counts entries by their condition.
type AlertTally struct {
	Always, AfterQuestion, WithDocument, Never int
	// Displaced counts those of them that partners' entries and public lists have moved to a worse condition.
	Displaced int
	// LastChange is when one of them was last written, in Unix milliseconds.
	LastChange int64
}

// Add counts one entry.
func (t *AlertTally) Add(r *listing.Row) {
	switch r.Forecast.When {
	case watchlist.AlertsAlways:
		t.Always++
	case watchlist.AlertsAfterQuestion:
		t.AfterQuestion++
	case watchlist.AlertsWithDocument:
		t.WithDocument++
	case watchlist.AlertsNever:
		t.Never++
	}
	if r.Forecast.IsDisplaced {
		t.Displaced++
	}
	t.LastChange = max(t.LastChange, r.UpdatedAt)
}
