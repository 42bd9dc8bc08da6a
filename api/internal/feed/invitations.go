package feed

import (
	"context"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/node/feed/region"
	"vigie/watchlist"
)

// prepareInvitation fills in the default addresses, and returns the machine that the invitation replaces, if any.
func (h *Handler) prepareInvitation(ctx context.Context, in *client.EdgePostInput) (former client.EdgePost, err error) {
	if len(in.Addresses) == 0 {
		in.Addresses, err = h.Node.Posts.ListPostAddresses()
	}
	if err != nil {
		return former, err
	}
	posts, err := h.Node.Posts.EdgePosts()
	if err != nil {
		return former, err
	}
	if !in.Replace {
		return former, refuseLookAlike(posts, in.Name)
	}
	request.CallOf(ctx).Event.Changes = []string{"replace"}
	var joinedAt int64
	for _, p := range posts {
		if p.Name == in.Name && p.JoinedAt > joinedAt {
			former, joinedAt = edgePostOut(p), p.JoinedAt
		}
	}
	return former, nil
}

// refuseLookAlike refuses another spelling of a post's name, because both machines would get the passwords of the same staff.
func refuseLookAlike(posts []region.EdgePostStatus, name string) error {
	for _, p := range posts {
		if p.RemovedAt == 0 && p.Name != name && watchlist.SameOffice(p.Name, name) {
			return request.FailField("exists", "/name", "look_alike",
				"the post "+p.Name+" has this name but for case or punctuation: choose another name, or replace that post")
		}
	}
	return nil
}
