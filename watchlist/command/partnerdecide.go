package command

import "vigie/watchlist"

// PartnerDecide records a decision on a partner's entry or reported document, or on an unsent hit report.
type PartnerDecide struct {
	Item      watchlist.EntryID      `cbor:"1,keyasint"`
	Decision  watchlist.DecisionKind `cbor:"2,keyasint"`
	Reference string                 `cbor:"3,keyasint,omitempty"`
	// Version, unless it is 0, is that of the hit report as it was read.
	Version uint64 `cbor:"4,keyasint,omitempty"`
	// Record names a record on the entry, whose extract says who is refused if the owner has ended the entry.
	Record watchlist.AdjudicationID `cbor:"5,keyasint,omitempty"`
}
