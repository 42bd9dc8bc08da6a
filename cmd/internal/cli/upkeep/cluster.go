package upkeep

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
)

// ClusterCmd returns the command 'vigie cluster'.
func ClusterCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	members := &cobra.Command{
		Use: "members", Short: "List the nodes, and say how many voters may still fail", Args: cli.NoArgs,
		Long: `A voter takes part in every write and every election. A nonvoter only receives the list.
Vigie never removes a node automatically: a node whose link is cut looks dead, but still
answers searches. This command shows which silent voters put the quorum at risk, and what to
do if they will never return.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			st, err := cli.Answer[client.ClusterStatus](env.Client().GetCluster(cmd.Context()))
			if err != nil {
				return err
			}
			return env.Emit(struct {
				Leader  string          `json:"leader"`
				Members []client.Member `json:"members"`
				Quorum  client.Quorum   `json:"quorum"`
			}{st.Leader, st.Members, st.Quorum}, func(w io.Writer) { writeMembers(w, st) })
		},
	}
	transfer := &cobra.Command{
		Use: "transfer [NODE]", Short: "Make another node the leader, before maintenance",
		Args: cli.Args(cobra.MaximumNArgs(1), "the name or id of a voter, or nothing for the one that is furthest"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := env.Dial()
			params, text := &client.TransferLeadershipParams{}, "Another node leads now; 'vigie status' shows which."
			if err == nil && len(args) > 0 {
				c, params.To, err = findMember(cmd.Context(), env, args[0])
				text = args[0] + " leads now."
			}
			if err != nil {
				return err
			}
			err = cli.Check(c.TransferLeadership(cmd.Context(), params))
			return env.Confirm(err, "%s", text)
		},
	}
	remove := &cobra.Command{
		Use: "remove NODE", Short: "Remove a node from the cluster permanently", Args: cli.ExactArgs(1, "the name or id of a node"),
		Long: `The node loses its vote, and its certificate is refused from then on. Remove it while it
runs, if you can: it then hands over the travellers that it alone holds, and erases its copies
of all travellers. Otherwise the cluster loses the photo and papers of those who wait there.
Its searches and decisions stay in the voters' copies of its audit log. If the node was cut off,
lock its disk and key away. To return, the machine must join as a new node, with an empty
data folder.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, id, err := findMember(cmd.Context(), env, args[0])
			if err != nil {
				return err
			}
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{RemoveMember: id}); !goOn {
				return err
			}
			response, err := c.RemoveMember(cmd.Context(), id)
			if err := cli.Check(response, err); err != nil {
				return err
			}
			erasure := watchlist.TravellerErasure(response.Header.Get("X-Vigie-Travellers"))
			return env.Say("%s is out of the cluster. %s", args[0], describeErasure(erasure))
		},
	}
	preview.AddFlags(remove)
	promote := &cobra.Command{
		Use: "promote NODE", Short: "Make a nonvoter a voter", Args: cli.ExactArgs(1, "the name or id of a node"),
		Long: `Writes and elections then depend on the node, so it needs a good link. An odd number of
voters is best: four voters survive no more failures than three. The only way to undo a
promotion is to remove the node.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			c, id, err := findMember(cmd.Context(), env, args[0])
			if err != nil {
				return err
			}
			err = cli.Check(c.PromoteMember(cmd.Context(), id))
			return env.Confirm(err, "%s votes as soon as it holds the list; 'vigie cluster members' shows it.", args[0])
		},
	}
	cmd := cli.Group("cluster", "Manage the cluster's nodes, edge posts and keys", "", members, transfer, remove,
		promote, faceSearchCmd(env), edgePostCmd(env), keysCmd(env), rotateCmd(env), stolenCmd(env), confirmRestoreCmd(env))
	cmd.Aliases = []string{"node"}
	return env.WithLinkFlags(cmd)
}

// findMember returns a client and the id of the one node that has the given name or id.
func findMember(ctx context.Context, env *cli.Env, name string) (*client.Client, string, error) {
	c := env.Client()
	st, err := cli.Answer[client.ClusterStatus](c.GetCluster(ctx))
	if err != nil {
		return nil, "", err
	}
	var ids []string
	for _, m := range st.Members {
		if m.Name == name || m.Id == name {
			ids = append(ids, m.Id)
		}
	}
	if len(ids) != 1 {
		return nil, "", hint.Wrap(fmt.Errorf("%d nodes are called %q", len(ids), name), "'vigie cluster members' shows the names and ids.")
	}
	return c, ids[0], nil
}

func writeMembers(w io.Writer, st *client.ClusterStatus) {
	cli.Head(w, "NODE", "ID", "ROLE", "VOTES", "ANSWERS", "LIST AGE", cli.ChooseLabel(w, "VERSION", "RELEASE"), "API")
	for _, m := range st.Members {
		answers := "unknown"
		if m.Id == st.Node.Id {
			answers = "true"
		} else if m.Reachable != nil {
			answers = fmt.Sprint(*m.Reachable)
		}
		role := string(m.Role)
		if m.Id == st.Leader {
			role += ", leader"
		}
		cli.Row(w, m.Name, m.Id, role, m.Voting, answers, listAge(&m), cli.Dash(m.Version), m.ApiAddr)
	}
	cli.Lines(w, upgradeLine(st))
	q := st.Quorum
	fmt.Fprintf(w, "%d voters, %d answer, writes need %d.\n", q.Voters, q.Answering, q.Needed)
	if q.Advice != "" {
		fmt.Fprintln(w, cli.Printable(q.Advice)+".")
	}
}

func faceSearchCmd(env *cli.Env) *cobra.Command {
	reason := ""
	cmd := &cobra.Command{
		Use: "face-search on|off", Short: "Stop face search on all nodes at once, or allow it again", Args: cli.ExactArgs(1, "on or off"),
		Long: `Turn face search off when it does harm. Searches by name and by document continue, and a
lead says when its photos were not searched. A node that is cut off gets the change when its
link returns.`,
		Example: "  vigie cluster face-search off --reason 'false alerts since the new cameras'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if reason == "" {
				return cli.Usagef("--reason is required")
			}
			err := cli.Check(env.Client().SwitchFaceSearch(cmd.Context(), client.FaceSearchInput{On: args[0] == "on", Reason: reason}))
			return env.Confirm(err, "Face search is %s on every node that is connected.", args[0])
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "why (required)")
	return env.ReadArg(cmd, 0, "face-search", cli.AsUsageReader(cli.Choose("on", "off").Read))
}

// TokenCmd returns the command 'vigie token'.
func TokenCmd(env *cli.Env) *cobra.Command {
	role, ttl := "voter", time.Hour
	create := &cobra.Command{
		Use: "create", Short: "Make the code that admits one new node", Args: cli.NoArgs,
		Long: `Prints the line to type on the new machine. Its code is shown once, works once, and can be read
over the telephone. The machine cannot join another cluster with it, by mistake or by fraud.
Treat it as a password, like the long token that it stands for.`,
		Example: "  vigie token create --role voter\n  vigie token create --role nonvoter --ttl 10m",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if ttl < time.Minute || ttl > 24*time.Hour {
				return cli.Usagef("--ttl: use 1m to 24h")
			}
			in := client.TokenCreate{Role: client.NodeRole(role), TtlSeconds: int(ttl.Seconds())}
			return cli.Receive[client.Token](env.Client().CreateJoinToken(cmd.Context(), in)).Emit(env, writeToken)
		},
	}
	create.Flags().StringVar(&role, "role", role, "voter (counts for the majority) or nonvoter (only receives the list)")
	create.Flags().DurationVar(&ttl, "ttl", ttl, "how long the token works, 1m to 24h")
	cli.RestrictFlag(create, "role", cli.Choose("voter", "nonvoter"))
	return cli.Group("token", "Admit new nodes", "", env.WithLinkFlags(create))
}

func writeToken(w io.Writer, token *client.Token) {
	cli.Row(w, "role", token.Role)
	cli.Row(w, "works until", cli.FormatTime(token.ExpiresAt))
	cli.Row(w, "on the new node", "vigie-run --start join --token "+cmp.Or(token.Code, token.Token))
	if token.Code != "" {
		cli.Row(w, "token", token.Token)
	}
}

// describeErasure says what became of a removed node's copies of travellers, and what to do with the machine.
func describeErasure(erasure watchlist.TravellerErasure) string {
	const lockAway = "stop it and lock its disk away: it holds the list, and the voters may lack its last audit events."
	switch erasure {
	case watchlist.TravellersErased:
		return "It has erased its copies of travellers, and the cluster has those that it needs. Now " + lockAway
	case watchlist.TravellersKept:
		return "It STILL HOLDS TRAVELLERS that it could not hand over or erase, and shows them to nobody. " +
			"Have the second line enter again those who wait. Leave it running and linked while 'vigie status' there counts any. " +
			"Then " + lockAway
	}
	return "Its copies of travellers are NOT KNOWN TO BE ERASED: it did not answer. " +
		"The cluster lacks those that it alone holds: have the second line enter again those who wait. " +
		"Start it with its link, until its log says travellers_erased. Then, or if it cannot start, " + lockAway
}
