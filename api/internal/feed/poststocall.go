package feed

import (
	"context"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/watchlist"
)

// ListPostsToCall lists the edge posts and partners that lack a withdrawal, or would not get one now.
func (h *Handler) ListPostsToCall(ctx context.Context, req gen.ListPostsToCallRequestObject) (gen.ListPostsToCallResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	posts, err := h.Node.Posts.Survey()
	if err != nil {
		return nil, err
	}
	items, err := access.ListToCall(h.Node.Posts, posts, "")
	return gen.ListPostsToCall200JSONResponse{Items: append([]client.PostToCall{}, items...)}, err
}

// listPostsLacking lists the edge posts and partners that have not confirmed that an entry is off the list.
func (h *Handler) listPostsLacking(id watchlist.EntryID) ([]client.PostToCall, error) {
	posts, err := h.Node.Posts.ListLacking(string(id))
	if err != nil {
		return nil, err
	}
	return access.ListToCall(h.Node.Posts, posts, string(id))
}
