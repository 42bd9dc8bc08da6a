package command

import (
	"crypto/sha256"
	"encoding/binary"

	"vigie/watchlist"
)

// PostReturn is one part of what an edge post returns to a home that has gone back in time.
type PostReturn struct {
	// Feed is the post's. The home sets it.
	Feed string `cbor:"1,keyasint"`
	// Records are the post's copies, as its home had sent them. The records of a stop come in one part.
	Records   []watchlist.Adjudication     `cbor:"2,keyasint,omitempty"`
	Decisions []watchlist.ReturnedDecision `cbor:"3,keyasint,omitempty"`
	// IsLast ends the return. That part has Clearances: DigestClearance of each that the post holds, or nil if they are too many.
	IsLast     bool      `cbor:"4,keyasint,omitempty"`
	Clearances *[]uint32 `cbor:"5,keyasint,omitempty"`
}

// DigestClearance returns a short name of a clearance. A later clearance on the same record has another.
func DigestClearance(c *watchlist.Clearance) uint32 {
	sum := sha256.Sum256(append([]byte(c.Adjudication), c.Salt...))
	return binary.BigEndian.Uint32(sum[:])
}
