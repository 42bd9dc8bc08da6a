package list

import (
	"cmp"
	"context"
	"iter"
	"slices"

	"vigie/cluster/registry"
	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
)

// OwnList is what an edition is compared with.
type OwnList struct {
	// Live has the entries that have not ended and can bear on the file, and the parts of those that were merged.
	Live     []*edition.Stored
	TakenOff *takenoff.Index
}

// ListOwnGroups returns the rows of a service's entries.
func (s *Imports) ListOwnGroups(origin watchlist.Origin) []listing.Group {
	return slices.DeleteFunc(s.Listing.ListGroups(), func(g listing.Group) bool { return !SameOwner(s.Cluster, g.Kind().Origin, origin) })
}

// readPage is how many entries are held in memory at once.
const readPage = 256

// EachEntry yields the entries of some rows, but for those that were erased meanwhile.
func (s *Imports) EachEntry(ctx context.Context, rows []*listing.Row) iter.Seq2[*watchlist.Entry, error] {
	return func(yield func(*watchlist.Entry, error) bool) {
		for page := range slices.Chunk(rows, readPage) {
			entries, err := s.Registry.ReadEntries(listing.ListIDs(page))
			if err := cmp.Or(err, ctx.Err()); err != nil {
				yield(nil, err)
				return
			}
			for _, e := range entries {
				if e != nil && !yield(e, nil) {
					return
				}
			}
		}
	}
}

// CountLists counts the entries that have not ended in each of a service's office lists.
func (s *Imports) CountLists(origin watchlist.Origin) map[string]int {
	now, sizes := s.Cluster.Now().UnixMilli(), map[string]int{}
	for _, g := range s.ListOwnGroups(origin) {
		if source, live := g[0].Making.Value().Source, g.SkipEnded(now); source.Format == watchlist.SourceOffice && len(live) > 0 {
			sizes[source.ID] += len(live)
		}
	}
	return sizes
}

// sift summarises the entries of the needed rows, and those of a service that a sieve takes. It returns them by id.
func (s *Imports) sift(
	ctx context.Context, origin watchlist.Origin, sieve *edition.Sieve, needed []*listing.Row,
	summarise func(*watchlist.Entry) ([]*edition.Stored, error),
) (all []*edition.Stored, _ error) {
	picker := rowPicker{
		listing: s.Listing, groups: s.ListOwnGroups(origin), sieve: sieve, now: s.Cluster.Now().UnixMilli(),
		isOwn:   func(r *listing.Row) bool { return SameOwner(s.Cluster, r.Kind.Value().Origin, origin) },
		isTaken: map[watchlist.EntryID]bool{},
	}
	for _, r := range needed {
		picker.take(r)
	}
	for {
		taken, isAll := picker.pickMore()
		known := len(all)
		for e, err := range s.EachEntry(ctx, taken) {
			if err != nil {
				return nil, err
			}
			stored, err := summarise(e)
			if err != nil {
				return nil, err
			}
			all = append(all, stored...)
		}
		if isAll || !sieve.Learn(all[known:]) {
			slices.SortStableFunc(all, func(a, b *edition.Stored) int { return cmp.Compare(a.ID, b.ID) })
			return all, nil
		}
	}
}

// LoadOwnList reads those of a service's entries that a sieve takes, and who was taken off, for a file of the given list.
func (s *Imports) LoadOwnList(
	ctx context.Context, origin watchlist.Origin, list watchlist.Source, sieve *edition.Sieve,
) (own OwnList, _ error) {
	allParts, err := registry.MergedParts.List(s.Registry)
	if err != nil {
		return own, err
	}
	parts := map[watchlist.EntryID][]watchlist.MergedPart{}
	var merged, withdrawn []*listing.Row
	for _, p := range allParts {
		parts[p.Into] = append(parts[p.Into], p)
		if r := s.Listing.FindRow(p.Into); r != nil {
			merged = append(merged, r)
		}
	}
	now := s.Cluster.Now().UnixMilli()
	summarise := func(e *watchlist.Entry) (stored []*edition.Stored, err error) {
		if e.Status == watchlist.StatusWithdrawn {
			withdrawn = append(withdrawn, listing.NewRow(e)) // The listing may not know yet.
		}
		if e.Ended(now) {
			return nil, nil
		}
		stored = edition.Summarise(e, parts[e.ID])
		// With any history, a row that repeats the entry may still change what the list is known to have sent.
		if e.Revision == 1 && stored[0].Batch != "" && e.Person == "" && e.Source == list {
			sent, err := registry.SentVersions.ListOf(s.Registry, e.ID)
			if err != nil {
				return nil, err
			}
			if len(sent) == 0 {
				stored[0].Digest = listfile.DigestEntry(e)
			}
		}
		stored[0].Former, err = s.listFormer(e, list)
		return stored, err
	}
	if own.Live, err = s.sift(ctx, origin, sieve, merged, summarise); err != nil {
		return own, err
	}
	// Who was taken off is read after the others, so that a withdrawal in between hides nobody.
	for _, g := range s.ListOwnGroups(origin) {
		withdrawn = append(withdrawn, pickWithdrawn(g)...)
	}
	own.TakenOff, err = s.loadTakenOff(ctx, origin, list, withdrawn, parts)
	return own, err
}

// ProposeList returns the one of a service's lists that has a file's persons, or a new one; see edition.ProposeList.
func (s *Imports) ProposeList(
	ctx context.Context, origin watchlist.Origin, persons []listfile.Identity, stem string,
) (listfile.Proposal, error) {
	live, err := s.sift(ctx, origin, edition.NewSieve(persons, "", true), nil,
		func(e *watchlist.Entry) ([]*edition.Stored, error) { return edition.Summarise(e, nil), nil })
	return edition.ProposeList(persons, live, s.CountLists(origin), stem), err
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
