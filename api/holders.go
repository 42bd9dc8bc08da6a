package api

import (
	"context"
	"errors"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// EntryHolder is what a partner country was told last of an entry. Times are Unix
// milliseconds.
type EntryHolder struct {
	Partner  watchlist.Country
	Revision uint64
	// Gone: it was told to delete its copy, at ToldAt.
	Gone   bool
	ToldAt int64
	// Confirmed: it has done what it was told, by its own word. SignedAt is when its signature
	// under that arrived, 0 before.
	Confirmed bool
	SignedAt  int64
}

// ListEntryHolders tells which partners still hold an entry.
func (s *service) ListEntryHolders(ctx context.Context, req gen.ListEntryHoldersRequestObject) (gen.ListEntryHoldersResponseObject, error) {
	c, id := callOf(ctx), watchlist.EntryID(req.Entry)
	c.event.Entries = []watchlist.EntryID{id}
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.ListEntryHoldersParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := s.deps.Disclosures.Holders(id)
	if err != nil {
		return nil, err
	}
	e, err := s.deps.Entries.Entry(id)
	switch {
	case err == nil:
		if _, err := s.requireVisible(c, e, sharing.Core); err != nil {
			return nil, err
		}
	case !errors.Is(err, watchlist.ErrNotFound) || len(all) == 0:
		return nil, err // an erased entry that partners may still hold is still asked for
	}
	return gen.ListEntryHolders200JSONResponse{Items: mapAll(all, holderOut)}, nil
}

func holderOut(h EntryHolder) gen.EntryHolder {
	out := gen.EntryHolder{Partner: string(h.Partner), State: gen.EntryHolderStateMayHold, Revision: int64(h.Revision), ToldAt: timeAt(h.ToldAt)}
	if h.Confirmed {
		out.State = gen.EntryHolderStateHolds
		if h.Gone {
			out.State = gen.EntryHolderStateDeleted
		}
	}
	out.SignedAt = optionalTime(h.SignedAt)
	return out
}
