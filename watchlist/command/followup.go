package command

import "vigie/watchlist"

// FollowUpAdd records what was done after a hit. The actor must be the account of somebody of the second line.
type FollowUpAdd struct {
	Adjudication watchlist.AdjudicationID `cbor:"1,keyasint"`
	Measure      watchlist.Measure        `cbor:"2,keyasint"`
	// OwnerAgreed tells that the owner of the alert was called and asks for the measure.
	OwnerAgreed bool `cbor:"3,keyasint,omitempty"`
	// Details needs CustodyLevel.
	Details watchlist.MeasureDetails `cbor:"4,keyasint,omitzero"`
}
