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
	// OwnersWord takes the place of a measure, and needs FactsLevel. The actor must then work for the owner of the entry, and Adjudication
	// may name a partner's hit report.
	OwnersWord OwnersWord `cbor:"5,keyasint,omitempty"`
}

// OwnersWord is what the owner of an entry says of a person who was handed over.
type OwnersWord string

// The person is free again, or that was noted in error.
const (
	WordFreed    OwnersWord = "freed"
	WordNotFreed OwnersWord = "not_freed"
)
