package upkeep

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/cli/account"
	"vigie/internal/hint"
)

const edgePostLong = `An ordinary node uses some gigabytes of traffic a month, even when the list does not change.
On a satellite or 2G link, use an edge post instead. An edge post follows the cluster's
signed feed, and searches the same entries as this country's nodes. It gets withdrawals
first, works for weeks without a link, and says in every answer how old its list is. It
sends verdicts and discreet leads back. The accounts of its staff are managed here, at the
home cluster.

  here, once for each post:   vigie cluster post add kidira
  on the post's machine:      vigie-run --start join --feed P4TZ-H6RA-…@10.0.0.1

The post calls the voters at the port of 'listen.partners'.`

func edgePostCmd(env *cli.Env) *cobra.Command {
	return cli.Group("post", "Manage edge posts, which follow the list over poor links", edgePostLong,
		edgePostAddCmd(env), edgePostReplaceCmd(env),
		edgePostListCmd(env), edgePostPhoneCmd(env), edgePostHostCmd(env),
		account.PostAccountCmd(env), edgePostRemoveCmd(env), edgePostHomeCmd(env))
}

func edgePostAddCmd(env *cli.Env) *cobra.Command {
	in := client.EdgePostInput{}
	cmd := &cobra.Command{
		Use: "add NAME", Short: "Invite a post", Args: cli.ExactArgs(1, "a name for the post, such as kidira"),
		Long: `Prints the line with which the post's machine joins. Its code stands for an invitation, which
works once, within a week. The first machine that uses it becomes the post, so keep both as secret
as a key. If the post has not joined yet, running the command again cancels the earlier invitation.`,
		Example: "  vigie cluster post add kidira --address sn1.example:8445 --address sn2.example:8445",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Name = args[0]
			reply := cli.Receive[client.EdgePostInvitation](env.Client().InviteEdgePost(cmd.Context(), in))
			if err := reply.Err; cli.ProblemCode(err) == "exists" {
				return hint.Wrap(err, "%s has joined already. For a new machine: vigie cluster post replace %s", in.Name, in.Name)
			}
			return reply.Emit(env, writeInvitation)
		},
	}
	cmd.Flags().StringArrayVar(&in.Addresses, "address", nil, postAddressHelp)
	cmd.Flags().StringVar(&in.Phone, "phone", "", "the number to call when the post is silent or has not received a withdrawal")
	return cmd
}

func edgePostHostCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "host NAME HOST...", Short: "Say at which addresses tablets trust a post with the home's ca.pem",
		Args: cli.Args(cobra.MinimumNArgs(2), "the name of a post, and its IP addresses or host names"),
		Long: `A post gets the addresses that it has when it first calls, unless another machine has them.
If it moves, name the new ones here. Make sure first that it is your post that has moved:
a thief who gets another machine's address can pose as that machine.`,
		Example: "  vigie cluster post host kidira 10.1.0.7",
		RunE: func(cmd *cobra.Command, args []string) error {
			hosts := args[1:]
			err := cli.Check(env.Client().UpdateEdgePost(cmd.Context(), args[0], client.EdgePostUpdate{Hosts: hosts}))
			return env.Confirm(err, "From its next contact on, the home vouches for %s at %s.", args[0], strings.Join(hosts, ", "))
		},
	}
}

func edgePostRemoveCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	cmd := &cobra.Command{
		Use: "remove NAME", Short: "Remove a post: it gets nothing more, and deletes its list", Args: cli.ExactArgs(1, "the name of a post"),
		Long: `The command first names who waits or is held at the post. At a terminal it then asks.

The post learns of its removal at its next contact. From now on, its messages create no hit
and no lead. For 30 days they go to the audit log, and 'vigie cluster post list' counts
them. So if a post is cut off, let it send its verdicts before you remove it. For a stolen
post, use 'vigie cluster stolen NAME'.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			warnIfCutOff(cmd.Context(), env, args[0])
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{RemovePost: args[0]}); !goOn {
				return err
			}
			err := cli.Check(env.Client().RemoveEdgePost(cmd.Context(), args[0]))
			return env.Confirm(err, "%s gets nothing more. It deletes its list when it asks next. "+
				"If it was stolen, run 'vigie cluster stolen %s'.", args[0], args[0])
		},
	}
	return preview.AddFlags(cmd)
}

// warnIfCutOff says that a post will not hear of its removal.
func warnIfCutOff(ctx context.Context, env *cli.Env, name string) {
	list, err := cli.Answer[client.PostToCallList](env.Client().ListPostsToCall(ctx, &client.ListPostsToCallParams{}))
	if err != nil {
		return // The removal itself reports what is wrong with the node.
	}
	for _, p := range list.Items {
		if p.Name == name && p.CutOff {
			env.Note("CALL %s (%s): it is cut off, may hold others, and stops people on its list until it connects.", name, cli.Dash(p.Phone))
		}
	}
}

func edgePostHomeCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "home HOST:PORT...", Short: "Give an edge post the new addresses of its home cluster",
		Args: cli.Args(cobra.RangeArgs(1, 8), "1 to 8 addresses, HOST:PORT of listen.partners on nodes of the home cluster"),
		Long: `Run this command at the post when the home's nodes have new addresses. The post still
recognises its home by the home's key, so no other cluster can take its place.
'vigie status' then shows whether the home answers.`,
		Example: "  vigie cluster post home sn1.example:8445 sn2.example:8445",
		RunE: func(cmd *cobra.Command, args []string) error {
			err := cli.Check(env.Client().MoveHome(cmd.Context(), client.HomeInput{Addresses: args}))
			return env.Confirm(err, "This post asks its home at %s now; 'vigie status' shows whether it answers.", strings.Join(args, ", "))
		},
	}
}
