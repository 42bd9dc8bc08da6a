package api

import (
	"cmp"
	"context"
	"errors"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// maxTextHits is how many entries a text search looks at before those are left out
// that have expired, or have not, since the index does not know the time.
const maxTextHits = 2000

// searchText finds entries by text. It waits until the index has all of this node's list, because an entry that is
// missing from the answer would be taken for one that is not listed.
func (s *service) searchText(ctx context.Context, req gen.SearchEntriesRequestObject) (gen.SearchEntriesResponseObject, error) {
	in, local := req.Body, req.Params.Consistency == gen.SearchEntriesParamsConsistencyLocal
	if err := s.prepareRead(ctx, !local, req.Params.MinIndex); err != nil {
		return nil, err
	}
	upTo := max(uint64(max(req.Params.MinIndex, 0)), s.deps.Consistency.Stamp().AppliedIndex)
	wctx, cancel := context.WithTimeout(ctx, s.opt.ReadPatience)
	defer cancel()
	if err := s.deps.Texts.Wait(wctx, upTo); err != nil {
		if wctx.Err() != nil && ctx.Err() == nil {
			err = watchlist.ErrTextBuilding // The node has the list, and only its text index is behind.
		}
		return nil, err
	}
	res, err := s.deps.Texts.Search(ctx, watchlist.TextQuery{
		Text: in.Text, Status: toStoredStatus(in.Status), Category: watchlist.Category(in.Category), K: maxTextHits,
	})
	if err != nil {
		return nil, err
	}
	v, err := s.visibilityOf(callOf(ctx))
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(in.Limit, defaultPage)
	// A word that is found, or is not, would tell what is in a field that is not shown.
	found, fields, more, err := s.readTextHits(res, limit, v.narrowFilter(s.filterByKind(in.Status, in.Category), sharing.All))
	if err != nil {
		return nil, err
	}
	out := gen.SearchEntries200JSONResponse{Items: s.summarise(ctx, v, found), TextIndex: int64(res.Index), Truncated: more}
	for i := range out.Items {
		out.Items[i].Matched = fields[i]
	}
	return out, nil
}

// toStoredStatus is the status that entries of an effective status are stored with.
func toStoredStatus(s gen.EntryStatus) watchlist.Status {
	if watchlist.Status(s) == watchlist.StatusExpired {
		return watchlist.StatusActive
	}
	return watchlist.Status(s)
}

// readTextHits reads the entries that were found, and says whether there are more.
func (s *service) readTextHits(res watchlist.TextResult, limit int, keep func(*watchlist.Entry) bool) (found []*watchlist.Entry, fields [][]string, more bool, err error) {
	more = res.Total > len(res.Matches)
	for _, m := range res.Matches {
		e, err := s.deps.Entries.Entry(m.Entry)
		if errors.Is(err, watchlist.ErrNotFound) {
			continue
		} else if err != nil {
			return nil, nil, false, err
		}
		if !keep(e) {
			continue
		}
		if len(found) == limit {
			return found, fields, true, nil
		}
		found, fields = append(found, e), append(fields, m.Fields)
	}
	return found, fields, more, nil
}

// TextSearcher finds entries of any status by what is written in them. Both methods
// fail with watchlist.ErrTextBuilding while the index can't answer.
type TextSearcher interface {
	// Wait returns once searches include a raft index.
	Wait(ctx context.Context, index uint64) error
	// Search also fails with a watchlist.FieldError with the pointer /text.
	Search(ctx context.Context, q watchlist.TextQuery) (watchlist.TextResult, error)
}
