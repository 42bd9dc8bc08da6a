package command

import "vigie/watchlist"

// OpMerge is the operation that an EntryMerge leaves in the history of both entries.
const OpMerge Op = "merge"

// EntryMerge adds what a duplicate says to another entry of the same owner, and ends the duplicate as merged.
type EntryMerge struct {
	Duplicate watchlist.EntryID `cbor:"1,keyasint"`
	Into      watchlist.EntryID `cbor:"2,keyasint"`
	Reason    string            `cbor:"3,keyasint"`
	// Undo takes that merge back instead. It needs ReversalsLevel.
	Undo MergeUndo `cbor:"4,keyasint,omitzero"`
}

// MergeUndo holds the dates with which a merged duplicate comes back, in Unix milliseconds.
type MergeUndo struct {
	ReviewBy  int64 `cbor:"1,keyasint"`
	ExpiresAt int64 `cbor:"2,keyasint"`
}
