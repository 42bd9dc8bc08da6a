package registry

import (
	"bytes"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"iter"
	"math"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// Feed is where the feed to one partner stands. Its leaves, and which of them is the
// last of a record, are kept apart (FeedLeaf, FeedRecord).
type Feed struct {
	ID      feed.ID           `cbor:"1,keyasint"`
	Country watchlist.Country `cbor:"2,keyasint"`
	Epoch   uint64            `cbor:"3,keyasint"`
	Fork    *feed.Fork        `cbor:"4,keyasint,omitempty"`
	// Size is the number of leaves, Frontier what the next ones are appended to, Live
	// the number of records shown.
	Size     uint64   `cbor:"5,keyasint"`
	Frontier [][]byte `cbor:"6,keyasint"`
	Live     uint64   `cbor:"7,keyasint"`
	// Index and Issued are raft index and stamped time of the last leaf or FeedTick,
	// Began that of the first.
	Index  uint64 `cbor:"8,keyasint"`
	Issued int64  `cbor:"9,keyasint"`
	Began  int64  `cbor:"10,keyasint"`
	// Policy is the version of the sharing policy that the feed follows.
	Policy uint64 `cbor:"11,keyasint"`
	// Keys are in force; Wrapped of them is empty, it is with the leaf at KeyAt.
	Keys    command.FeedKeys `cbor:"12,keyasint"`
	KeyAt   uint64           `cbor:"13,keyasint"`
	KeyedAt int64            `cbor:"14,keyasint"`
	// Walk names the bucket whose records are being looked at again, "" for none, and
	// WalkAfter the last id that was.
	Walk      string `cbor:"15,keyasint,omitempty"`
	WalkAfter string `cbor:"16,keyasint,omitempty"`
	// Ended: the partner was removed; the feed is served no more and is deleted part by
	// part.
	Ended bool `cbor:"17,keyasint,omitempty"`
	// Opening: the list has not been published as a whole since the feed, or its epoch,
	// began. Until it has, nothing is served: who asks would take the part for the whole.
	Opening bool `cbor:"18,keyasint,omitempty"`
	// Lost is set when Epoch began since the end of the log was lost.
	Lost *FeedLoss `cbor:"19,keyasint,omitempty"`
	// Cosigned is the newest checkpoint that the recipient has signed beside this country.
	Cosigned *Cosigned `cbor:"20,keyasint,omitempty"`
	// Disclosed is the newest Disclosure.Index of the partner's, 0 for none.
	Disclosed uint64 `cbor:"30,keyasint,omitempty"`
	// Bodies is the version of the bodies that the recipient reads, and BodiesAt when that last
	// changed, in stamped time. Both are 0 until the first change; see BodyVersion.
	Bodies   uint8 `cbor:"31,keyasint,omitempty"`
	BodiesAt int64 `cbor:"32,keyasint,omitempty"`
	// UnconfirmedAt is the stamped time of the restore since which an edge post gets no new records. It is 0 once a person has confirmed
	// the post.
	UnconfirmedAt int64 `cbor:"33,keyasint,omitempty"`
	// OwesSince is the time from which an edge post has still to return what this cluster has lost, or 0.
	OwesSince int64 `cbor:"40,keyasint,omitempty"`
	// BodiesFell tells that the last change of Bodies was to a lower version. It is kept from feature level 11 on.
	BodiesFell bool `cbor:"37,keyasint,omitempty"`
	// Log has the leaves. Entered is how many it had when this feed came to it: they withdraw nothing that the recipient holds.
	Log     FeedLog `cbor:"34,keyasint,omitzero"`
	Entered uint64  `cbor:"35,keyasint,omitempty"`
	// FormerLayers are those of the logs that the feed has left, until they are deleted.
	FormerLayers []uint64 `cbor:"36,keyasint,omitempty"`
	// Confirmed is how far a partner is known to hold the feed. It is kept from feature level 12 on; see FindConfirmed.
	Confirmed FeedPosition `cbor:"38,keyasint,omitzero"`
	// Former is the partner if it was removed. The feed then withdraws all records, and ends once the partner has confirmed that.
	Former *watchlist.Partner `cbor:"39,keyasint,omitempty"`
	// Unpublished are the records that have ended while the feed waited for the keys of a new epoch.
	Unpublished []UnpublishedEnd `cbor:"41,keyasint,omitempty"`
}

// UnpublishedEnd names a record as the expiry queue does, and says how it has ended.
type UnpublishedEnd struct {
	Key string             `cbor:"1,keyasint"`
	End watchlist.AlertEnd `cbor:"2,keyasint,omitzero"`
}

// FeedPosition is a number of leaves in an epoch.
type FeedPosition struct {
	Epoch uint64 `cbor:"1,keyasint"`
	Size  uint64 `cbor:"2,keyasint"`
}

// FindConfirmed returns how far a partner is known to hold the feed.
func (f *Feed) FindConfirmed() FeedPosition {
	if f.Confirmed.Epoch == 0 && f.Cosigned != nil {
		return FeedPosition{Epoch: f.Epoch, Size: f.Cosigned.Size}
	}
	return f.Confirmed
}

// CountHeld returns how many of the feed's present leaves a recipient at a position holds. It has a withdrawal if its leaf is among them.
func (f *Feed) CountHeld(at FeedPosition) uint64 {
	switch {
	case at.Epoch == f.Epoch:
		return max(at.Size, f.Entered)
	case f.Fork != nil && at.Epoch == f.Fork.Epoch:
		return max(min(at.Size, f.Fork.Size), f.Entered) // After a restore, the recipient's later leaves are of another history.
	}
	return f.Entered
}

// BodyVersion is the version of the bodies that the feed is published in.
func (f *Feed) BodyVersion() uint8 { return max(f.Bodies, feed.BodiesV1) }

// Cosigned is a checkpoint that both sides have signed, and when it arrived.
type Cosigned struct {
	Size uint64 `cbor:"1,keyasint"`
	Note []byte `cbor:"2,keyasint"`
	At   int64  `cbor:"3,keyasint"`
}

// FeedLoss says what became of the end of a feed that this cluster lost: its recipient may
// hold leaves behind Fork.Size.
type FeedLoss struct {
	// Policy is the version of the sharing policy that this cluster was left with.
	Policy uint64 `cbor:"1,keyasint"`
	// Size is how many leaves the recipient had when it handed in what it holds, At when
	// that was (stamped); 0 as long as it has not.
	Size uint64 `cbor:"2,keyasint,omitempty"`
	At   int64  `cbor:"3,keyasint,omitempty"`
	// Back counts the records that came back, Ended those that are off the list again since
	// the recipient was shown them no more, Unclear those of which that can't be told, since
	// the policy was another, and Newer those that were changed here meanwhile.
	Back    uint64 `cbor:"4,keyasint,omitempty"`
	Ended   uint64 `cbor:"5,keyasint,omitempty"`
	Unclear uint64 `cbor:"6,keyasint,omitempty"`
	Newer   uint64 `cbor:"7,keyasint,omitempty"`
	// Photos counts those that came back with the records.
	Photos uint64 `cbor:"8,keyasint,omitempty"`
	// AsOf and PolicyLost are as in command.TakeBack. Unread is nil unless some records came without a readable copy.
	AsOf       int64                `cbor:"9,keyasint,omitempty"`
	PolicyLost bool                 `cbor:"10,keyasint,omitempty"`
	Unread     *[]watchlist.EntryID `cbor:"11,keyasint,omitempty"`
	// Leaving counts the records whose Returned.HeldBy names the partner.
	Leaving int `cbor:"13,keyasint,omitempty"`
	// Resumed means that a person has decided to serve the recipient the list as it is.
	Resumed bool `cbor:"12,keyasint,omitempty"`
}

// The buckets that a walk goes through, in this order.
const (
	WalkEntries = BucketEntries
	WalkReports = "reports"
	WalkHits    = "hit_reports"
)

// key is the number in the feed's id, in 8 bytes.
func (f *Feed) key() []byte {
	id := string(f.ID)
	k, err := hex.DecodeString(id[max(len(id)-16, 0):])
	if err != nil || len(k) != 8 {
		return nil // an empty key is refused by put and found by nobody
	}
	return k
}

// Feed returns the feed with an id, or watchlist.ErrNotFound.
func (v *View) Feed(id feed.ID) (Feed, error) {
	return getAs[Feed](v, Feeds.bucket, (&Feed{ID: id}).key())
}

// PutFeed stores where a feed stands.
func (t *Tx) PutFeed(f Feed) error {
	if !f.ID.Valid() {
		return errors.New("registry bucket feeds: malformed id")
	}
	return Feeds.put(t, f)
}

// DropFeed removes a feed whose leaves are gone.
func (t *Tx) DropFeed(f *Feed) error {
	return errors.Join(t.drop(bucketFeedTrims, f.key()), t.drop(Feeds.bucket, f.key()))
}

// FeedLeaf gives a leaf of a feed, or watchlist.ErrNotFound.
func (v *View) FeedLeaf(f *Feed, seq uint64) (feed.Kept, error) {
	r, found, err := v.getLayered(bucketFeedLeaves, f, f.leafKey(seq))
	if err != nil {
		return feed.Kept{}, err
	}
	if !found {
		return feed.Kept{}, notFound(bucketFeedLeaves)
	}
	return decodeAs[feed.Kept](bucketFeedLeaves, r)
}

// PutFeedLeaf stores a leaf.
func (t *Tx) PutFeedLeaf(f *Feed, seq uint64, k feed.Kept) error {
	return t.putAs(bucketFeedLeaves, f.leafKey(seq), k)
}

// FeedLeaves iterates over the leaves from one on, in their order.
// It stops after an error.
func (v *View) FeedLeaves(f *Feed, from uint64) iter.Seq2[feed.Kept, error] {
	return func(yield func(feed.Kept, error) bool) {
		for _, k := range v.leavesOf(f, from, math.MaxUint64) {
			if !yield(k.leaf, k.err) {
				return
			}
		}
	}
}

// TrimFeed deletes up to limit leaves and notes of a feed's top layer, and tells how many there
// were.
func (t *Tx) TrimFeed(f *Feed, limit int) (int, error) {
	n, top := 0, makeLayerKey(f.ListLayers()[0])
	for _, b := range []bucket{bucketFeedLeaves, bucketFeedRecords} {
		bb := t.table(b)
		if bb == nil {
			continue
		}
		var keys [][]byte
		c := bb.Cursor()
		for k, _ := c.Seek(top); k != nil && bytes.HasPrefix(k, top) && n+len(keys) < limit; k, _ = c.Next() {
			keys = append(keys, bytes.Clone(k))
		}
		for _, k := range keys {
			if err := t.drop(b, k); err != nil {
				return n, err
			}
		}
		n += len(keys)
	}
	return n, nil
}

// FeedRecord gives the place of the last leaf of a record, and whether there is one.
func (v *View) FeedRecord(f *Feed, record string) (seq uint64, ok bool, err error) {
	r, ok, err := v.getLayered(bucketFeedRecords, f, f.recordKey(record))
	if err != nil || !ok {
		return 0, false, err
	}
	if len(r.Value) != 8 {
		return 0, false, corrupt(bucketFeedRecords, errors.New("malformed value"))
	}
	return binary.BigEndian.Uint64(r.Value), true, nil
}

// PutFeedRecord notes the last leaf of a record.
func (t *Tx) PutFeedRecord(f *Feed, record string, seq uint64) error {
	return t.put(bucketFeedRecords, f.recordKey(record), binary.BigEndian.AppendUint64(nil, seq))
}

// Walked is one record of a walk: an entry, a reported document or a report on an
// encounter.
type Walked struct {
	ID     string
	Entry  *watchlist.Entry
	Report *watchlist.ReportedDocument
	Hit    *watchlist.HitReport
}

// WalkFrom iterates over the records of one of the buckets above behind the given id, in
// the order of ids. It stops after an error.
func (v *View) WalkFrom(bucketName, after string) iter.Seq2[Walked, error] {
	b, ok := bucketByName(bucketName)
	if !ok {
		b = bucketEntries
	}
	return func(yield func(Walked, error) bool) {
		for r, err := range v.scan(b, []byte(after)) {
			if err == nil && string(r.Key) == after {
				continue
			}
			w := Walked{ID: string(r.Key)}
			switch {
			case err != nil:
			case bucketName == WalkHits:
				w.Hit = new(watchlist.HitReport)
				*w.Hit, err = decodeAs[watchlist.HitReport](b, r)
			case bucketName == WalkReports:
				w.Report = new(watchlist.ReportedDocument)
				*w.Report, err = decodeAs[watchlist.ReportedDocument](b, r)
			default:
				w.Entry, err = decodeAs[*watchlist.Entry](b, r)
			}
			if !yield(w, err) || err != nil {
				return
			}
		}
	}
}
