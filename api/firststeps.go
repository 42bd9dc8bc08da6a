package api

import (
	"context"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
)

// firstEntries is how many entries are read to find an active one. A longer list is not a new cluster's.
const firstEntries = 200

// GetFirstSteps tells which of the first day's steps are done. Nothing is stored for it: the answer follows from the
// accounts, the list and the counts of searches.
func (s *service) GetFirstSteps(ctx context.Context, _ gen.GetFirstStepsRequestObject) (gen.GetFirstStepsResponseObject, error) {
	users, err := s.deps.AccountList.Users()
	if err != nil {
		return nil, err
	}
	enabled := 0
	for i := range users {
		if !users[i].Disabled {
			enabled++
		}
	}
	entries, next, err := s.deps.Entries.Entries("", firstEntries, nil)
	if err != nil {
		return nil, err
	}
	now := s.opt.Now().UnixMilli()
	isActive := func(e *watchlist.Entry) bool { return e.EffectiveStatus(now) == watchlist.StatusActive }
	out := gen.GetFirstSteps200JSONResponse{Accounts: enabled > 1, List: next != "" || slices.ContainsFunc(entries, isActive)}
	if out.List {
		out.Search, err = s.hasSearched(ctx)
	}
	return out, err
}

// hasSearched reports whether any node has answered a search. Counting asks all nodes, so a yes is remembered.
func (s *service) hasSearched(ctx context.Context) (bool, error) {
	if s.searched.Load() {
		return true, nil
	}
	tallies, _, err := s.deps.Statistics.Searches(ctx)
	if slices.ContainsFunc(tallies, func(t watchlist.Tally) bool { return t.Searches > 0 }) {
		s.searched.Store(true)
	}
	return s.searched.Load(), err
}
