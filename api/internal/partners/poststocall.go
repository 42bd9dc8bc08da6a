package partners

import (
	"context"

	"vigie/api/gen"
	"vigie/api/internal/request"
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

// ListPostsToCall lists the edge posts that lack a withdrawal, or would not get one now.
func (h *Handler) ListPostsToCall(ctx context.Context, req gen.ListPostsToCallRequestObject) (gen.ListPostsToCallResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	posts, err := h.EdgePosts.EdgePosts()
	out := gen.ListPostsToCall200JSONResponse{Items: []gen.PostToCall{}}
	for _, p := range posts {
		if p.Verified < p.Size {
			out.Items = append(out.Items, gen.PostToCall{Name: p.Name, Phone: p.Phone, AskedAt: p.Asked, Lacks: true})
		}
	}
	return out, err
}
