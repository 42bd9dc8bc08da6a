package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"vigie/cluster"
	"vigie/cluster/feed"
	"vigie/cluster/feedpull"
	"vigie/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/command"
)

// joinFeed makes this machine an edge post: a cluster of its own that follows the list of
// the one that has invited it.
func joinFeed(ctx context.Context, env *cli.Env, flags *newNode, text, login string) error {
	inv, err := feed.ParseInvitation(text)
	if err != nil {
		return hint.Wrap(cli.AsUsage(err), "Copy the whole word that 'vigie cluster post add' printed.")
	}
	flags.known = map[string]string{"origin.country": string(inv.Feed.Origin()), "origin.authority": inv.Authority, "node.name": inv.Feed.Post()}
	c, created, err := newNodeConfig(env, flags)
	if err != nil {
		return err
	}
	undo := func(err error) error {
		if created {
			os.Remove(c.Path()) // it was ours, and describes nothing
		}
		return err
	}
	// The invitation works once: look first whether it fits, and whether there is room for what it brings.
	if own, home := c.Origin.Country, string(inv.Feed.Origin()); own != home {
		return undo(hint.Wrap(fmt.Errorf("%s: origin.country is %s, and the invitation is of %s", c.Path(), own, home), "A post belongs to the country of its home. The invitation still works."))
	}
	if err := cluster.Vacant(c.Node.DataDir, c.Node.NodeKeyFile, c.Node.ClusterKeyFile); err != nil {
		return undo(hint.Wrap(err, "Choose another node.data_dir, or move what the old one holds elsewhere, with its keys."))
	}
	home, err := feedpull.Join(ctx, inv, feedpull.Options{})
	if err != nil {
		return undo(hint.Wrap(fmt.Errorf("join the home cluster: %w", err), "An invitation works once and for a week; its addresses must be reachable from here. A new one: vigie cluster post add"))
	}
	out, err := initCluster(ctx, env, c, login, command.New("local", command.HomePut{Home: home}))
	if out == nil {
		return undo(err)
	}
	return errors.Join(env.Emit(out, func(w io.Writer) {
		cli.Row(w, "edge post", home.Post, "follows the list of "+string(inv.Feed.Origin())+", "+inv.Authority)
		writeInit(w, out, created)
	}), err)
}
