package command

import "vigie/watchlist"

// Clear remembers the traveller of an adjudication as another person than the entry's,
// or, without Marks, forgets them again. The actor must be the account of somebody of
// the second line. Apply sets who, when, and the entry.
type Clear struct {
	Clearance watchlist.Clearance `cbor:"1,keyasint"`
}
