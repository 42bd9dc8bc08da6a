package node

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"vigie/cluster"
	"vigie/cluster/feed"
	"vigie/cluster/feedpull"
	"vigie/internal/cli"
	"vigie/internal/config"
	"vigie/internal/hint"
	"vigie/watchlist/command"
)

// JoinCmd returns the command 'vigie join'.
func JoinCmd(env *cli.Env) *cobra.Command {
	token, invitation, login := "", "", "admin"
	cmd := &cobra.Command{
		Use: "join --token TOKEN | --feed INVITATION", Short: "Make this machine one more node of a cluster, or an edge post", Args: cli.NoArgs,
		Long: `Fetches the node's identity from the cluster with a token of 'vigie token create'. The
token pins the cluster's certificate authority and works once. Writes the configuration
when there is none yet. When the node serves for the first time it fetches the list, in
pieces, over bad links too, and then becomes a member; 'vigie status' on another node
shows how far it is. If the other nodes run the second face encoder, install it here first
('vigie models add reid-0095'): a new configuration then turns it on.

On a satellite or 2G link, --feed takes an invitation of 'vigie cluster post add' instead.
The machine becomes an edge post: it follows the cluster's list at a tenth of the traffic,
and has accounts and an audit log of its own ('vigie cluster post --help').`,
		Example: `  vigie join --token vigie1.… --name dakar-2 --country SEN --authority 'Direction nationale' --api 10.0.0.2:8443 --cluster ` +
			`10.0.0.2:8444
  vigie join --token - < token.txt
  vigie join --feed vigie-post1.… --api 10.0.0.2:8443`,
	}
	flags := addNodeFlags(env, cmd)
	cmd.Flags().StringVar(&token, "token", "", "join token, or - to read it from standard input (required)")
	cmd.Flags().StringVar(&invitation, "feed", "", "invitation of an edge post, or - to read it from standard input")
	cmd.Flags().StringVar(&login, "admin", login, "with --feed: login of the post's first administrator")
	cmd.Flags().StringVar(&env.ContextFile, "context", "",
		"with --feed: context file to write ($VIGIE_CONTEXT, else ~/.config/vigie/context.json)")
	cmd.MarkFlagsMutuallyExclusive("token", "feed")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if invitation != "" {
			text, err := argOrStdin(env, invitation)
			if err != nil {
				return err
			}
			return joinFeed(cmd.Context(), env, flags, text, login)
		}
		if token == "" {
			return hint.Wrap(cli.Usagef("--token is missing"), "Get one on a node of the cluster: vigie token create")
		}
		token, err := argOrStdin(env, token)
		if err != nil {
			return err
		}
		c, created, err := loadOrCreateConfig(env, flags)
		if err != nil {
			return err
		}
		if err := joinCluster(cmd.Context(), c, token); err != nil {
			if created {
				os.Remove(c.Path()) // This run wrote the configuration, and no node uses it.
			}
			return err
		}
		return env.Emit(struct {
			ConfigFile string `json:"config_file"`
			DataDir    string `json:"data_dir"`
		}{c.Path(), c.Node.DataDir}, func(w io.Writer) {
			writeEncoders(w, c.Faces)
			cli.Row(w, "This machine holds a node's identity now. Next:")
			if created {
				cli.Row(w, "  "+adviceCompareConfig)
			}
			cli.Row(w, "  vigie serve --config "+cli.ShellQuote(c.Path()))
		})
	}
	return cmd
}

// argOrStdin returns word, or the content of standard input if word is "-".
func argOrStdin(env *cli.Env, word string) (string, error) {
	if word != "-" {
		return word, nil
	}
	b, err := io.ReadAll(io.LimitReader(env.In, 8192))
	return strings.TrimSpace(string(b)), err
}

func joinCluster(ctx context.Context, c *config.Config, token string) error {
	err := cluster.Join(ctx, cluster.JoinConfig{
		Token: token, DataDir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile, Name: c.Node.Name,
		ClusterAdvertise: c.Advertise.Cluster, APIAdvertise: c.Advertise.API,
	})
	if errors.Is(err, cluster.ErrNotEmpty) {
		return hint.Wrap(fmt.Errorf("%s: %w", c.Node.DataDir, err), "Choose another node.data_dir, or move the old one away.")
	} else if errors.Is(err, os.ErrExist) {
		return hint.Wrap(fmt.Errorf("join the cluster: %w", err),
			"Without it, data that it belongs to can't be read, such as an audit log: move it to where that is. The token still works.")
	} else if err != nil {
		return hint.Wrap(fmt.Errorf("join the cluster: %w", err),
			"A token works once and for a limited time; its addresses must be reachable from here. A new one: vigie token create")
	}
	return nil
}

// joinFeed makes this machine an edge post: a cluster of its own that follows the list of the inviting cluster.
func joinFeed(ctx context.Context, env *cli.Env, flags *nodeFlags, text, login string) error {
	inv, err := feed.ParseInvitation(text)
	if err != nil {
		return hint.Wrap(cli.AsUsage(err), "Copy the whole word that 'vigie cluster post add' printed.")
	}
	flags.defaults = map[string]string{
		"origin.country": string(inv.Feed.Origin()), "origin.authority": inv.Authority, "node.name": inv.Feed.Post(),
	}
	c, created, err := loadOrCreateConfig(env, flags)
	if err != nil {
		return err
	}
	undo := func(err error) error {
		if created {
			os.Remove(c.Path()) // This run wrote the configuration, and no node uses it.
		}
		return err
	}
	// The invitation works only once, so check the country and the data folder first.
	if own, home := c.Origin.Country, string(inv.Feed.Origin()); own != home {
		return undo(hint.Wrap(fmt.Errorf("%s: origin.country is %s, and the invitation is of %s", c.Path(), own, home),
			"A post belongs to the country of its home. The invitation still works."))
	}
	if err := cluster.Vacant(c.Node.DataDir, c.Node.NodeKeyFile, c.Node.ClusterKeyFile); err != nil {
		return undo(hint.Wrap(err, "Choose another node.data_dir, or move what the old one holds elsewhere, with its keys."))
	}
	home, err := feedpull.Join(ctx, inv, feedpull.Options{})
	if err != nil {
		return undo(hint.Wrap(fmt.Errorf("join the home cluster: %w", err),
			"An invitation works once and for a week; its addresses must be reachable from here. A new one: vigie cluster post add"))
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
