package backend

import (
	"vigie/watchlist"
)

// PartnerDecisions reads what this country has decided, and has still to decide, on its partners' items.
type PartnerDecisions interface {
	PartnerDecisions() ([]watchlist.PartnerDecision, error)
	PartnerStates() ([]watchlist.PartnerState, error)
	// PendingCopies lists a partner's first n items that wait for a decision.
	PendingCopies(partner watchlist.Country, n int) ([]watchlist.ScreenedCopy, error)
	// SentCopy returns an item as its owner sent it, in force or not.
	SentCopy(id watchlist.EntryID) (watchlist.ScreenedCopy, error)
	UnsentReports() ([]watchlist.UnsentReport, error)
	PostTerms() (watchlist.PostTerms, error)
}
