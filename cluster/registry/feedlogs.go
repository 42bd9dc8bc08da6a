package registry

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"iter"
	"slices"
	"strconv"

	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// FeedLog says where the leaves of a feed are stored. No leaf names its recipient, so the feeds to edge posts share one log of leaves,
// each under its own id, epoch and keys. The zero value stands for a log under the feed's own number. Others need feature level 11.
type FeedLog struct {
	// ID is the same for all feeds that have the same leaves, and Layers with it.
	ID uint64 `cbor:"1,keyasint,omitempty"`
	// Layers are the prefixes of the leaves' keys. The first is written, and hides the others. Feeds that part ways keep their common
	// layers, so that nothing is copied.
	Layers []uint64 `cbor:"2,keyasint,omitempty"`
	// Swept is up to where the forgotten leaves of a shared log are deleted.
	Swept uint64 `cbor:"3,keyasint,omitempty"`
}

func (f *Feed) number() uint64 {
	n, _ := strconv.ParseUint(string(f.ID[max(len(f.ID)-16, 0):]), 16, 64) // PutFeed refuses a malformed id.
	return n
}

// LogID returns the number that tells the feed's log from others.
func (f *Feed) LogID() uint64 {
	if len(f.Log.Layers) == 0 {
		return f.number()
	}
	return f.Log.ID
}

// ListLayers returns the layers of the feed's log, from the top down. The caller must not change them.
func (f *Feed) ListLayers() []uint64 {
	if len(f.Log.Layers) == 0 {
		return []uint64{f.number()}
	}
	return f.Log.Layers
}

// HasMoved reports whether a post's epoch began with its move to another log, which keeps none of the earlier leaves.
func HasMoved(id feed.ID, fork *feed.Fork) bool {
	return id.Post() != "" && fork != nil && fork.Size == 0
}

// FindCommonLog returns a feed whose log another edge post can share, or nil. It prefers the log of the most posts, and then the longest.
// bodies is the version that the post reads, or 0 for any.
func FindCommonLog(feeds []Feed, bodies uint8) (best *Feed) {
	posts := map[uint64]int{}
	for i := range feeds {
		f := &feeds[i]
		hasWholeList := f.ID.Post() != "" && !f.Ended && f.UnconfirmedAt == 0 && f.Keys.Epoch == f.Epoch
		isReadable := bodies == 0 || f.BodyVersion() == bodies
		if !hasWholeList || !isReadable {
			continue
		}
		posts[f.LogID()]++
		best = cmp.Or(best, f)
		lead := posts[f.LogID()] - posts[best.LogID()]
		winsTie := lead == 0 && f.Size > best.Size
		if lead > 0 || winsTie {
			best = f
		}
	}
	return best
}

// LogTrim returns what all feeds of f's log have forgotten.
func (v *View) LogTrim(f *Feed, feeds []Feed) (FeedTrim, error) {
	least, err := v.FeedTrim(f)
	for i := 0; err == nil && least.Size > 0 && i < len(feeds); i++ {
		if feeds[i].Ended || feeds[i].LogID() != f.LogID() {
			continue
		}
		var other FeedTrim
		other, err = v.FeedTrim(&feeds[i])
		if other.Size < least.Size {
			least = other
		}
	}
	return least, err
}

func makeLayerKey(layer uint64) []byte {
	return binary.BigEndian.AppendUint64(make([]byte, 0, 48), layer)
}

func (f *Feed) leafKey(seq uint64) []byte {
	return binary.BigEndian.AppendUint64(makeLayerKey(f.ListLayers()[0]), seq)
}

func (f *Feed) recordKey(record string) []byte {
	return append(makeLayerKey(f.ListLayers()[0]), record...)
}

// getLayered returns the topmost version of a record of a feed's log.
func (v *View) getLayered(b bucket, f *Feed, key []byte) (r Record, found bool, err error) {
	for _, layer := range f.ListLayers() {
		key = slices.Clone(key) // A transaction remembers the last key that it did not find.
		binary.BigEndian.PutUint64(key, layer)
		if r, found, err = v.get(b, key); found || err != nil {
			break
		}
	}
	return r, found, err
}

// lookUpLeaves is leavesOf for a log of several layers.
func (v *View) lookUpLeaves(f *Feed, from, to uint64) iter.Seq2[uint64, storedLeaf] {
	return func(yield func(uint64, storedLeaf) bool) {
		for seq := from; seq < min(to, f.Size); seq++ {
			k, err := v.FeedLeaf(f, seq)
			if errors.Is(err, watchlist.ErrNotFound) {
				continue // The leaf is forgotten.
			}
			if !yield(seq, storedLeaf{k, err}) || err != nil {
				return
			}
		}
	}
}

// ForgetSeeds deletes a record's seeds from the hidden layers of a feed, so that nobody can test a guess against its former leaves.
func (t *Tx) ForgetSeeds(f *Feed, record string) error {
	hidden := f.ListLayers()[1:]
	for _, layer := range hidden {
		at, known, err := t.FeedRecord(makeLayerFeed(layer), record)
		if err == nil && known {
			err = t.forgetSeedsAt(hidden, at)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// forgetSeedsAt looks for a leaf in each of the layers, because an unfinished merge has moved it ahead of its record's note.
func (t *Tx) forgetSeedsAt(layers []uint64, seq uint64) error {
	for _, layer := range layers {
		f := makeLayerFeed(layer)
		k, err := t.FeedLeaf(f, seq)
		if err == nil && len(k.Seed)+len(k.Salts) > 0 {
			k.Seed, k.Salts = nil, nil
			err = t.PutFeedLeaf(f, seq, k)
		}
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return err
		}
	}
	return nil
}

// makeLayerFeed returns a feed through which one layer is read and written.
func makeLayerFeed(layer uint64) *Feed { return &Feed{Log: FeedLog{Layers: []uint64{layer}}} }

// MergeLayer moves up to limit records of a layer into the one below it, and returns how many it moved.
func (t *Tx) MergeLayer(top, below uint64, limit int) (moved int, _ error) {
	for _, b := range []bucket{bucketFeedLeaves, bucketFeedRecords} {
		var records []Record
		for r, err := range t.scanPrefix(b, makeLayerKey(top)) {
			if err != nil {
				return moved, err
			}
			if moved+len(records) == limit {
				break
			}
			records = append(records, Record{Key: bytes.Clone(r.Key), Value: bytes.Clone(r.Value)})
		}
		for _, r := range records {
			if err := t.put(b, append(makeLayerKey(below), r.Key[8:]...), r.Value); err != nil {
				return moved, err
			}
			if err := t.drop(b, r.Key); err != nil {
				return moved, err
			}
		}
		moved += len(records)
	}
	return moved, nil
}
