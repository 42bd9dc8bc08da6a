package list

import (
	"cmp"
	"slices"

	"vigie/index/listing"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/stop/lifecycle"
)

// ListListings returns a row with the other entries under which its service has listed that person in that case. A person who comes
// back as a new entry has several, which lists and histories show as one.
func (s *Imports) ListListings(r *listing.Row) []*listing.Row {
	rows := []*listing.Row{r}
	for _, id := range s.Listing.ListWarrants(cmp.Or(r.Person, r.ID)) {
		other := s.Listing.FindRow(id)
		if id == r.ID || other == nil || !SameOwner(s.Cluster, other.Kind.Value().Origin, r.Kind.Value().Origin) {
			continue
		}
		if other.Case() == r.Case() || id == lifecycle.DeriveRelistedID(r.ID) || r.ID == lifecycle.DeriveRelistedID(id) {
			rows = append(rows, other)
		}
	}
	return rows
}

// IsListedAgain reports whether an entry has ended, and a later listing stands for it. One of a person's listings always stands.
func (s *Imports) IsListedAgain(r *listing.Row, now int64) bool {
	if r == nil || !r.Ended(now) {
		return false
	}
	rows := s.ListListings(r)
	if len(rows) == 1 {
		return false
	}
	isRelisted := func(x *listing.Row) bool { return s.Listing.FindRow(lifecycle.DeriveRelistedID(x.ID)) != nil }
	return isRelisted(r) || slices.ContainsFunc(rows, func(other *listing.Row) bool {
		return !other.Ended(now) || (listing.ByUpdate.Compare(other, r) > 0 && !isRelisted(other))
	})
}

// maxWithdrawnNamesakes is the most withdrawn entries of one name and case among which a person is looked for.
const maxWithdrawnNamesakes = 32

// FindEarlierListing returns the one withdrawn entry that a new entry repeats, or nil. Name and case alone are enough only after an
// undone import, because namesakes may share a case.
func (s *Imports) FindEarlierListing(e *watchlist.Entry) (found *watchlist.Entry, _ error) {
	ids := s.Listing.ListWithdrawn(e)
	if len(ids) > maxWithdrawnNamesakes {
		return nil, nil
	}
	for _, id := range ids {
		old, err := s.Registry.FindEntry(id)
		if err != nil {
			return nil, err
		}
		if old == nil || !s.isRepeated(e, old) || s.IsListedAgain(s.Listing.FindRow(id), s.Cluster.Now().UnixMilli()) {
			continue
		}
		changes, err := s.Registry.EntryChanges(id)
		isSure := len(e.Births)+len(e.Documents) > 0 || edition.IsUndone(old, changes)
		if err != nil || !isSure || found != nil {
			return nil, err
		}
		found = old
	}
	return found, nil
}

// isRepeated reports whether an entry has the owner and the identity of a withdrawn one, which no merge has ended.
func (s *Imports) isRepeated(e, old *watchlist.Entry) bool {
	hasIdentity := slices.Equal(e.Births, old.Births) && slices.EqualFunc(e.Documents, old.Documents, watchlist.Document.Same) &&
		e.Sex == old.Sex && e.Parents == old.Parents && e.Specimen == old.Specimen
	return hasIdentity && old.End.Into == "" && !e.DistinctFrom(old) && SameOwner(s.Cluster, e.Origin, old.Origin)
}
