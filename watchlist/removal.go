package watchlist

import "errors"

// TravellerErasure says what became of the travellers' photos, papers and corrections on a node that was removed.
type TravellerErasure string

// The outcomes of a removal.
const (
	// TravellersErased means that the node holds none any more, and that the cluster has those that it needs.
	TravellersErased TravellerErasure = "erased"
	// TravellersKept means that the node hides some that it could not hand over or erase.
	TravellersKept TravellerErasure = "kept"
	// TravellersUnconfirmed means that the node did not answer, or runs a release that erases nothing.
	TravellersUnconfirmed TravellerErasure = "unconfirmed"
)

// ErrHandingOver means that a node was not removed, because it is still sending travellers that it alone holds.
var ErrHandingOver = errors.New("the node is still handing its travellers over")
