package feed

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/cluster/member/pki"
	"vigie/node/account"
	"vigie/node/feed/region"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/sharing"
)

// ListEdgePosts lists the edge posts.
func (h *Handler) ListEdgePosts(ctx context.Context, req gen.ListEdgePostsRequestObject) (gen.ListEdgePostsResponseObject, error) {
	if err := h.PrepareRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex); err != nil {
		return nil, err
	}
	all, err := h.Node.Posts.Survey()
	return gen.ListEdgePosts200JSONResponse{Items: wire.Map(all, edgePostOut)}, err
}

func edgePostOut(p region.EdgePostStatus) client.EdgePost {
	out := access.EdgePostOut(p)
	out.Accounts = postAccountsOut(&p.EdgePost)
	granted, refused := p.SplitHosts()
	out.Hosts, out.RefusedHosts = wire.OptionalList(granted), wire.OptionalList(refused)
	return out
}

// InviteEdgePost invites a post on a poor link.
func (h *Handler) InviteEdgePost(ctx context.Context, req gen.InviteEdgePostRequestObject) (gen.InviteEdgePostResponseObject, error) {
	in := req.Body
	request.CallOf(ctx).Event.Subject = "edge-post:" + in.Name
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	former, err := h.prepareInvitation(ctx, in)
	if err != nil {
		return nil, err
	}
	code := pki.NewCode()
	put, invitation, err := h.Node.Posts.Invite(in.Name, in.Addresses, code)
	if err != nil {
		return nil, err
	}
	put.Replace = in.Replace
	put.Post.Phone = in.Phone
	r, err := h.Propose(ctx, request.Idempotency{}, put)
	if err != nil {
		return nil, err
	}
	out := gen.InviteEdgePost201JSONResponse{
		Name: in.Name, Invitation: invitation, EndsAt: wire.TimeAt(put.Post.EndsAt), Index: int64(r.Index),
		Addresses: &in.Addresses, Replaces: former,
	}
	wctx, cancel := h.WriteContext(ctx)
	defer cancel()
	if h.Node.Cluster.Members.PutCode(wctx, code, invitation, put.Post.EndsAt) {
		out.Code = code.Format(in.Addresses[0], pki.PartnersPort)
	}
	return out, nil
}

// UpdateEdgePost sets the phone numbers or the hosts of an edge post.
func (h *Handler) UpdateEdgePost(ctx context.Context, req gen.UpdateEdgePostRequestObject) (gen.UpdateEdgePostResponseObject, error) {
	c, in := request.CallOf(ctx), req.Body
	c.Event.Subject = "edge-post:" + req.Post
	update := command.EdgePostUpdate{Name: req.Post, Hosts: watchlist.NormaliseHosts(in.Hosts)}
	isMalformed := func(host string) bool { return len(watchlist.NormaliseHosts([]string{host})) == 0 }
	switch {
	case (in.Phone == nil) == (len(in.Hosts) == 0):
		return nil, request.FailField("invalid", "/phone", "required", "give either phone or hosts")
	case slices.ContainsFunc(in.Hosts, isMalformed):
		return nil, request.FailField("invalid", "/hosts", "malformed", "give host names or IP addresses, without a port")
	case in.Phone != nil:
		c.Event.Changes, update.Phone = []string{"phone"}, *in.Phone
	default:
		c.Event.Changes = []string{"hosts=" + strings.Join(update.Hosts, ",")}
	}
	_, err := h.Propose(ctx, request.Idempotency{}, update)
	return gen.UpdateEdgePost204Response{}, err
}

// RemoveEdgePost removes an edge post.
func (h *Handler) RemoveEdgePost(ctx context.Context, req gen.RemoveEdgePostRequestObject) (gen.RemoveEdgePostResponseObject, error) {
	request.CallOf(ctx).Event.Subject = "edge-post:" + req.Post
	_, err := h.Propose(ctx, request.Idempotency{}, command.EdgePostDrop{Name: req.Post})
	return gen.RemoveEdgePost204Response{}, err
}

// MoveHome gives an edge post new addresses at which to call its home.
func (h *Handler) MoveHome(ctx context.Context, req gen.MoveHomeRequestObject) (gen.MoveHomeResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Subject, c.Event.Changes = "home", []string{"addresses=" + strings.Join(req.Body.Addresses, ",")}
	wctx, cancel := h.WriteContext(ctx)
	defer cancel()
	r, err := h.Node.Upstream.Puller().MoveHome(wctx, c.Caller.ID, req.Body.Addresses)
	if errors.Is(err, watchlist.ErrNotFound) {
		return nil, &request.Error{Code: "no_edge_post", Cause: err}
	} else if err != nil {
		return nil, err
	}
	if r.Code != command.OK {
		return nil, request.ConvertRefusal(r)
	}
	c.RecordWrite(r.Index, r.Replayed)
	return gen.MoveHome204Response{}, nil
}

// ListReturned lists the records that partners and edge posts backfilled after a loss.
func (h *Handler) ListReturned(ctx context.Context, req gen.ListReturnedRequestObject) (gen.ListReturnedResponseObject, error) {
	cur, err := request.ParseCursor(req.Params.Cursor, "returned")
	if err != nil {
		return nil, err
	}
	limit := cmp.Or(req.Params.Limit, request.DefaultPage)
	all, next, err := h.Node.Partners.Returned(cur.After, limit)
	if err != nil {
		return nil, err
	}
	request.CallOf(ctx).SetStamp(h.Node.Consensus.Stamp())
	out := gen.ListReturned200JSONResponse{Items: wire.Map(all, func(r region.ReturnedRecord) client.ReturnedRecord {
		x := client.ReturnedRecord{
			Record: r.ID, Kind: client.ReturnedRecordKindEntry, Revision: int64(r.Revision), OffList: r.Groups == 0,
			Missing: []client.FieldGroup{}, LostPhotos: r.LostPhotos, From: r.From, At: wire.TimeAt(r.At),
			NotHeldBy: r.NotHeldBy, Leaves: r.Leaves, Conflict: r.Conflict, ReleaseUnknown: r.ReleaseUnknown,
		}
		if r.Report {
			x.Kind = client.ReturnedRecordKindReport
		} else if !x.OffList {
			x.Missing = append(x.Missing, wire.GroupsOut(sharing.All&^r.Groups)...)
		}
		return x
	})}
	out.Next = cur.Next(next)
	if out.Unsettled, err = h.listUnsettled(); err != nil {
		return nil, err
	}
	if c := request.CallOf(ctx); cur.After == "" && account.Allowed(c.Caller.Principal, account.ClusterManage) {
		out.Differences, out.MoreDifferences, err = h.listDifferences(c)
	}
	return out, err
}
