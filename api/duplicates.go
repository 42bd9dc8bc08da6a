package api

import (
	"fmt"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/docnum"
)

// DocumentHolders finds entries by the numbers of their documents.
type DocumentHolders interface {
	// DocumentHolders returns the ids of a country's own entries that may hold a normalised number.
	DocumentHolders(country watchlist.Country, number string) []watchlist.EntryID
}

// findDuplicate returns, for a dry run, the refusal that the state machine would give an entry with the document of
// another entry of its owner. old is the entry's stored version, or nil.
func (s *service) findDuplicate(c *call, e, old *watchlist.Entry) error {
	now := s.opt.Now().UnixMilli()
	for i, d := range e.Documents {
		if s.deps.Holders == nil || old != nil && !old.Ended(now) && slices.ContainsFunc(old.Documents, d.Same) {
			continue
		}
		for _, id := range s.deps.Holders.DocumentHolders(e.Origin.Country, docnum.Normalise(d.Number)) {
			other, err := s.deps.Entries.Entry(id)
			if err != nil || id == e.ID || other.Origin != e.Origin || other.Ended(now) || e.DistinctFrom(other) ||
				!slices.ContainsFunc(other.Documents, d.Same) {
				continue
			}
			c.recordDisclosed(id)
			return convertRefusal(command.Result{Code: command.Duplicate, Fields: watchlist.ValidationError{{
				Pointer: fmt.Sprintf("/documents/%d/number", i), Code: "duplicate",
				Detail: fmt.Sprintf("entry %s of the same owner has this document: change that one, "+
					"or say in distinct_from why they are two people", id),
			}}})
		}
	}
	return nil
}
