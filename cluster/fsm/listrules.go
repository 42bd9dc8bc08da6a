package fsm

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/docnum"
)

// ruled tells that the rules on extensions and duplicates hold: from the command on that
// let every member read what they need, so that a log from before is applied as it was.
func (s *step) ruled() bool { return s.reader >= command.RulesLevel }

// exceedsShort reports whether a short reason is too long. Older members count bytes, so that they refuse a reason with
// accents that the API allows.
func (s *step) exceedsShort(reason string) bool {
	if s.reader < command.TermsLevel {
		return len(reason) > watchlist.MaxShort
	}
	return utf8.RuneCountInString(reason) > watchlist.MaxShort
}

// extend keeps the record of earlier extensions and, when a version is to last longer than
// the one before, adds the assessment that this rests on (L14).
func (s *step) extend(e, old *watchlist.Entry, assessment string) watchlist.ValidationError {
	e.Extensions = nil
	if old != nil {
		e.Extensions = slices.Clone(old.Extensions)
	}
	if !s.ruled() || !e.Extends(old) {
		return nil
	}
	if v := watchlist.CheckAssessment(assessment); len(v) > 0 {
		return v
	}
	if len(e.Extensions) >= watchlist.MaxExtensions {
		return watchlist.ValidationError{{Pointer: "/expires_at", Code: "too_many", Detail: fmt.Sprintf("extended %d times already: withdraw the entry, and enter the person anew if there are grounds today", watchlist.MaxExtensions)}}
	}
	e.Extensions = append(e.Extensions, watchlist.Extension{
		At: s.now, By: s.env.Actor, ReviewBy: old.ReviewBy, ExpiresAt: old.ExpiresAt, Assessment: assessment,
	})
	return nil
}

// twice looks for another entry of the same owner that counts and has a document of e's,
// unless they are two people (L27) or two warrants. Documents that the version before
// had are not looked at again: what is in the list already can still be changed.
func (s *step) twice(e, old *watchlist.Entry, isImported bool) (watchlist.EntryID, watchlist.ValidationError, error) {
	if !s.ruled() || e.Status == watchlist.StatusWithdrawn {
		return "", nil, nil
	}
	for i, d := range e.Documents {
		if old != nil && !old.Ended(s.now) && slices.ContainsFunc(old.Documents, d.Same) {
			continue
		}
		others, err := s.listHolders(docnum.Normalise(d.Number), func(o *watchlist.Entry) bool {
			mayShare := e.DistinctFrom(o) || s.hasWarrants() && e.MayShareDocument(o, isImported)
			return o.ID != e.ID && s.sameOwner(o.Origin, e.Origin) && !mayShare && slices.ContainsFunc(o.Documents, d.Same)
		})
		if err != nil {
			return "", nil, err
		}
		if len(others) == 0 {
			continue
		}
		id := others[0].ID
		detail := fmt.Sprintf("entry %s of the same owner has this document: "+
			"change that one, or say in distinct_from why they are two people", id)
		if s.hasWarrants() {
			detail = watchlist.DescribeSharedDocument(id)
		}
		return id, watchlist.ValidationError{{Pointer: fmt.Sprintf("/documents/%d/number", i), Code: "duplicate", Detail: detail}}, nil
	}
	return "", nil, nil
}

// listHolders returns, in order of id, the entries under a key of holders that have not ended and pass keep. The index may name
// more entries on one node than on another, so keep must check that an entry still has the key.
func (s *step) listHolders(key string, keep func(*watchlist.Entry) bool) (entries []*watchlist.Entry, _ error) {
	own := s.setup.origin.Country
	ids := append(s.holders.find(own, key), s.written.find(own, key)...)
	slices.Sort(ids)
	for _, id := range slices.Compact(ids) {
		e, found, err := optional(s.tx.Entry(id))
		if err != nil {
			return nil, err
		}
		if found && !e.Ended(s.now) && keep(e) {
			entries = append(entries, e)
		}
	}
	return entries, nil
}
