package command

import "vigie/watchlist"

// Recheck brings records up to date with their entries. The state machine checks each entry itself, by the stamped time.
type Recheck struct {
	Records []watchlist.AdjudicationID `cbor:"1,keyasint"`
	// CorrectedAt, if set, is noted in the records instead; see watchlist.Adjudication. It needs StopsLevel.
	CorrectedAt int64 `cbor:"4,keyasint,omitempty"`
	// AttachedSteps, if set, is noted likewise. It needs ReversalsLevel.
	AttachedSteps int `cbor:"5,keyasint,omitempty"`
}
