package fsm

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/docnum"
	"vigie/watchlist/sharing"
)

// hasWarrants reports whether every member knows linked entries.
func (s *step) hasWarrants() bool { return s.reader >= command.StopsLevel }

// linkImported links a new entry of an import with a listed entry that is surely of the same person. It happens here, because two
// rows of one file may arrive in any order. Another service's discreet check is left alone.
func (s *step) linkImported(e *watchlist.Entry) error {
	if !s.hasWarrants() || e.Person != "" {
		return nil
	}
	for _, d := range e.Documents {
		others, err := s.listHolders(docnum.Normalise(d.Number), func(o *watchlist.Entry) bool {
			isOpen := o.Action != watchlist.ActionDiscreetCheck || s.sameOwner(o.Origin, e.Origin)
			return isOpen && slices.ContainsFunc(o.Documents, d.Same) && e.IsSurelySamePerson(o)
		})
		if err != nil {
			return err
		}
		if len(others) > 0 {
			e.LinkTo(others[0].PersonID())
			return nil
		}
	}
	return nil
}

// hasOtherWarrants reports whether an entry is linked with one that has not ended.
func (s *step) hasOtherWarrants(e *watchlist.Entry) (bool, error) {
	isOther := func(o *watchlist.Entry) bool { return o.ID != e.ID && o.PersonID() == e.PersonID() && !o.Ended(s.now) }
	first, found, err := optional(s.tx.Entry(e.PersonID()))
	if err != nil {
		return false, err
	}
	others, err := s.listHolders(string(e.PersonID()), isOther)
	return len(others) > 0 || found && isOther(first), err
}

// mergeLinks gives a merged entry the links of its duplicate, or says why it can't.
func (s *step) mergeLinks(merged, duplicate *watchlist.Entry) (watchlist.ValidationError, error) {
	bringsLinks, err := s.hasOtherWarrants(duplicate)
	if err != nil || !bringsLinks || merged.PersonID() == duplicate.PersonID() {
		return nil, err
	}
	hasLinks, err := s.hasOtherWarrants(merged)
	if err != nil {
		return nil, err
	}
	if hasLinks {
		return watchlist.ValidationError{{
			Pointer: "/same_person_as", Code: "linked_elsewhere",
			Detail: "each entry is linked with other warrants: remove the link of one, merge them, and link its warrants again",
		}}, nil
	}
	merged.LinkTo(duplicate.PersonID())
	return nil, nil
}

// limitLink returns an entry, which may be nil, as a feed may have it. A link names the person's first entry, so a partner gets the
// link only if it gets or once got that entry.
func (s *step) limitLink(f *outFeed, e *watchlist.Entry) (*watchlist.Entry, error) {
	if e == nil || e.Person == "" || f.ID.Post() != "" {
		return e, nil
	}
	_, _, wasSent, err := s.lastLeaf(f, string(e.Person))
	if err != nil || wasSent {
		return e, err
	}
	first, found, err := optional(s.tx.Entry(e.Person))
	if err != nil {
		return nil, err
	}
	partner := sharing.Recipient{Kind: sharing.Partner, Country: f.Country}
	if found && first.Matchable(s.now) && sharing.Decide(s.inForce(), partner, first).Shared() {
		return e, nil
	}
	unlinked := *e
	unlinked.Person = ""
	return &unlinked, nil
}
