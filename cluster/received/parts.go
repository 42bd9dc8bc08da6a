package received

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// staged gives the bytes that were staged, if they are whole and the right ones.
func (t *Taking) staged(sum []byte) ([]byte, error) {
	s := t.State.Staged
	if !bytes.Equal(sum, s.Sum) || s.Have != s.Size {
		return nil, refuse(feed.Gap, "the part is not staged")
	}
	b, err := t.store.ReceivedStaged(t.pins.Origin)
	if err != nil {
		t.broken = err
		return nil, err
	}
	if got := sha256.Sum256(b); !bytes.Equal(got[:], sum) {
		return nil, refuse(feed.Malformed, "staged pieces")
	}
	return b, nil
}

func (t *Taking) checkpoint(b []byte, proof [][]byte) error {
	limits := feed.DefaultLimits()
	limits.SetBack = t.pins.setBack
	// A home gives a post's feed another log at the post's first request, within the epoch. A backup from before that names a fork in the
	// former log. The home asks a post in its first epoch for all that differs, and a post without a whole list has nothing to lose.
	limits.AnyFork = t.pins.beginsAgain && (t.r.Epoch == 1 || t.State.VerifiedAt == 0)
	next, _, err := t.r.AcceptCheckpoint(b, proof, t.clock, limits)
	if err != nil {
		return err
	}
	t.r, t.State.HeardAt = next, t.clock.Now
	if t.pins.Proofs {
		t.State.Note = b
	}
	return nil
}

// key opens a wrapped content key, which stands behind its generation. It belongs to
// the epoch of the checkpoint that was accepted last.
func (t *Taking) key(b []byte) error {
	h, ok := t.r.HeadCheckpoint()
	if !ok || len(b) < 4 {
		return refuse(feed.Malformed, "a content key before any checkpoint")
	}
	generation := binary.BigEndian.Uint32(b)
	key, err := feed.UnwrapKey(t.pins.Recipient, t.r.Feed, h.Epoch, generation, b[4:])
	if err != nil && len(t.pins.formerRecipient) > 0 {
		key, err = feed.UnwrapKey(t.pins.formerRecipient, t.r.Feed, h.Epoch, generation, b[4:])
	}
	if err != nil {
		return err
	}
	keys := slices.DeleteFunc(slices.Clone(t.State.Keys), func(k registry.ReceivedKey) bool { return k.Epoch == h.Epoch && k.Generation == generation })
	keys = append(keys, registry.ReceivedKey{Epoch: h.Epoch, Generation: generation, Key: key})
	t.State.Keys = keys[max(0, len(keys)-maxKeys):]
	return nil
}

// keys are the content keys of the epoch of the last checkpoint.
func (t *Taking) keys() feed.ContentKeys {
	h, _ := t.r.HeadCheckpoint()
	out := feed.ContentKeys{}
	for _, k := range t.State.Keys {
		if k.Epoch == h.Epoch {
			out[k.Generation] = k.Key
		}
	}
	return out
}

func (t *Taking) frame(b []byte, proof [][]byte) error {
	c, err := codec()
	if err != nil {
		t.broken = err
		return err
	}
	next, changes, err := t.r.AcceptFrame(c, b, t.keys(), proof, t.revision)
	if err != nil {
		return err
	}
	t.r = next
	for i := range changes {
		if err := t.change(&changes[i]); err != nil {
			return err
		}
	}
	return nil
}

// change takes one leaf over.
func (t *Taking) change(c *feed.Change) error {
	switch {
	case c.Elided || c.Leaf.Record == "":
		return nil
	case c.Leaf.Type == feed.Tombstone:
		t.HasTombstone = t.HasTombstone || c.Leaf.Kind == feed.KindEntry
		return t.take(c.Leaf.Record, nil, nil)
	}
	return t.take(c.Leaf.Record, t.record(c, c.Seq+1), c)
}

// table empties the buckets that the partner's table of bucket hashes says are empty,
// about maxRevoked records in one call.
func (t *Taking) table(b []byte) error {
	if err := t.r.AcceptTable(b); err != nil {
		return err
	}
	if h, _ := t.r.HeadCheckpoint(); t.r.Skip || t.r.Size != h.Size {
		return refuse(feed.NeedsState, "leaves or a frontier come first")
	}
	empty, gone := feed.BucketHash(nil), 0
	for n := range feed.Buckets {
		if !bytes.Equal(b[n*sha256.Size:(n+1)*sha256.Size], empty) {
			continue
		}
		list := slices.Clone(t.load(n))
		if gone > 0 && gone+len(list) > maxRevoked {
			t.More = true
			return nil
		}
		gone += len(list)
		for _, old := range list {
			if err := t.take(old.ID, nil, nil); err != nil {
				return err
			}
		}
	}
	return nil
}

// bucket makes one bucket hold what the partner's holds.
func (t *Taking) bucket(b []byte, proof [][]byte) error {
	c, err := codec()
	if err != nil {
		t.broken = err
		return err
	}
	if len(proof) == 0 {
		return refuse(feed.Malformed, "a bucket without its proof")
	}
	n, changes, err := t.r.AcceptBucket(c, b, t.keys(), proof, nil)
	if err != nil {
		return err
	}
	if len(changes) > maxBucket {
		return refuse(feed.Flood, "records of one bucket")
	}
	want := map[string]bool{}
	for i := range changes {
		want[changes[i].Leaf.Record] = true
	}
	for _, old := range slices.Clone(t.load(n)) {
		if !want[old.ID] {
			if err := t.take(old.ID, nil, nil); err != nil {
				return err
			}
		}
	}
	for i := range changes {
		if err := t.take(changes[i].Leaf.Record, t.record(&changes[i], t.r.Size), &changes[i]); err != nil {
			return err
		}
	}
	return nil
}

// revocations takes copies back that a set names, at most maxRevoked in one call. The
// records stay live until the leaves say the same: the state root counts them.
func (t *Taking) revocations(b []byte) error {
	c, err := codec()
	if err != nil {
		t.broken = err
		return err
	}
	if feed.HasEnds(b) && t.pins.Bodies < feed.ReadSetVersion(b) {
		return refuse(feed.Malformed, "revocations") // A member of an older release says so, and all members must agree.
	}
	set, err := t.r.AcceptRevocations(c, b, t.keys())
	if err != nil {
		return err
	}
	// An edge post may have been moved to another log, so the places that its copies came from tell nothing.
	isOtherHistory := t.r.Skip || (t.r.Feed.Post() != "" && t.pins.Bodies >= feed.BodiesV5)
	n := 0
	for _, r := range set.Records {
		if r.Grounds != (feed.Grounds{}) {
			t.Grounds[watchlist.EntryID(r.Record)] = r.Grounds
		}
		at, i, ok := t.find(r.Record)
		if !ok {
			t.noteLateEnd(r)
			continue
		}
		// After a cut, the leaves that copies came with were of another history.
		here := &t.buckets[at][i]
		if here.Revoked == r.Seq && here.Epoch == set.Epoch || here.From > r.Seq && !isOtherHistory {
			continue
		}
		if n++; n > maxRevoked {
			t.More = true
			return nil
		}
		t.revokeCopy(at, i, r)
		t.forget(here)
		here.Revoked, here.Epoch, t.dirty[at] = r.Seq, set.Epoch, true
		t.State.Revoked++
	}
	return nil
}
