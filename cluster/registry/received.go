package registry

import (
	"bytes"
	"encoding/binary"
	"errors"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// Received is what the cluster keeps of a partner's feed beside the records.
type Received struct {
	Origin watchlist.Country `cbor:"1,keyasint"`
	// Feed is the feed's id, "" until anything of one was accepted; Ratchet is the
	// encoded feed.Ratchet.
	Feed    string `cbor:"2,keyasint"`
	Ratchet []byte `cbor:"3,keyasint"`
	// Keys are the newest content keys, the oldest first.
	Keys []ReceivedKey `cbor:"4,keyasint,omitempty"`
	// Live counts the records that the leaves say are live, Entries and Reports the
	// copies that can be found here, Bytes what their bodies take.
	Live    uint64 `cbor:"5,keyasint"`
	Entries uint64 `cbor:"6,keyasint"`
	Reports uint64 `cbor:"7,keyasint"`
	Bytes   uint64 `cbor:"8,keyasint"`
	// VerifiedAt is the time of issue of the newest checkpoint that the copies here
	// agree with as a whole, Due when the origin promised the next one; 0 before the
	// first. HeardAt is when a checkpoint was accepted last. Unix milliseconds.
	VerifiedAt int64 `cbor:"9,keyasint,omitempty"`
	Due        int64 `cbor:"10,keyasint,omitempty"`
	HeardAt    int64 `cbor:"11,keyasint,omitempty"`
	// Quarantine is why nothing of the feed is accepted now, "" when all is well;
	// LastQuarantine is the one before, which is over.
	Quarantine     ReceivedMark `cbor:"12,keyasint,omitzero"`
	LastQuarantine ReceivedMark `cbor:"13,keyasint,omitzero"`
	// Staged is the part that is being staged.
	Staged ReceivedStaged `cbor:"14,keyasint,omitzero"`
	// Removed is set once the partner was removed, until the last copy is deleted.
	Removed *command.ReceivedHeld `cbor:"15,keyasint,omitempty"`
	// Aside counts the live records that can't be used here, AsideLast says why of the
	// last one, and which it is. Revoked counts those that a revocation set took back
	// and whose leaf has not come yet.
	Aside     uint64       `cbor:"16,keyasint,omitempty"`
	AsideLast ReceivedMark `cbor:"17,keyasint,omitzero"`
	Revoked   uint64       `cbor:"18,keyasint,omitempty"`
	// Note is the last accepted checkpoint as its origin signed it.
	Note []byte `cbor:"19,keyasint,omitempty"`
	// Heads is what the origin shows to all of its partners, nil before it was asked.
	Heads *ReceivedHeads `cbor:"20,keyasint,omitempty"`
	// Disclosed is the partner's index up to which its disclosures are here.
	Disclosed uint64 `cbor:"30,keyasint,omitempty"`
	// Duplicates are the merged entries whose copies stay until the entry that replaces them has come. No counter includes them.
	Duplicates []ReceivedDuplicate `cbor:"50,keyasint,omitempty"`
	// IsAwaited tells that the list is deleted because the partner has paired anew, so that its entries may come back.
	IsAwaited bool `cbor:"51,keyasint,omitempty"`
}

// ReceivedDuplicate is a copy that its owner has merged into another entry. Expires is the copy's end date.
type ReceivedDuplicate struct {
	ID      string             `cbor:"1,keyasint"`
	End     watchlist.AlertEnd `cbor:"2,keyasint"`
	Expires int64              `cbor:"3,keyasint"`
}

// ReceivedKey is a content key that the partner gave.
type ReceivedKey struct {
	Epoch      uint64 `cbor:"1,keyasint"`
	Generation uint32 `cbor:"2,keyasint"`
	Key        []byte `cbor:"3,keyasint"`
}

// ReceivedMark says why and since when a feed is in quarantine.
type ReceivedMark struct {
	Reason string `cbor:"1,keyasint,omitempty"`
	Detail string `cbor:"2,keyasint,omitempty"`
	At     int64  `cbor:"3,keyasint,omitempty"`
}

// ReceivedStaged tells how much of a part is staged.
type ReceivedStaged struct {
	Sum  []byte `cbor:"1,keyasint,omitempty"`
	Size uint32 `cbor:"2,keyasint,omitempty"`
	Have uint32 `cbor:"3,keyasint,omitempty"`
}

// ReceivedRecord is what the cluster keeps of one live record of a feed beside its
// copy. Its encoding is the array of its fields.
type ReceivedRecord struct {
	_    struct{} `cbor:",toarray"`
	ID   string
	Kind uint8
	// Hash is that of the record's last leaf.
	Hash []byte
	// From is the first leaf that can take the copy back: one past its own.
	From     uint64
	Revision uint64
	Expires  int64
	// Bytes is what the bodies take, 0 once there is no copy: the record has ended, was
	// revoked by the leaf Revoked of Epoch, or is set aside.
	Bytes   uint32
	Revoked uint64
	Epoch   uint64
	// Aside: the record can't be used here.
	Aside bool
}

// ReceivedChunk is how many bytes of the table of bucket hashes are one value.
const ReceivedChunk = 2048

// Received gives what is kept of a partner's feed, or watchlist.ErrNotFound.
func (v *View) Received(origin watchlist.Country) (Received, error) {
	return ReceivedFeeds.Get(v, origin)
}

// ReceivedBucket gives the live records of one bucket of a feed, in the order of
// their ids.
func (v *View) ReceivedBucket(origin watchlist.Country, bucket int) ([]ReceivedRecord, error) {
	r, found, err := v.get(bucketReceivedRecords, receivedKey(origin, bucket))
	if !found {
		return nil, err
	}
	if records, ok := decodeReceivedBucket(r.Value); ok {
		return records, nil
	}
	return decodeAs[[]ReceivedRecord](bucketReceivedRecords, r)
}

// ReceivedNext gives the first bucket of a feed that has records; ok is false when
// there is none.
func (v *View) ReceivedNext(origin watchlist.Country) (bucket int, records []ReceivedRecord, ok bool, err error) {
	for r, err := range v.scanPrefix(bucketReceivedRecords, receivedPrefix(origin)) {
		if err != nil {
			return 0, nil, false, err
		}
		records, err = decodeAs[[]ReceivedRecord](bucketReceivedRecords, r)
		return int(binary.BigEndian.Uint32(r.Key[len(r.Key)-4:])), records, err == nil, err
	}
	return 0, nil, false, nil
}

// ReceivedChunk gives one part of the table of bucket hashes, nil when none of its
// buckets was ever filled.
func (v *View) ReceivedChunk(origin watchlist.Country, chunk int) ([]byte, error) {
	r, _, err := v.get(bucketReceivedTable, receivedKey(origin, chunk))
	return r.Value, err
}

// ReceivedStaged gives the staged bytes of a feed.
func (v *View) ReceivedStaged(origin watchlist.Country) ([]byte, error) {
	var out []byte
	for r, err := range v.scanPrefix(bucketReceivedPieces, receivedPrefix(origin)) {
		if err != nil {
			return nil, err
		}
		out = append(out, r.Value...)
	}
	return out, nil
}

// PutReceived stores what is kept of a feed.
func (t *Tx) PutReceived(r Received) error { return ReceivedFeeds.put(t, r) }

// DropReceived forgets a feed; its records must be gone.
func (t *Tx) DropReceived(origin watchlist.Country) error {
	if err := t.dropWithPrefix(bucketReceivedTable, receivedPrefix(origin)); err != nil {
		return err
	}
	return t.drop(ReceivedFeeds.bucket, []byte(origin))
}

// PutReceivedBucket stores the live records of a bucket; none removes it.
func (t *Tx) PutReceivedBucket(origin watchlist.Country, bucket int, records []ReceivedRecord) error {
	key := receivedKey(origin, bucket)
	if len(records) == 0 {
		return t.drop(bucketReceivedRecords, key)
	}
	if value, ok := encodeReceivedBucket(records); ok {
		return t.put(bucketReceivedRecords, key, value)
	}
	return t.putAs(bucketReceivedRecords, key, records)
}

// PutReceivedChunk stores one part of the table of bucket hashes.
func (t *Tx) PutReceivedChunk(origin watchlist.Country, chunk int, b []byte) error {
	return t.put(bucketReceivedTable, receivedKey(origin, chunk), b)
}

// PutReceivedPiece stages a piece; number counts them from 0.
func (t *Tx) PutReceivedPiece(origin watchlist.Country, number int, b []byte) error {
	return t.put(bucketReceivedPieces, receivedKey(origin, number), b)
}

// DropReceivedPieces forgets what is staged.
func (t *Tx) DropReceivedPieces(origin watchlist.Country) error {
	return t.dropWithPrefix(bucketReceivedPieces, receivedPrefix(origin))
}

// receivedLeafKey is that of a record of a kind: an id may have been an entry's and be a
// report's now.
func receivedLeafKey(kind feed.Kind, id string) []byte {
	return append([]byte{'0' + byte(kind)}, id...)
}

// ReceivedLeaf gives the leaf that a copy came with, see feed.Change.Proof; ok is false when
// none is kept.
func (v *View) ReceivedLeaf(kind feed.Kind, id string) (it feed.Item, ok bool, err error) {
	r, ok, err := v.get(bucketReceivedLeaves, receivedLeafKey(kind, id))
	if err != nil || !ok {
		return it, false, err
	}
	it, err = decodeAs[feed.Item](bucketReceivedLeaves, r)
	return it, err == nil, err
}

// PutReceivedLeaf stores the leaf that a copy came with.
func (t *Tx) PutReceivedLeaf(it feed.Item) error {
	return t.putAs(bucketReceivedLeaves, receivedLeafKey(it.Leaf.Kind, it.Leaf.Record), it)
}

// DropReceivedLeaf forgets the leaf of a copy; there may be none.
func (t *Tx) DropReceivedLeaf(kind feed.Kind, id string) error {
	return t.drop(bucketReceivedLeaves, receivedLeafKey(kind, id))
}

// DropEntry removes an entry, with what is kept of its earlier versions; there may be none.
func (t *Tx) DropEntry(id watchlist.EntryID) error {
	prefix := []byte(string(id) + "/") // of the records about each of its revisions
	err := errors.Join(t.dropWithPrefix(Exhibits.bucket, prefix), t.dropWithPrefix(bucketEntryChanges, prefix), t.DropReturned(id),
		t.DropSentVersions(id, 0))
	if err != nil {
		return err
	}
	if err := t.drop(bucketEntries, []byte(id)); err != nil {
		return err
	}
	return t.touch(id)
}

// DropReport removes the copy of a partner's reported document; there may be none.
func (t *Tx) DropReport(id watchlist.ReportID) error {
	item := watchlist.EntryID(id)
	return errors.Join(t.drop(bucketReports, []byte(id)), t.DropReturned(item), t.DropSentVersions(item, 0))
}

// dropWithPrefix deletes the records whose keys begin with a prefix.
func (t *Tx) dropWithPrefix(b bucket, prefix []byte) error {
	var keys [][]byte
	for r, err := range t.scanPrefix(b, prefix) {
		if err != nil {
			return err
		}
		keys = append(keys, r.Key)
	}
	for _, k := range keys {
		if err := t.drop(b, k); err != nil {
			return err
		}
	}
	return nil
}

func receivedPrefix(origin watchlist.Country) []byte { return append([]byte(origin), '/') }

// receivedKey is the key of the part of a feed with that number.
func receivedKey(origin watchlist.Country, number int) []byte {
	return binary.BigEndian.AppendUint32(receivedPrefix(origin), uint32(number))
}

// receivedKeyValid reports whether a key has receivedKey's form.
func receivedKeyValid(key []byte) bool {
	at := bytes.IndexByte(key, '/')
	return at > 0 && len(key) == at+5 && watchlist.Country(key[:at]).Valid()
}

// PutCopyEnd is PutAlertEnd for a deleted copy. It keeps a note without a kind too, since the owner may give the kind later.
func (t *Tx) PutCopyEnd(id watchlist.EntryID, end watchlist.AlertEnd) error {
	return t.putAs(bucketEndNotes, []byte(id), endNote{Entry: id, End: end, Block: end.Block})
}

// CopyEnd returns how a deleted copy ended, or watchlist.ErrNotFound if the copy is still here or never was.
func (v *View) CopyEnd(id watchlist.EntryID) (watchlist.AlertEnd, error) {
	note, err := getAs[endNote](v, bucketEndNotes, []byte(id))
	note.End.Block = note.Block
	return note.End, err
}
