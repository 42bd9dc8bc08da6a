package command

import "vigie/watchlist"

// TheftReport opens the incident of a stolen machine, and shuts out an edge post at once. While that incident has open tasks,
// another report only sets Since. The result names the case.
type TheftReport struct {
	Machine string           `cbor:"1,keyasint"`
	Node    watchlist.NodeID `cbor:"2,keyasint,omitempty"`
	IsPost  bool             `cbor:"3,keyasint,omitempty"`
	Since   int64            `cbor:"4,keyasint,omitempty"`
	// Posts names further posts whose keys are revoked. It needs LifecycleLevel. The pointer keeps the struct comparable.
	Posts *[]string `cbor:"5,keyasint,omitempty"`
}

// TheftAdvance notes that a step is done, unless it was before. For watchlist.TheftCredentials it also takes the step, and derives
// the webhooks' new secrets from Seed.
type TheftAdvance struct {
	Case watchlist.CaseID    `cbor:"1,keyasint"`
	Step watchlist.TheftStep `cbor:"2,keyasint"`
	Seed []byte              `cbor:"3,keyasint,omitempty"`
}
