package server

import (
	"errors"
	"slices"
	"time"

	"vigie/api"
	"vigie/cluster"
	"vigie/cluster/feedserve"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// edgeAdapter implements api.EdgePosts.
type edgeAdapter struct {
	reg    *registry.Store
	server *feedserve.Server
	*cluster.Node
}

// EdgePosts implements api.EdgePosts.
func (d edgeAdapter) EdgePosts() ([]api.EdgePostStatus, error) {
	posts, err := d.reg.EdgePosts()
	if err != nil {
		return nil, err
	}
	feeds, err := d.reg.Feeds()
	if err != nil {
		return nil, err
	}
	out := make([]api.EdgePostStatus, len(posts))
	for i, p := range posts {
		out[i].EdgePost = p
		at := slices.IndexFunc(feeds, func(f registry.Feed) bool { return string(f.ID) == p.Feed && !f.Ended })
		if at < 0 {
			continue
		}
		f := &feeds[at]
		out[i].Records, out[i].Size = f.Live, f.Size
		if c, ok := d.server.Seen(f.ID.To()); ok {
			out[i].Asked, out[i].Verified = c.At, c.Size
		}
	}
	return out, nil
}

// Invite implements api.EdgePosts.
func (d edgeAdapter) Invite(name string, addresses []string) (put command.EdgePostPut, invitation string, err error) {
	own, err := d.reg.Cluster()
	if err != nil {
		return put, "", err
	}
	if !watchlist.ValidAddresses(addresses) {
		return put, "", fieldError("/addresses", "malformed", "at most 8 addresses of the form HOST:PORT")
	}
	b, err := d.reg.EdgeBorder()
	if errors.Is(err, watchlist.ErrNotFound) {
		b, err = feedserve.NewEdgeBorder(own.Origin.Country, time.Now())
		put.Border = &b
	}
	if err != nil {
		return put, "", err
	}
	inv, post, err := feedserve.NewInvitation(own.Origin, b, name, addresses, time.Now())
	if err != nil {
		return put, "", err
	}
	put.Post = post
	invitation, err = inv.Text()
	return put, invitation, err
}
