package list

import (
	"bytes"
	"context"

	"vigie/cluster/registry"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/list/takenoff"
)

// loadTakenOff returns those whom a service has taken off, for a file of the given list. parts are those of all merged entries.
func (s *Imports) loadTakenOff(
	ctx context.Context, origin watchlist.Origin, list watchlist.Source, withdrawn []*listing.Row,
	parts map[watchlist.EntryID][]watchlist.MergedPart,
) (*takenoff.Index, error) {
	key, err := registry.DigestKey.Get(s.Registry)
	if err != nil {
		return nil, err
	}
	index := takenoff.NewIndex(key, origin, list)
	for _, r := range withdrawn {
		digests, err := s.digestWithdrawn(ctx, r, key, parts[r.ID])
		if err != nil {
			return nil, err
		}
		index.Add(r.ID, digests)
	}
	// The erased are read after the withdrawn, so that an erasure in between hides nobody.
	erased, keyNow, err := s.Registry.TakenOff()
	if err == nil && !bytes.Equal(key, keyNow) {
		return s.loadTakenOff(ctx, origin, list, withdrawn, parts) // The first erasure has just made the key.
	}
	for _, x := range erased {
		index.Add(x.Entry, x.Digests)
	}
	return index, err
}

// digestWithdrawn returns the digests of a withdrawn entry. Its row keeps them, since entry and history change only with the row. Parts
// are stored apart, so a merged entry is read each time.
func (s *Imports) digestWithdrawn(ctx context.Context, r *listing.Row, key []byte, parts []watchlist.MergedPart) ([]uint64, error) {
	if kept := r.TakenOff.Load(); kept != nil && bytes.Equal(kept.Key, key) && len(parts) == 0 {
		return kept.Values, nil
	}
	e, err := s.Registry.FindEntry(r.ID)
	if e == nil {
		return nil, err
	}
	history, err := s.Registry.EntryChanges(r.ID)
	if err != nil {
		return nil, err
	}
	digests := takenoff.Digest(key, e, history, parts)
	if len(parts) == 0 {
		r.TakenOff.Store(&listing.Digests{Key: key, Values: digests})
	}
	return digests, ctx.Err()
}

// pickWithdrawn returns the rows of a group if they are withdrawn.
func pickWithdrawn(g listing.Group) []*listing.Row {
	if g.Kind().Status != watchlist.StatusWithdrawn {
		return nil
	}
	return g
}
