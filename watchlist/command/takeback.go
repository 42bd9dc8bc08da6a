package command

import (
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// FeedsLost notes that the end of this cluster's log is lost: in the epoch that has just
// begun, the recipients of its feeds are asked for what they hold beyond it.
type FeedsLost struct{}

// TakeBack takes records of this country back from the recipient of a feed whose end was
// lost. Whoever proposes it has verified that this country signed them.
type TakeBack struct {
	Feed string `cbor:"1,keyasint"`
	// Entries, Reports and Hits were live in the feed, and are not here as they were.
	Entries []ReturnedEntry              `cbor:"2,keyasint,omitempty"`
	Reports []watchlist.ReportedDocument `cbor:"3,keyasint,omitempty"`
	Hits    []watchlist.HitReport        `cbor:"4,keyasint,omitempty"`
	// Ended are entries and reported documents that are live here and were taken out of the
	// feed: withdrawn, suspended, erased, or no longer releasable to the recipient.
	Ended []watchlist.EntryID `cbor:"5,keyasint,omitempty"`
	// Unclear counts those that may have been taken out by a sharing policy that was lost.
	Unclear uint64 `cbor:"6,keyasint,omitempty"`
	// Size comes with the last part: how many leaves the recipient had.
	Size uint64 `cbor:"7,keyasint,omitempty"`
	// Photos: what the faces of Entries name is noted as missing until PhotosBack, and feeds
	// that show an entry again at the same revision get another leaf. Logs of earlier builds
	// have commands without it.
	Photos bool `cbor:"8,keyasint,omitempty"`
}

// PhotosBack gives entries that came back their photos, which the recipient of a feed has
// handed in, or which were here still. The photos are on a majority of the voters before.
type PhotosBack struct {
	Feed   string      `cbor:"1,keyasint"`
	Photos []PhotoBack `cbor:"2,keyasint"`
}

// PhotoBack is a photo that an entry names since it came back.
type PhotoBack struct {
	Entry watchlist.EntryID `cbor:"1,keyasint"`
	Photo watchlist.BlobID  `cbor:"2,keyasint"`
}

// ReturnedEntry is an entry as the recipient saw it: what is in none of Groups is empty.
type ReturnedEntry struct {
	Entry  watchlist.Entry `cbor:"1,keyasint"`
	Groups sharing.Groups  `cbor:"2,keyasint"`
}
