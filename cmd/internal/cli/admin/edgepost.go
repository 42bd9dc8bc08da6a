package admin

import (
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/hint"
)

const edgePostLong = `A node takes part in raft, which costs its link some gigabytes a month without any change.
A post on a satellite or 2G link follows the cluster's signed feed in its place: it
matches on all that this country's nodes hold, gets withdrawals first, goes on for weeks when
it is cut off, and says in every answer how old its list is. Verdicts and discreet alerts
travel back. Its staff's accounts are kept here.

  here, once for each post:   vigie cluster post add kidira
  on the post's machine:      vigie-run --start join --no-key --host 10.1.0.1 --feed vigie-post1.…

The post calls the voters at the port of 'listen.partners'.`

func edgePostCmd(env *cli.Env) *cobra.Command {
	return cli.Group("post", "Posts on poor links, which follow the list with little traffic", edgePostLong,
		edgePostAddCmd(env), edgePostReplaceCmd(env),
		edgePostListCmd(env), edgePostPhoneCmd(env), postAccountCmd(env), edgePostRemoveCmd(env), edgePostHomeCmd(env))
}

func edgePostAddCmd(env *cli.Env) *cobra.Command {
	in := client.EdgePostInput{}
	cmd := &cobra.Command{
		Use: "add NAME", Short: "Invite a post", Args: cli.ExactArgs(1, "a name for the post, such as kidira"),
		Long: `Prints the word that the post's machine joins with, once and within a week. Whoever has it
first becomes the post: hand it over as you would a key. Add a post again that has not
joined, and the earlier word is worth nothing.`,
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
	cmd.Flags().StringVar(&in.Phone, "phone", "", "the number to call when the post is silent or lacks a withdrawal")
	return cmd
}

func edgePostRemoveCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "remove NAME", Short: "Remove a post: it gets nothing more, and deletes its list", Args: cli.ExactArgs(1, "the name of a post"),
		Long: `The post is told when it asks next. What it sends from now on makes no hit and no alert:
for 30 days it goes to the audit log, and 'vigie cluster post list' counts it. So let a post
that is cut off send its verdicts first. For a stolen post, use 'vigie cluster stolen NAME'.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			err := cli.Check(env.Client().RemoveEdgePost(cmd.Context(), args[0]))
			return env.Confirm(err, "%s gets nothing more. It deletes its list when it asks next. "+
				"If it was stolen, run 'vigie cluster stolen %s'.", args[0], args[0])
		},
	}
}

func edgePostHomeCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "home HOST:PORT...", Short: "At a post: tell it where its home cluster is reached from now on",
		Args: cli.Args(cobra.RangeArgs(1, 8), "1 to 8 addresses, HOST:PORT of listen.partners on nodes of the home cluster"),
		Long: `For a home whose nodes have other addresses now. It is still known by its key: no other
cluster can take its place. Run it at the post; 'vigie status' then shows whether the home
answers.`,
		Example: "  vigie cluster post home sn1.example:8445 sn2.example:8445",
		RunE: func(cmd *cobra.Command, args []string) error {
			err := cli.Check(env.Client().MoveHome(cmd.Context(), client.HomeInput{Addresses: args}))
			return env.Confirm(err, "This post asks its home at %s now; 'vigie status' shows whether it answers.", strings.Join(args, ", "))
		},
	}
}
