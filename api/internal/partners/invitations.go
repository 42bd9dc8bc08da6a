package partners

import (
	"context"

	"vigie/api/gen"
	"vigie/api/internal/request"
)

// addressLister is a backend.EdgePosts that knows where posts can call.
type addressLister interface {
	ListPostAddresses() ([]string, error)
}

// prepareInvitation fills in the default addresses, and returns the machine that the invitation replaces, if any.
func (h *Handler) prepareInvitation(ctx context.Context, in *gen.EdgePostInput) (former gen.EdgePost, err error) {
	if lister, ok := h.EdgePosts.(addressLister); ok && len(in.Addresses) == 0 {
		in.Addresses, err = lister.ListPostAddresses()
	}
	if err != nil || !in.Replace {
		return former, err
	}
	request.CallOf(ctx).Event.Changes = []string{"replace"}
	posts, err := h.EdgePosts.EdgePosts()
	var joinedAt int64
	for _, p := range posts {
		if p.Name == in.Name && p.JoinedAt > joinedAt {
			former, joinedAt = edgePostOut(p), p.JoinedAt
		}
	}
	return former, err
}
