package command

// FeedBodies records which version of the bodies the recipient of a feed reads (docs/feed-format.md,
// section 3). Entries whose bodies differ in that version are published again.
type FeedBodies struct {
	Feed    string `cbor:"1,keyasint"`
	Version uint8  `cbor:"2,keyasint"`
	// IsNew tells that the recipient is an edge post that has fetched nothing yet. It needs StopsLevel.
	IsNew bool `cbor:"3,keyasint,omitempty"`
}
