package command

import "vigie/watchlist"

// HeadsSeen notes what a partner shows to all of its partners: a newer log of the heads of
// its feeds, with whom it was compared, or a contradiction.
type HeadsSeen struct {
	Origin watchlist.Country `cbor:"1,keyasint"`
	// Note is the signed log, Proof leads there from the one that was accepted before.
	Note  []byte `cbor:"2,keyasint,omitempty"`
	Proof []byte `cbor:"3,keyasint,omitempty"`
	// With were shown the same log.
	With []watchlist.Country `cbor:"4,keyasint,omitempty"`
	// Reason and Detail say what contradicts, in Other, which the partner signed too; By was
	// shown that, "" for this cluster itself.
	Reason string            `cbor:"5,keyasint,omitempty"`
	Detail string            `cbor:"6,keyasint,omitempty"`
	By     watchlist.Country `cbor:"7,keyasint,omitempty"`
	Other  []byte            `cbor:"8,keyasint,omitempty"`
}

// FeedCosigned notes that the recipient of a feed has verified it up to a size, with its
// signature beside the own one.
type FeedCosigned struct {
	Feed string `cbor:"1,keyasint"`
	Size uint64 `cbor:"2,keyasint"`
	Note []byte `cbor:"3,keyasint"`
	// Epoch is set, and Note is empty, if the recipient has only said over its link that it holds these leaves.
	Epoch uint64 `cbor:"4,keyasint,omitempty"`
}

// FeedTrim notes that the recipient of a feed has shown to hold its first Size leaves. What
// it held a quarter of a year ago is then forgotten here, but for what is still live.
type FeedTrim struct {
	Feed string `cbor:"1,keyasint"`
	Size uint64 `cbor:"2,keyasint"`
}
