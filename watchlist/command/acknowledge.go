package command

import "vigie/watchlist"

// Acknowledge tells a partner that its report on an entry of this country was read. The
// actor must be the account of somebody of the second line.
type Acknowledge struct {
	Report watchlist.AdjudicationID `cbor:"1,keyasint"`
	// RevokesClearance also has the partner forget the clearance that the report tells of.
	RevokesClearance bool `cbor:"2,keyasint,omitempty"`
}
