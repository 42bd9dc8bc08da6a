package received

import (
	"fmt"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// HeldBucket gives one bucket of what is held of a feed, for its origin to have back. size is how many leaves the origin has left:
// what it has itself is elided, and so is a record without a copy here.
func HeldBucket(
	v *registry.View, origin watchlist.Country, table *feed.TableProver, bucket int, size uint64,
) (b feed.HeldBucket, err error) {
	b.Number = bucket
	if b.Proof, err = table.Proof(bucket); err != nil {
		return b, err
	}
	list, err := v.ReceivedBucket(origin, bucket)
	b.Records = make([]feed.HeldRecord, 0, len(list))
	for i := 0; err == nil && i < len(list); i++ {
		r := &list[i]
		it := feed.Elide(r.Hash)
		if r.From > size && r.Bytes > 0 {
			if it, err = proved(v, r); err != nil {
				return b, fmt.Errorf("received: %w", err)
			}
		}
		b.Records = append(b.Records, feed.HeldRecord{ID: r.ID, Item: it})
	}
	return b, err
}

// proved gives the leaf that a copy came with, elided where none is kept.
func proved(v *registry.View, r *registry.ReceivedRecord) (feed.Item, error) {
	kind := feed.Kind(r.Kind)
	it, ok, err := v.ReceivedLeaf(kind, r.ID)
	if err != nil || !ok {
		return feed.Elide(r.Hash), err
	}
	if kind == feed.KindHit {
		return it.Restore(nil, nil)
	}
	sent, err := v.SentCopy(watchlist.EntryID(r.ID))
	if err != nil || (sent.Entry == nil && sent.Report == nil) {
		return feed.Elide(r.Hash), err
	}
	return it.Restore(sent.Entry, sent.Report)
}
