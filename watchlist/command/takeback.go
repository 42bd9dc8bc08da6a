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

	// The fields below need RecoveryLevel.

	// Absent are records that were published again since the loss, and that the recipient does not hold.
	Absent []watchlist.EntryID `cbor:"9,keyasint,omitempty"`
	// Doubted are the records that Unclear counts.
	Doubted []watchlist.EntryID `cbor:"10,keyasint,omitempty"`
	// Unread are records that the recipient holds, and that came without a readable copy.
	Unread []watchlist.EntryID `cbor:"11,keyasint,omitempty"`
	// AsOf is the stamped time of the recipient's checkpoint.
	AsOf int64 `cbor:"12,keyasint,omitempty"`
	// PolicyLost means that the partner was served under a sharing policy that this cluster no longer has.
	PolicyLost bool `cbor:"13,keyasint,omitempty"`
	// Held are records of the state that is left which the partner still holds, and which have left its feed since the loss.
	Held []watchlist.EntryID `cbor:"14,keyasint,omitempty"`
}

// FeedResume is a person's decision to serve a recipient the list as it is now, whatever the recipient held before a loss.
type FeedResume struct {
	// To is a country code, or post/NAME.
	To string `cbor:"1,keyasint"`
}

// LogsLost notes the members of the cluster whose backup was restored.
type LogsLost struct {
	Logs []FormerLog `cbor:"1,keyasint"`
}

// FormerLog names the audit log of a node that is no longer a member.
type FormerLog struct {
	Node watchlist.NodeID `cbor:"1,keyasint"`
	Name string           `cbor:"2,keyasint"`
	// Until is when the node was removed or the backup was restored. Backup is when that backup was made, or 0 for a removed node.
	// Both are Unix milliseconds.
	Until  int64 `cbor:"3,keyasint"`
	Backup int64 `cbor:"4,keyasint,omitempty"`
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
