package list

import (
	"cmp"
	"context"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
)

// OwnList is what an edition is compared with.
type OwnList struct {
	// Live has the entries that have not ended, and the parts of those that were merged.
	Live     []*edition.Stored
	TakenOff *takenoff.Index
}

// LoadOwnList reads a service's entries, and who was taken off, for the rows of the given list.
func (s *Imports) LoadOwnList(ctx context.Context, origin watchlist.Origin, list watchlist.Source) (own OwnList, _ error) {
	allParts, err := registry.MergedParts.List(s.Registry)
	if err != nil {
		return own, err
	}
	parts := map[watchlist.EntryID][]watchlist.MergedPart{}
	for _, p := range allParts {
		parts[p.Into] = append(parts[p.Into], p)
	}
	var withdrawn []*watchlist.Entry
	now := s.Cluster.Now().UnixMilli()
	for e, err := range s.Registry.EachEntry(ctx, func(e *watchlist.Entry) bool {
		return SameOwner(s.Cluster, e.Origin, origin)
	}) {
		switch {
		case err != nil:
			return own, err
		case e.Status == watchlist.StatusWithdrawn:
			withdrawn = append(withdrawn, e)
		case !e.Ended(now):
			stored := edition.Summarise(e, parts[e.ID])
			if stored[0].Former, err = s.listFormer(e, list); err != nil {
				return own, err
			}
			own.Live = append(own.Live, stored...)
		}
	}
	// The digests are read after the entries, so that an erasure in between hides nobody.
	erased, key, err := s.Registry.TakenOff()
	if err != nil {
		return own, err
	}
	own.TakenOff = takenoff.NewIndex(key, origin, list)
	for _, x := range erased {
		own.TakenOff.Add(x.Entry, x.Digests)
	}
	for _, e := range withdrawn {
		history, err := s.Registry.EntryChanges(e.ID)
		if err != nil {
			return own, err
		}
		own.TakenOff.Add(e.ID, takenoff.Digest(key, e, history, parts[e.ID]))
	}
	return own, nil
}

// ListOfficeEntries returns a service's entries that belong to an office's list and have not ended.
func (s *Imports) ListOfficeEntries(ctx context.Context, origin watchlist.Origin) (live []*edition.Stored, _ error) {
	now := s.Cluster.Now().UnixMilli()
	for e, err := range s.Registry.EachEntry(ctx, func(e *watchlist.Entry) bool {
		return e.Source.Format == watchlist.SourceOffice && !e.Ended(now) && SameOwner(s.Cluster, e.Origin, origin)
	}) {
		if err != nil {
			return nil, err
		}
		live = append(live, edition.Summarise(e, nil)...)
	}
	return live, nil
}

// listFormer returns the earlier identities of an office's entry that was corrected, if its list is the given one or has no name.
func (s *Imports) listFormer(e *watchlist.Entry, list watchlist.Source) (former []listfile.Identity, _ error) {
	if e.Corrected.Revision <= 1 || list.ID == "" || cmp.Or(e.Source, list) != list {
		return nil, nil
	}
	changes, err := s.Registry.EntryChanges(e.ID)
	for _, c := range changes {
		if c.Before != nil {
			former = append(former, listfile.IdentityOf(c.Before))
		}
	}
	isSame := func(a, b listfile.Identity) bool {
		return a.Name == b.Name && a.Birth == b.Birth && a.CaseReference == b.CaseReference
	}
	return slices.CompactFunc(former, isSame), err
}
