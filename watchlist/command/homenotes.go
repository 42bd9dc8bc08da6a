package command

import "vigie/watchlist"

// HomeNotes changes an edge post's copies of its home's notes: it deletes those of Drop, and then stores those of Put.
type HomeNotes struct {
	Drop []watchlist.PostNote `cbor:"1,keyasint,omitempty"`
	Put  []watchlist.PostNote `cbor:"2,keyasint,omitempty"`
}
