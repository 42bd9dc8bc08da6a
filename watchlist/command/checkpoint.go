package command

import "vigie/watchlist"

// Checkpoint has all nodes remember how far a node's audit log has come, and adds what
// was counted in it since the last one. It must begin behind that one; Anew tells that
// the log was begun again, and so begins with event 1. Apply sets number and time.
type Checkpoint struct {
	Checkpoint watchlist.AuditCheckpoint `cbor:"1,keyasint"`
	Tallies    []watchlist.Tally         `cbor:"2,keyasint,omitempty"`
	Anew       bool                      `cbor:"3,keyasint,omitempty"`
	// Post is the post in the node's configuration. It needs LifecycleLevel.
	Post string `cbor:"4,keyasint,omitempty"`
}
