package api

import (
	"errors"

	"vigie/api/gen"
	"vigie/watchlist"
)

// EntryFinder finds entries by what is kept of them in memory.
type EntryFinder interface {
	// Find returns the first limit ids after the given one, in order, of the entries that keep accepts. keep sees only id,
	// status, category and the dates of review and end.
	Find(after watchlist.EntryID, limit int, keep func(*watchlist.Entry) bool) []watchlist.EntryID
}

// findBatch is how many ids are asked of the EntryFinder at a time.
const findBatch = 1024

// listFilter is the part of a list's filter that an EntryFinder can apply. Zero values let everything through.
type listFilter struct {
	status         gen.EntryStatus
	category       gen.Category
	ending, review int
}

// readPage is EntryReader.Entries, but reads no entry that f rules out. keep must include f.
func (s *service) readPage(
	after watchlist.EntryID, limit int, f listFilter, keep func(*watchlist.Entry) bool,
) (page []*watchlist.Entry, next watchlist.EntryID, err error) {
	if s.deps.Listing == nil || f == (listFilter{}) {
		return s.deps.Entries.Entries(after, limit, keep)
	}
	hasKind, now := s.filterByKind(f.status, f.category), s.opt.Now().UnixMilli()
	mayPass := func(e *watchlist.Entry) bool {
		return hasKind(e) && (f.ending == 0 || e.EndsWithin(f.ending, now)) && (f.review == 0 || e.ReviewWithin(f.review, now))
	}
	for {
		ids := s.deps.Listing.Find(after, findBatch, mayPass)
		for _, id := range ids {
			if len(page) == limit {
				return page, after, nil
			}
			e, err := s.deps.Entries.Entry(id)
			if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
				return nil, "", err
			}
			if after = id; err == nil && keep(e) {
				page = append(page, e)
			}
		}
		if len(ids) < findBatch {
			return page, "", nil
		}
	}
}
