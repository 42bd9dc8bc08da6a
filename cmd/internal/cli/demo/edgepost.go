package demo

import (
	"context"
	"path/filepath"
	"slices"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/wrap"
)

// startEdgePost invites a post and starts its machine. It calls the centre through the link.
func (d *demo) startEdgePost(ctx context.Context) error {
	var invited struct{ Invitation string }
	if err := d.home.Run(ctx, &invited, appendAddresses([]string{"cluster", "post", "add", edgePost}, d.relays)...); err != nil {
		return err
	}
	opt := d.machine
	opt.Dir, opt.Feed, opt.Set = filepath.Join(d.dir, edgePost), invited.Invitation, map[string]string{"node.post": edgePost}
	var err error
	d.edge, err = startCountry(ctx, opt, d.password)
	return wrap.Error(err, "the edge post")
}

// signEdgeChiefIn waits for the staff's accounts, which the post gets some time after it has joined, and tries one.
func (d *demo) signEdgeChiefIn(ctx context.Context) error {
	err := await(ctx, "the edge post's accounts", func() (bool, error) {
		users, err := cli.Answer[client.UserList](d.edge.admin[0].ListUsers(ctx, &client.ListUsersParams{}))
		isChief := func(user client.User) bool { return user.Login == edgePrefix+"chief" }
		return err == nil && slices.ContainsFunc(users.Items, isChief), err
	})
	if err != nil {
		return err
	}
	return d.edge.staff.signInAll(ctx, edgePrefix+"chief")
}
