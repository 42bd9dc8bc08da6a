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
func (s *step) ruled() bool { return s.reader >= command.RulesReader }

// exceedsShort reports whether a short reason is too long. Older members count bytes, so that they refuse a reason with
// accents that the API allows.
func (s *step) exceedsShort(reason string) bool {
	if s.reader < command.TermsReader {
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
// unless somebody said that these are two people (L27). Documents that the version before
// had are not looked at again: what is in the list already can still be changed.
func (s *step) twice(e, old *watchlist.Entry) (watchlist.EntryID, watchlist.ValidationError, error) {
	if !s.ruled() || e.Status == watchlist.StatusWithdrawn {
		return "", nil, nil
	}
	for i, d := range e.Documents {
		if old != nil && !old.Ended(s.now) && slices.ContainsFunc(old.Documents, d.Same) {
			continue
		}
		number := docnum.Normalise(d.Number)
		if !docnum.Identifies(number) {
			continue
		}
		ids := append(s.holders.find(number), s.written.find(number)...)
		slices.Sort(ids) // the first of them is named, on every node
		for _, id := range slices.Compact(ids) {
			if id == e.ID {
				continue
			}
			o, err := s.tx.Entry(id)
			if found, err := exists(err); err != nil {
				return "", nil, err
			} else if !found || !s.sameOwner(o.Origin, e.Origin) || o.Ended(s.now) || e.DistinctFrom(o) ||
				!slices.ContainsFunc(o.Documents, d.Same) {
				continue
			}
			return id, watchlist.ValidationError{{
				Pointer: fmt.Sprintf("/documents/%d/number", i), Code: "duplicate",
				Detail: fmt.Sprintf("entry %s of the same owner has this document: change that one, or say in distinct_from why they are two people", id),
			}}, nil
		}
	}
	return "", nil, nil
}
