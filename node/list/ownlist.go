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

// ListOwnRows returns the rows of a service's entries, by id.
func (s *Imports) ListOwnRows(origin watchlist.Origin) []*listing.Row {
	all := s.Listing.ListRows(listing.ByID)
	own := make([]*listing.Row, 0, len(all))
	for run := range listing.SplitRuns(all) {
		if SameOwner(s.Cluster, run[0].Kind.Value().Origin, origin) {
			own = append(own, run...)
		}
	}
	return own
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

// CountLists counts the entries that have not ended in each office's list, among some rows.
func (s *Imports) CountLists(rows []*listing.Row) map[string]int {
	now, sizes := s.Cluster.Now().UnixMilli(), map[string]int{}
	for run := range listing.SplitRuns(rows) {
		if source := run[0].Making.Value().Source; source.Format == watchlist.SourceOffice && !run[0].Ended(now) {
			sizes[source.ID] += len(run)
		}
	}
	return sizes
}

// sift summarises the entries of those rows that a sieve takes or that isNeeded accepts, and returns them by id.
func (s *Imports) sift(
	ctx context.Context, rows []*listing.Row, sieve *edition.Sieve, isNeeded func(*listing.Row) bool,
	summarise func(*watchlist.Entry) ([]*edition.Stored, error),
) (all []*edition.Stored, _ error) {
	now := s.Cluster.Now().UnixMilli()
	isTaken := make([]bool, len(rows))
	for left := len(rows); ; {
		var taken []*listing.Row
		for i, r := range rows {
			if !isTaken[i] && (isNeeded(r) || !r.Ended(now) && sieve.Takes(r.Making, r.Keys)) {
				taken, isTaken[i] = append(taken, r), true
			}
		}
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
		if left -= len(taken); left == 0 || !sieve.Learn(all[known:]) {
			slices.SortStableFunc(all, func(a, b *edition.Stored) int { return cmp.Compare(a.ID, b.ID) })
			return all, nil
		}
	}
}

// LoadOwnList reads those of a service's rows that a sieve takes, and who was taken off, for a file of the given list.
func (s *Imports) LoadOwnList(
	ctx context.Context, origin watchlist.Origin, rows []*listing.Row, list watchlist.Source, sieve *edition.Sieve,
) (own OwnList, _ error) {
	allParts, errParts := registry.MergedParts.List(s.Registry)
	allSent, errSent := registry.SentVersions.List(s.Registry)
	if err := cmp.Or(errParts, errSent); err != nil {
		return own, err
	}
	parts, hasSent := map[watchlist.EntryID][]watchlist.MergedPart{}, map[watchlist.EntryID]bool{}
	for _, p := range allParts {
		parts[p.Into] = append(parts[p.Into], p)
	}
	for _, sent := range allSent {
		hasSent[sent.Item] = true
	}
	isNeeded := func(r *listing.Row) bool {
		return r.Kind.Value().Status == watchlist.StatusWithdrawn || len(parts[r.ID]) > 0
	}
	var withdrawn []*watchlist.Entry
	now := s.Cluster.Now().UnixMilli()
	summarise := func(e *watchlist.Entry) (stored []*edition.Stored, err error) {
		if e.Status == watchlist.StatusWithdrawn {
			withdrawn = append(withdrawn, e)
		}
		if e.Ended(now) {
			return nil, nil
		}
		stored = edition.Summarise(e, parts[e.ID])
		// With any history, a row that repeats the entry may still change what the list is known to have sent.
		if e.Revision == 1 && stored[0].Batch != "" && e.Person == "" && e.Source == list && !hasSent[e.ID] {
			stored[0].Digest = listfile.DigestEntry(e)
		}
		stored[0].Former, err = s.listFormer(e, list)
		return stored, err
	}
	var err error
	if own.Live, err = s.sift(ctx, rows, sieve, isNeeded, summarise); err != nil {
		return own, err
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

// ProposeList returns the one of a service's lists that has a file's persons, or a new one; see edition.ProposeList.
func (s *Imports) ProposeList(
	ctx context.Context, origin watchlist.Origin, persons []listfile.Identity, stem string,
) (listfile.Proposal, error) {
	rows := s.ListOwnRows(origin)
	live, err := s.sift(ctx, rows, edition.NewSieve(persons, "", true), func(*listing.Row) bool { return false },
		func(e *watchlist.Entry) ([]*edition.Stored, error) { return edition.Summarise(e, nil), nil })
	return edition.ProposeList(persons, live, s.CountLists(rows), stem), err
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
