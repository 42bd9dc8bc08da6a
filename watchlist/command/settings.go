package command

import "vigie/watchlist"

// SettingsPut replaces some of the cluster's settings, whose By and At the state machine fills in. The proposer has checked them
// against the others as of IfRevision; with another revision the result is Conflict.
type SettingsPut struct {
	Values     map[string]watchlist.Setting `cbor:"1,keyasint,omitempty"`
	IfRevision uint64                       `cbor:"2,keyasint,omitempty"`
	// FileOf is the member that brings in the values of its file after an upgrade, or "" for values that somebody has chosen.
	FileOf watchlist.NodeID `cbor:"3,keyasint,omitempty"`
}
