package received

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/google/uuid"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// load gives the records of a bucket as they are now. The caller may change them in
// place after it has marked the bucket dirty.
func (t *Taking) load(bucket int) []registry.ReceivedRecord {
	if list, ok := t.buckets[bucket]; ok {
		return list
	}
	list, err := t.store.ReceivedBucket(t.pins.Origin, bucket)
	if err != nil {
		t.broken = errors.Join(t.broken, err)
	}
	t.buckets[bucket] = list
	return list
}

// find gives the place of a record, or the one that it belongs at.
func (t *Taking) find(id string) (bucket, at int, ok bool) {
	bucket = feed.Bucket(id)
	at, ok = slices.BinarySearchFunc(t.load(bucket), id, func(r registry.ReceivedRecord, id string) int { return strings.Compare(r.ID, id) })
	return bucket, at, ok
}

// revision is that of the record here, 0 for none.
func (t *Taking) revision(id string) uint64 {
	if b, i, ok := t.find(id); ok {
		return t.buckets[b][i].Revision
	}
	return 0
}

// record is what is kept of a Put. from is the first leaf that can take it back.
func (t *Taking) record(c *feed.Change, from uint64) *registry.ReceivedRecord {
	size := 256 // what stands around the bodies
	for _, b := range c.Bodies {
		size += len(b)
	}
	return &registry.ReceivedRecord{
		ID: c.Leaf.Record, Kind: uint8(c.Leaf.Kind), Hash: c.Hash, From: from, Revision: c.Leaf.Revision, Expires: c.Leaf.Expires, Bytes: uint32(size),
	}
}

// take puts a record in the place of the one of that id, or removes that for nil. c
// has the copy.
func (t *Taking) take(id string, r *registry.ReceivedRecord, c *feed.Change) error {
	b, i, ok := t.find(id)
	t.dirty[b] = true
	if ok {
		old := &t.buckets[b][i]
		if r != nil && old.Revoked > 0 && old.Epoch == t.r.Epoch && r.From <= old.Revoked {
			r.Revoked, r.Epoch = old.Revoked, old.Epoch // a later leaf is known to take it back
		}
		t.forget(old)
		if r != nil && string(old.Hash) == string(r.Hash) && (old.Bytes > 0 || r.Expires <= t.clock.Now) {
			old.From = r.From // the same leaf, seen again in a bucket
			return nil
		}
		t.end(b, i)
	}
	switch {
	case r == nil && !ok:
		return nil
	case r == nil:
		t.buckets[b], t.State.Live = slices.Delete(t.buckets[b], i, i+1), t.State.Live-1
		return nil
	case !ok:
		t.buckets[b], t.State.Live = slices.Insert(t.buckets[b], i, *r), t.State.Live+1
	}
	if len(t.buckets[b]) > maxBucket {
		return refuse(feed.Flood, "more than is kept of one partner")
	}
	switch {
	case r.Revoked > 0:
		r.Bytes, t.State.Revoked = 0, t.State.Revoked+1
	case r.Expires <= t.clock.Now:
		t.noteEnd(id, watchlist.AlertEnd{Kind: watchlist.EndExpired})
		r.Bytes = 0
	case c.Unfit != "":
		t.setAside(r, c.Unfit)
	case c.Entry != nil && !feed.ExtrasFor(t.r.Feed, t.pins.Bodies).Has(feed.ExtrasOf(c.Entry)),
		c.Report != nil && !feed.ExtrasFor(t.r.Feed, t.pins.Bodies).Has(feed.ExtrasOfReport(c.Report)),
		c.Hit != nil && !feed.ExtrasFor(t.r.Feed, t.pins.Bodies).Has(feed.ExtrasOfHit(c.Hit)):
		// A member of an older release finds an unknown field, and all members must agree.
		t.setAside(r, feed.UnfitRecord)
	case t.State.Bytes+uint64(r.Bytes) > t.pins.Quota:
		t.setAside(r, NoRoom)
	default:
		t.keep(r, c)
	}
	t.buckets[b][i] = *r
	return nil
}

// keep has the copy of a record written.
func (t *Taking) keep(r *registry.ReceivedRecord, c *feed.Change) {
	p, next := place{r.ID, c.Leaf.Kind}, copyOf(c, t.pins.Photos || t.pins.Feed != "")
	next.Ended = t.copies[p].Ended
	if t.pins.Proofs {
		if it, err := c.Proof(next.Entry, next.Report); err == nil {
			next.Proof = &it
		}
	}
	t.copies[p] = next
	t.count(r.Kind, 1)
	t.State.Bytes += uint64(r.Bytes)
}

// setAside keeps a record without a copy: its owner shows it, and it can't be used here.
// What was here of it before is not what the owner says any more, and is gone.
func (t *Taking) setAside(r *registry.ReceivedRecord, why feed.Unfit) {
	r.Bytes, r.Aside, t.State.Aside = 0, true, t.State.Aside+1
	t.State.AsideLast = registry.ReceivedMark{Reason: string(why), Detail: r.ID, At: t.clock.Now}
}

// forget takes a record out of those that are known to be without a copy.
func (t *Taking) forget(r *registry.ReceivedRecord) {
	if r.Aside {
		r.Aside, t.State.Aside = false, t.State.Aside-1
	}
	if r.Revoked > 0 {
		r.Revoked, r.Epoch, t.State.Revoked = 0, 0, t.State.Revoked-1
	}
}

// copyOf makes the copy that is stored. With photos it names those that the owner shows,
// which are fetched when somebody wants to see one; without, nobody looks for any.
func copyOf(c *feed.Change, photos bool) Copy {
	out := Copy{ID: c.Leaf.Record, Kind: c.Leaf.Kind, Entry: c.Entry, Report: c.Report, Hit: c.Hit}
	if out.Entry == nil {
		return out
	}
	for i := range out.Entry.Faces {
		f := &out.Entry.Faces[i]
		if !photos {
			f.Photo = ""
			continue
		}
		f.ID = FaceID(out.Entry.ID, f.ID)
	}
	return out
}

// end deletes the copy of a record, if there is one. The record stays.
func (t *Taking) end(bucket, at int) {
	r := &t.buckets[bucket][at]
	if r.Bytes == 0 {
		return
	}
	t.dirty[bucket] = true
	p := place{r.ID, feed.Kind(r.Kind)}
	before, changed := t.copies[p]
	if !changed {
		before.Ended = r.Expires
	}
	t.copies[p] = Copy{ID: p.id, Kind: p.kind, Ended: before.Ended}
	if r.Expires <= t.clock.Now {
		t.noteEnd(r.ID, watchlist.AlertEnd{Kind: watchlist.EndExpired})
	}
	t.count(r.Kind, -1)
	t.State.Bytes -= uint64(r.Bytes)
	r.Bytes = 0
}

func (t *Taking) count(kind uint8, by int64) {
	n := &t.State.Entries
	switch feed.Kind(kind) {
	case feed.KindReport:
		n = &t.State.Reports
	case feed.KindHit:
		return // none can be found by a search
	}
	*n = uint64(int64(*n) + by)
}

// End deletes the copy of a record whose end has come, and says when the end is if it
// lies ahead; 0 when there is nothing to wait for.
func (t *Taking) End(id string) (later int64) {
	b, i, ok := t.find(id)
	if !ok || t.buckets[b][i].Bytes == 0 {
		return 0
	}
	if at := t.buckets[b][i].Expires; at > t.clock.Now {
		return at
	}
	t.end(b, i)
	return 0
}

// settle hashes the buckets that changed and compares the state root with the signed
// one, once all leaves of the last checkpoint are here.
func (t *Taking) settle() error {
	t.rehash()
	isComplete := false
	h, ok := t.r.HeadCheckpoint()
	if ok && t.r.Size == h.Size && t.r.Epoch == h.Epoch && !t.r.Skip {
		root, err := t.Root()
		if err != nil {
			return err
		}
		if next, err := t.r.Synced(root); err == nil {
			t.r = next
		}
		if !t.r.Unsynced && t.r.CheckState(root) == nil {
			isComplete = true
			t.State.VerifiedAt, t.State.Due = h.Issued, h.Due
			if t.State.Quarantine.Reason != "" {
				t.State.LastQuarantine, t.State.Quarantine = t.State.Quarantine, registry.ReceivedMark{}
			}
		}
	}
	t.settleDuplicates(isComplete)
	if t.broken != nil {
		return t.broken
	}
	var err error
	t.State.Ratchet, err = t.r.Encode()
	return err
}

// rehash brings the table of bucket hashes up to date.
func (t *Taking) rehash() {
	for b := range t.dirty {
		list := t.buckets[b]
		hashes := make([][]byte, len(list))
		for i := range list {
			hashes[i] = list[i].Hash
		}
		copy(t.chunk(b / perChunk)[b%perChunk*sha256.Size:], feed.BucketHash(hashes))
	}
}

// Root is the state root of what is held.
func (t *Taking) Root() ([]byte, error) {
	table := make([]byte, 0, feed.Buckets*sha256.Size)
	for n := range feed.Buckets / perChunk {
		c, ok := t.chunks[n]
		if !ok {
			c = t.stored(n)
		}
		table = append(table, c...)
	}
	if t.broken != nil {
		return nil, t.broken
	}
	return feed.TableRoot(table)
}

// perChunk is how many bucket hashes one stored part of the table has.
const perChunk = registry.ReceivedChunk / sha256.Size

// chunk gives a part of the table to write in.
func (t *Taking) chunk(n int) []byte {
	if c, ok := t.chunks[n]; ok {
		return c
	}
	c := t.stored(n)
	t.chunks[n] = c
	return c
}

func (t *Taking) stored(n int) []byte {
	b, err := storedChunk(t.store, t.pins.Origin, n)
	if err != nil {
		t.broken = errors.Join(t.broken, err)
		return make([]byte, registry.ReceivedChunk)
	}
	return b
}

func storedChunk(s Store, origin watchlist.Country, n int) ([]byte, error) {
	b, err := s.ReceivedChunk(origin, n)
	if err != nil || len(b) == registry.ReceivedChunk {
		return b, err
	}
	return bytes.Repeat(feed.BucketHash(nil), perChunk), nil
}

// Table is the table of bucket hashes of what is held of a partner.
func Table(s Store, origin watchlist.Country) ([]byte, error) {
	out := make([]byte, 0, feed.Buckets*sha256.Size)
	for n := range feed.Buckets / perChunk {
		c, err := storedChunk(s, origin, n)
		if err != nil {
			return nil, fmt.Errorf("received: %w", err)
		}
		out = append(out, c...)
	}
	return out, nil
}

// FaceID names the face of a copy by a UUID, which the API asks for: a feed names it by
// place.
func FaceID(e watchlist.EntryID, place string) string {
	return uuid.NewSHA1(uuid.NameSpaceOID, []byte(string(e)+"/"+place)).String()
}
