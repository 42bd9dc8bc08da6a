package command

import "vigie/watchlist"

// FollowUpAdd records what was done after a hit. The actor must be the account of somebody of the second line.
type FollowUpAdd struct {
	Adjudication watchlist.AdjudicationID `cbor:"1,keyasint"`
	Measure      watchlist.Measure        `cbor:"2,keyasint"`
}
