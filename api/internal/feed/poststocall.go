package feed

import (
	"context"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// UpdateEdgePost sets the phone numbers of an edge post.
func (h *Handler) UpdateEdgePost(ctx context.Context, req gen.UpdateEdgePostRequestObject) (gen.UpdateEdgePostResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject = "edge-post:" + req.Post
	c.Event.Changes = []string{"phone"}
	_, err := h.Propose(ctx, request.Idempotency{}, command.EdgePostPhone{Name: req.Post, Phone: req.Body.Phone})
	return gen.UpdateEdgePost204Response{}, err
}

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
