package command

import (
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// Disclose lets a partner country see more of one entry than the sharing policy grants,
// for instance after a confirmed hit, or ends that. The entry must be in the feed to it.
type Disclose struct {
	To     watchlist.Country `cbor:"1,keyasint"`
	Entry  watchlist.EntryID `cbor:"2,keyasint"`
	Groups sharing.Groups    `cbor:"3,keyasint"`
	Reason string            `cbor:"4,keyasint"`
	// End takes the groups back: what was told stays told, later versions are not.
	End bool `cbor:"5,keyasint,omitempty"`
}

// ReceivedDisclosures takes over groups of fields that a partner discloses. Every node
// checks them against the leaves that it holds.
type ReceivedDisclosures struct {
	// Origin and Feed are as in ReceivedParts.
	Origin watchlist.Country `cbor:"1,keyasint"`
	Feed   string            `cbor:"2,keyasint"`
	// List is as docs/feed-format.md says, section 4.
	List []byte `cbor:"3,keyasint"`
}
