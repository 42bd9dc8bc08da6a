package list

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/stop/lifecycle"
)

// Lineage is an entry with those that have taken its place by merges and relistings.
type Lineage struct {
	// Entries has those that are stored, the oldest first.
	Entries []*watchlist.Entry
	// Last is the newest, or nil if that was erased or there never was one.
	Last     *watchlist.Entry
	IsErased bool
}

// KeepOnly returns the lineage of its first entry, which has the given id, without the successors.
func (l Lineage) KeepOnly(first watchlist.EntryID) Lineage {
	if len(l.Entries) == 0 || l.Entries[0].ID != first {
		return Lineage{IsErased: true}
	}
	return Lineage{Entries: l.Entries[:1], Last: l.Entries[0]}
}

// TraceLineage follows an entry to its last successor, also through entries that were erased.
func (s *Imports) TraceLineage(id watchlist.EntryID) (l Lineage, _ error) {
	for seen := map[watchlist.EntryID]bool{}; !seen[id]; {
		seen[id] = true
		e, err := s.Registry.FindEntry(id)
		if err != nil {
			return l, err
		}
		var end watchlist.AlertEnd
		if e != nil {
			l.Entries, end = append(l.Entries, e), e.End
		} else {
			if isErased, err := registry.Erasures.Has(s.Registry, string(id)); !isErased {
				return l, err
			}
			end, err = s.Registry.AlertEnd(id)
		}
		l.Last, l.IsErased = e, e == nil
		if err != nil || (e != nil && !e.Ended(s.Cluster.Now().UnixMilli())) {
			return l, err
		}
		id = cmp.Or(end.Into, lifecycle.DeriveRelistedID(id))
	}
	return l, nil
}

// ResolveReference returns the id of the first entry of a service's reference. It passes over an id that another service has taken.
func (s *Imports) ResolveReference(owner watchlist.Origin, reference string) (watchlist.EntryID, error) {
	// No reference holds a line break, so the further ids are no other reference's.
	derive := func(n int) watchlist.EntryID {
		return edition.DeriveEntryID(owner, strings.TrimSuffix(fmt.Sprint(reference, "\n", n), "\n0"))
	}
	for n := 0; ; n++ {
		l, err := s.TraceLineage(derive(n))
		isTaken := len(l.Entries) > 0 && !SameOwner(s.Cluster, l.Entries[0].Origin, owner)
		if err == nil && len(l.Entries) == 0 && l.IsErased {
			l, err = s.TraceLineage(derive(n + 1))
			isTaken = len(l.Entries) > 0 || l.IsErased
		}
		if err != nil || !isTaken {
			return derive(n), err
		}
	}
}

// ResolveSentEntry returns the last entry that a program itself has made under a reference, and notes the sender in t.
func (s *Imports) ResolveSentEntry(owner watchlist.Origin, reference string, t *edition.Target) (watchlist.EntryID, error) {
	id, err := s.ResolveReference(owner, reference)
	if err != nil {
		return "", err
	}
	t.History.Sender = id
	l, err := s.TraceLineage(id)
	for _, e := range l.Entries {
		if e.ID == lifecycle.DeriveRelistedID(id) && e.Creation != nil && e.Creation.Batch != "" {
			id = e.ID
		}
	}
	return id, err
}

// FollowHistory reads what has become of a target's entries, and what was sent of them.
func (s *Imports) FollowHistory(t *edition.Target, l Lineage) error {
	// A list knows a person who was listed again by the new id alone.
	if t.History.Sender == "" && t.Old.Person != "" {
		whole, err := s.TraceLineage(t.Old.Person)
		if err != nil {
			return err
		}
		isMerged := slices.ContainsFunc(whole.Entries, func(e *watchlist.Entry) bool { return e.End.Into != "" })
		if whole.Last != nil && whole.Last.ID == t.Old.ID && !isMerged {
			l = whole
		}
	}
	for _, e := range l.Entries {
		sent, err := registry.SentVersions.ListOf(s.Registry, e.ID)
		if err != nil {
			return err
		}
		if t.Changes, err = s.Registry.EntryChanges(e.ID); err != nil {
			return err
		}
		t.History.Add(e, t.Changes, sent)
	}
	return nil
}
