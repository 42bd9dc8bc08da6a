package command

import "vigie/watchlist"

// The commands of the receiver of a partner's feed. What the partner signed is in them
// as it came: every node checks signatures, proofs and digests by itself before
// anything counts.

// ReceivedParts takes over parts of a partner's feed, all of them or none, in their
// order and in one transaction. What is refused changes nothing.
type ReceivedParts struct {
	// Origin is the partner. Feed is the feed's id, so that a part for a feed that was
	// paired anew since is refused; the first parts of a feed pin it.
	Origin watchlist.Country `cbor:"1,keyasint"`
	Feed   string            `cbor:"2,keyasint"`
	Parts  []ReceivedPart    `cbor:"3,keyasint"`
	// ClockTrusted: other nodes' clocks agree with the time of this command.
	ClockTrusted bool `cbor:"4,keyasint,omitempty"`
}

// ReceivedPart is one part of a feed as it came from the network or in a file.
type ReceivedPart struct {
	// Type is that of a part of a container (docs/feed-format.md, section 11).
	Type uint8 `cbor:"1,keyasint"`
	// Data is the part. When it is too long for one command it was staged before, and
	// Staged is its SHA-256.
	Data   []byte `cbor:"2,keyasint,omitempty"`
	Staged []byte `cbor:"3,keyasint,omitempty"`
	// Proof is the proof that belongs to it, hash after hash.
	Proof []byte `cbor:"4,keyasint,omitempty"`
}

// ReceivedPiece stages a piece of a part that is too long for one command. Pieces come
// in order; the first one of a part takes the place of what was staged before.
type ReceivedPiece struct {
	Origin watchlist.Country `cbor:"1,keyasint"`
	// Sum is the SHA-256 of the whole part, Size its length in bytes.
	Sum    []byte `cbor:"2,keyasint"`
	Size   uint32 `cbor:"3,keyasint"`
	Offset uint32 `cbor:"4,keyasint"`
	Data   []byte `cbor:"5,keyasint"`
}

// ReceivedMark puts a partner's feed in quarantine for a reason, or out of it ("").
// Nothing else of the feed changes.
type ReceivedMark struct {
	Origin watchlist.Country `cbor:"1,keyasint"`
	Reason string            `cbor:"2,keyasint,omitempty"`
	Detail string            `cbor:"3,keyasint,omitempty"`
}

// ReceivedPurge deletes what is left of the list of a partner that was removed, some
// thousand records at a time: send it again until Result.More is false.
type ReceivedPurge struct {
	Origin watchlist.Country `cbor:"1,keyasint"`
}
