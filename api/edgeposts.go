package api

import (
	"context"
	"errors"
	"strings"
	"time"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// EdgePosts tells about the own posts that follow the signed feed, and draws the secrets
// that invite one. Its methods read this node's copy.
type EdgePosts interface {
	EdgePosts() ([]EdgePostStatus, error)
	// Invite gives the command that invites a post, and the word that its machine joins
	// with: a credential.
	Invite(name string, addresses []string) (put command.EdgePostPut, invitation string, err error)
	// MoveHome has this cluster, an edge post, ask its home at other addresses. The error wraps
	// watchlist.ErrNotFound where it is none.
	MoveHome(ctx context.Context, actor string, addresses []string) (command.Result, error)
}

// EdgePostStatus is an edge post and where the feed to it stands.
type EdgePostStatus struct {
	watchlist.EdgePost
	// Records are shown to it, Size counts the steps of the feed. Asked is when it last
	// asked this node, zero for never; it had then verified the first Verified steps.
	Records, Size, Verified uint64
	Asked                   time.Time
}

// HomeStatus is the cluster that an edge post follows.
type HomeStatus struct {
	Post      string
	Addresses []string
	// Linked tells whether it answered the last time that it was asked.
	Linked, Removed bool
}

// ListEdgePosts lists the edge posts.
func (s *service) ListEdgePosts(ctx context.Context, req gen.ListEdgePostsRequestObject) (gen.ListEdgePostsResponseObject, error) {
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.ListEdgePostsParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := s.deps.EdgePosts.EdgePosts()
	return gen.ListEdgePosts200JSONResponse{Items: mapAll(all, edgePostOut)}, err
}

func edgePostOut(p EdgePostStatus) gen.EdgePost {
	out := gen.EdgePost{
		Name: p.Name, State: gen.EdgePostStateInvited, AddedBy: p.AddedBy, AddedAt: timeAt(p.AddedAt),
		Records: int64(p.Records), Size: int64(p.Size), VerifiedSize: int64(p.Verified), AskedAt: p.Asked,
	}
	if p.JoinedAt > 0 {
		out.State, out.JoinedAt = gen.EdgePostStateJoined, timeAt(p.JoinedAt)
	} else {
		out.InvitationEndsAt = timeAt(p.EndsAt)
	}
	if p.RemovedAt > 0 {
		out.State, out.RemovedAt = gen.EdgePostStateRemoved, timeAt(p.RemovedAt)
	}
	return out
}

// InviteEdgePost invites a post on a poor link.
func (s *service) InviteEdgePost(ctx context.Context, req gen.InviteEdgePostRequestObject) (gen.InviteEdgePostResponseObject, error) {
	in := req.Body
	callOf(ctx).event.Subject = "edge-post:" + in.Name
	if err := s.catchUp(ctx); err != nil {
		return nil, err
	}
	put, invitation, err := s.deps.EdgePosts.Invite(in.Name, in.Addresses)
	if err != nil {
		return nil, err
	}
	r, err := s.propose(ctx, idempotency{}, put)
	if err != nil {
		return nil, err
	}
	return gen.InviteEdgePost201JSONResponse{Name: in.Name, Invitation: invitation, EndsAt: timeAt(put.Post.EndsAt), Index: int64(r.Index)}, nil
}

// RemoveEdgePost removes an edge post.
func (s *service) RemoveEdgePost(ctx context.Context, req gen.RemoveEdgePostRequestObject) (gen.RemoveEdgePostResponseObject, error) {
	callOf(ctx).event.Subject = "edge-post:" + req.Post
	_, err := s.propose(ctx, idempotency{}, command.EdgePostDrop{Name: req.Post})
	return gen.RemoveEdgePost204Response{}, err
}

// MoveHome gives an edge post new addresses of its home.
func (s *service) MoveHome(ctx context.Context, req gen.MoveHomeRequestObject) (gen.MoveHomeResponseObject, error) {
	c := callOf(ctx)
	c.event.Subject, c.event.Changes = "home", []string{"addresses=" + strings.Join(req.Body.Addresses, ",")}
	wctx, cancel := s.writeContext(ctx)
	defer cancel()
	r, err := s.deps.EdgePosts.MoveHome(wctx, c.caller.ID, req.Body.Addresses)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil, &apiError{code: "no_edge_post", cause: err}
	} else if err != nil {
		return nil, err
	}
	if r.Code != command.OK {
		return nil, convertRefusal(r)
	}
	c.recordWrite(r.Index, r.Replayed)
	return gen.MoveHome204Response{}, nil
}

// homeOut is the zero value where this cluster is no edge post: the answer leaves it out.
func homeOut(h *HomeStatus) gen.Home {
	if h == nil {
		return gen.Home{}
	}
	return gen.Home{Post: h.Post, Addresses: h.Addresses, Linked: h.Linked, Removed: h.Removed}
}
