package registry

import (
	"encoding/binary"
	"errors"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// Idem is what an idempotency key remembers: the request's hash, the stamped
// time of its first try (Unix milliseconds), and the result.
type Idem struct {
	Hash   []byte         `cbor:"1,keyasint,omitempty"`
	At     int64          `cbor:"2,keyasint"`
	Result command.Result `cbor:"3,keyasint"`
}

// Undo is what a batch remembers of one entry: the version before the batch (nil
// when the batch created the entry) and the revision that the batch wrote last. Or it lists the
// entries that one command of the batch created: one of them that the batch has written again
// has a record of its own beside it.
type Undo struct {
	Entry    watchlist.EntryID `cbor:"1,keyasint"`
	Prior    *watchlist.Entry  `cbor:"2,keyasint,omitempty"`
	Revision uint64            `cbor:"3,keyasint"`
	// Created begins with Entry.
	Created []watchlist.EntryID `cbor:"4,keyasint,omitempty"`
}

// id ends the record's key. Lists come before all single entries, whose ids begin with a letter.
func (u *Undo) id() watchlist.EntryID {
	if len(u.Created) > 0 {
		return "+" + u.Entry
	}
	return u.Entry
}

// ReportUndo is the same of one reported document.
type ReportUndo struct {
	Report   watchlist.ReportID          `cbor:"1,keyasint"`
	Prior    *watchlist.ReportedDocument `cbor:"2,keyasint,omitempty"`
	Revision uint64                      `cbor:"3,keyasint"`
}

// Due is one line of the expiry queue: the record Bucket/Key is to be looked at
// when stamped time reaches At. Index and Seq make the line unique: the raft
// index of the command that queued it, and a count within that command; of DueReceived
// they are made of the id, so that a copy has one line.
type Due struct {
	At     int64  `cbor:"-"`
	Index  uint64 `cbor:"-"`
	Seq    uint32 `cbor:"-"`
	Bucket string `cbor:"1,keyasint"`
	Key    []byte `cbor:"2,keyasint"`
}

const dueKeyLen = 8 + 8 + 4

func (d Due) key() []byte {
	// Stamped times are positive, so their order is that of the bytes.
	b := binary.BigEndian.AppendUint64(make([]byte, 0, dueKeyLen), uint64(max(d.At, 0)))
	b = binary.BigEndian.AppendUint64(b, d.Index)
	return binary.BigEndian.AppendUint32(b, d.Seq)
}

func (d *Due) setKey(b []byte) error {
	if len(b) != dueKeyLen {
		return corrupt(bucketExpiry, errors.New("malformed key"))
	}
	d.At = int64(binary.BigEndian.Uint64(b))
	d.Index = binary.BigEndian.Uint64(b[8:])
	d.Seq = binary.BigEndian.Uint32(b[16:])
	return nil
}

// The names of buckets that the expiry queue refers to.
const (
	DueIdem    = "idem"
	DueSession = "sessions"
	DueToken   = "tokens"
	DueBatch   = "batches"
	// DueFeedEnd lines name records that end in the feeds to partners: the bucket of
	// the record, a slash, its id.
	DueFeedEnd = "feed_end"

	DueReceived = "received"
	// DueAdjudication lines name adjudications.
	DueAdjudication = "adjudications"
	// DueClearance lines name clearances.
	DueClearance = "clearances"
	// DueCheckpoint, DueCase and DueExhibit lines name records of these buckets.
	DueCheckpoint = "checkpoints"
	DueCase       = "cases"
	DueExhibit    = "exhibits"
	// DueAccount lines name accounts, DueKey lines API keys, that no longer work.
	DueAccount = "users"
	DueKey     = "apikeys"
	// DueTakenOff lines name the digests of erased entries.
	DueTakenOff = "taken_off"
	// DueJournal lines name decisions of the journal, and DueReturned lines those that edge posts have returned.
	DueJournal  = "journal"
	DueReturned = "returned_decisions"
)

func idemKey(actor, key string) []byte { return append(prefixed([]byte(actor)), key...) }

// NodePosts is what a node's audit checkpoints have told of the posts that it serves. It outlasts the node's membership, because a theft
// may be reported after a removal or a restore.
type NodePosts struct {
	Node watchlist.NodeID `cbor:"1,keyasint"`
	Name string           `cbor:"2,keyasint,omitempty"`
	// Post is the post in the node's configuration, or "".
	Post string `cbor:"3,keyasint,omitempty"`
	// Searches counts by month and post, for the last two months in which the node answered any.
	Searches []watchlist.Tally `cbor:"4,keyasint,omitempty"`
}

// SharingDecision is a sharing policy that was put in force: by whom, when (stamped,
// Unix milliseconds) and at which raft index.
type SharingDecision struct {
	Policy sharing.Policy `cbor:"1,keyasint"`
	By     string         `cbor:"2,keyasint"`
	At     int64          `cbor:"3,keyasint"`
	Index  uint64         `cbor:"4,keyasint"`
}
