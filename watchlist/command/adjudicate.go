package command

import "vigie/watchlist"

// Adjudicate adds findings to the adjudications of candidates. Without a Node there is
// one, of a person at work, whose result is the command's. With one, they are what the
// node's audit log holds and the cluster has not got yet: each stands alone, and Seq is
// the last event that was looked at. Apply sets who the person is and when it was, but
// of a verdict that was kept. From StopsLevel on, the verdict of a person at work may be followed by the other leads of the search.
type Adjudicate struct {
	Findings []watchlist.Finding `cbor:"1,keyasint"`
	Node     watchlist.NodeID    `cbor:"2,keyasint,omitempty"`
	Seq      uint64              `cbor:"3,keyasint,omitempty"`
}
