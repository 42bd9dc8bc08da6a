package command

import "vigie/watchlist"

// AlertOverridePut takes one step of an entry's alert override if the stored revision is
// IfRevision, the one whose false alerts the actor saw. The actor must be the account of an
// administrator of the entry's owner and, to approve, another one than who proposed it.
type AlertOverridePut struct {
	Entry      watchlist.EntryID      `cbor:"1,keyasint"`
	IfRevision uint64                 `cbor:"2,keyasint"`
	Step       watchlist.OverrideStep `cbor:"3,keyasint"`
	Reason     string                 `cbor:"4,keyasint"`
	// NameAlerts is as in watchlist.AlertOverride; 0 for a withdrawal.
	NameAlerts float64 `cbor:"5,keyasint,omitempty"`
}
