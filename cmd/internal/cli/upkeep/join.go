package upkeep

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"vigie/cluster"
	"vigie/cluster/member/pki"
	"vigie/cluster/member/transport"
	"vigie/cluster/store/datadir"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node/config"
	"vigie/node/feed/upstream"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

// JoinCmd returns the command 'vigie join'.
func JoinCmd(env *cli.Env) *cobra.Command {
	var token, invitation string
	cmd := &cobra.Command{
		Use: "join --token CODE | --feed CODE", Short: "Make this machine one more node of a cluster, or an edge post", Args: cli.NoArgs,
		Long: `--token takes the code of 'vigie token create', and makes this machine a node. --feed takes that
of 'vigie cluster post add', and makes it an edge post, for a satellite or 2G link. A code works
once. It proves the machine to the cluster, and the cluster to the machine. Both flags also take
the long token or invitation that the code stands for.

The machine inherits the owner, the link profile and the settings. It takes its own address if it
has only one, and a node takes its host name; --host and --name say otherwise. A new configuration
turns the second face encoder on if it is installed, as it is with the package.

At its first start, a node downloads the list in pieces, even over a bad link, and then becomes
a member. A post follows the list with little traffic, and gets its staff and its gates' keys.`,
		Example: `  vigie join --token K7QM-2XWD-…@10.0.0.1
  vigie join --feed P4TZ-H6RA-…@10.0.0.1 --host 10.1.0.1
  vigie join --token - < token.txt`,
	}
	flags := addNodeFlags(env, cmd)
	cmd.Flags().StringVar(&token, "token", "", "code or token of a node, or - to read it from standard input")
	cmd.Flags().StringVar(&invitation, "feed", "", "code or invitation of an edge post, or - to read it from standard input")
	setup := addSetupFlags(cmd, "with --feed: login of the post's first administrator")
	cmd.Flags().StringVar(&env.ContextFile, "context", "",
		"with --feed: context file to write ($VIGIE_CONTEXT, else ~/.config/vigie/context.json)")
	cmd.MarkFlagsMutuallyExclusive("token", "feed")
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if err := setup.check(); err != nil {
			return err
		}
		if invitation != "" {
			text, err := argOrStdin(env, invitation)
			if err != nil {
				return err
			}
			return joinFeed(cmd.Context(), env, flags, text, setup)
		}
		if token == "" {
			return hint.Wrap(cli.Usagef("--token is missing"), "Get one on a node of the cluster: vigie token create")
		}
		token, err := argOrStdin(env, token)
		if err != nil {
			return err
		}
		c, err := joinByToken(cmd.Context(), env, flags, token)
		if err != nil {
			return err
		}
		if err := setup.saveRecipients(c); err != nil {
			return err
		}
		return env.Emit(struct {
			ConfigFile string `json:"config_file"`
			DataDir    string `json:"data_dir"`
		}{c.Path(), c.Node.DataDir}, func(w io.Writer) {
			cli.Row(w, "owner", c.Origin.Country+", "+c.Origin.Authority)
			writeEncoders(w, c.Faces)
			cli.Row(w, "This machine holds a node's identity now. Next:")
			cli.Row(w, "  "+startCommand(env, c.Path()))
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

// joinByToken admits this machine to the token's cluster, and returns the configuration with the cluster's owner.
func joinByToken(ctx context.Context, env *cli.Env, flags *nodeFlags, text string) (_ *config.Config, err error) {
	name := ""
	if pki.IsCode(text) {
		kind := codeKind{"--token", "a join token", pki.ClusterPort, "vigie token create", cluster.FetchToken}
		if text, err = exchangeCode(ctx, env, flags, kind, text); err != nil {
			return nil, err
		}
		name = findMachineName()
	}
	token, err := pki.ParseToken(text)
	if _, errPost := feed.ParseInvitation(text); errPost == nil {
		return nil, hint.Wrap(cli.Usagef("--token: this admits an edge post"), "Give it with --feed. It still works.")
	} else if err != nil {
		return nil, hint.Wrap(fmt.Errorf("--token: %w", err), "Copy the whole word that 'vigie token create' printed.")
	}
	if token.Origin == nil {
		return nil, hint.Wrap(cli.Usagef("--token is from a version before 1.5.0"), "Upgrade that cluster, and get a new token.")
	}
	owner := *token.Origin
	flags.defaults = map[string]string{
		"origin.country": string(owner.Country), "origin.authority": owner.Authority, "link.profile": token.Profile, "node.name": name,
	}
	c, created, err := loadOrCreateConfig(env, flags)
	if err != nil {
		return nil, err
	}
	if said := c.Origin; said.Owner() != owner {
		remedy := "Leave --country and --authority out."
		if !created {
			remedy = "Correct origin in " + c.Path() + "."
		}
		err = hint.Wrap(cli.Usagef("origin says %s, %q, but the cluster belongs to %s, %q",
			said.Country, said.Authority, owner.Country, owner.Authority), "%s The token still works.", remedy)
	} else {
		err = joinCluster(ctx, c, text)
	}
	if err != nil {
		if created {
			os.Remove(c.Path()) // This run wrote the configuration, and no node uses it.
		}
		return nil, err
	}
	return c, nil
}

// joinCluster spends the token, and returns the cluster's owner.
func joinCluster(ctx context.Context, c *config.Config, token string) error {
	err := cluster.Join(ctx, cluster.JoinConfig{
		Token: token, DataDir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile, Name: c.Node.Name,
		ClusterAdvertise: c.Advertise.Cluster, APIAdvertise: c.Advertise.API,
	})
	return explainJoinError(c, err)
}

// explainJoinError adds a hint to an error of cluster.Join.
func explainJoinError(c *config.Config, err error) error {
	if errors.Is(err, datadir.ErrNotEmpty) {
		return hint.Wrap(fmt.Errorf("%s: %w", c.Node.DataDir, err), "Choose another node.data_dir, or move the old one away.")
	} else if errors.Is(err, transport.ErrAddressTaken) {
		return hint.Wrap(fmt.Errorf("%s: %w", c.Advertise.Cluster, transport.ErrAddressTaken),
			"If this machine was that member, first run 'vigie cluster remove NAME' on the cluster. The token still works.")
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
func joinFeed(ctx context.Context, env *cli.Env, flags *nodeFlags, text string, setup *setupFlags) (err error) {
	flags.isPost = true
	if pki.IsCode(text) {
		kind := codeKind{"--feed", "an invitation", pki.PartnersPort, "vigie cluster post add", upstream.FetchInvitation}
		if text, err = exchangeCode(ctx, env, flags, kind, text); err != nil {
			return err
		}
		setup.noKey = setup.noKey || !setup.isGiven("no-key")
	}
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
	if err := datadir.Vacant(c.Node.DataDir, c.Node.NodeKeyFile, c.Node.ClusterKeyFile); err != nil {
		return undo(hint.Wrap(err, "Choose another node.data_dir, or move what the old one holds elsewhere, with its keys."))
	}
	if err := checkCreatable(filepath.Dir(c.Path())); err != nil {
		return undo(refuseSetUp(err, "The tablets' ca.pem goes beside the configuration: give that folder to the node's user."))
	}
	home, err := upstream.Join(ctx, inv, upstream.PullOptions{})
	if err != nil {
		return undo(hint.Wrap(fmt.Errorf("join the home cluster: %w", err),
			"An invitation works once and for a week; its addresses must be reachable from here. "+
				"A new one: vigie cluster post add, or 'replace' if the home shows this post as joined."))
	}
	out, err := initCluster(ctx, env, c, setup, command.New("local", command.HomePut{Home: home}))
	if out == nil {
		return undo(hint.Wrap(err, "The invitation is used up. Mend this, and get a new one: vigie cluster post replace %s", home.Post))
	}
	out.isPost = true
	if setup.noKey {
		out.AdminPassword = "" // Nobody has to keep it: the home runs the post.
	}
	return errors.Join(env.Emit(out, func(w io.Writer) {
		cli.Row(w, "edge post", home.Post, "follows the list of "+string(inv.Feed.Origin())+", "+inv.Authority)
		writeInit(w, out, created)
	}), err)
}
