package command

// FeedBodies records which version of the bodies the recipient of a feed reads (docs/feed-format.md,
// section 3). Entries whose bodies differ in that version are published again.
type FeedBodies struct {
	Feed    string `cbor:"1,keyasint"`
	Version uint8  `cbor:"2,keyasint"`
}
