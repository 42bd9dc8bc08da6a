package command

import "vigie/watchlist"

// KeySwitch puts another cluster key in force: the one under which it has the key of the
// cluster's authority. It is refused unless every member is among the holders of that key.
type KeySwitch struct {
	CAKey   []byte             `cbor:"1,keyasint"`
	Holders []watchlist.NodeID `cbor:"2,keyasint"`
	// Replaces is ClusterSetup.CAKey when this was made: with another one the authority was
	// replaced meanwhile, and CAKey is not its key. It is empty before feature level 5.
	Replaces []byte `cbor:"3,keyasint,omitempty"`
}
