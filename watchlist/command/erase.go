package command

import "vigie/watchlist"

// Erase deletes records that have ended, for good, and notes that they were there. Each
// stands alone: Result.Items has their outcomes, entries first. At most
// watchlist.MaxErase.
type Erase struct {
	Entries []watchlist.EntryID  `cbor:"1,keyasint,omitempty"`
	Reports []watchlist.ReportID `cbor:"2,keyasint,omitempty"`
	Reason  string               `cbor:"3,keyasint"`
}

// FaceSearchPut switches face search off or on, on every node that hears of it.
type FaceSearchPut struct {
	Off    bool   `cbor:"1,keyasint"`
	Reason string `cbor:"2,keyasint"`
}
