package list

import (
	"context"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
)

const provisionalLong = `Use a provisional entry when a post is cut off from the cluster and must watch for a person
now. Only this node finds the entry, for 72 hours at most. When the node has a quorum again,
an administrator accepts or discards the entry. All nodes get an accepted entry.
'vigie status' on any node shows where entries wait for this decision.

An edge post cannot accept an entry, because only its home cluster changes the list. Ask the
home to add the entry ('vigie entry add'), then discard it at the post.`

// ProvisionalCmd returns the command 'vigie provisional'.
func ProvisionalCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("provisional", "Manage temporary entries on a node that is cut off from the cluster", provisionalLong,
		provisionalAddCmd(env), provisionalListCmd(env), provisionalAcceptCmd(env), provisionalDiscardCmd(env))
}

func provisionalAddCmd(env *cli.Env) *cobra.Command {
	flags := &entryFlags{env: env}
	cmd := &cobra.Command{
		Use: "add [FILE]", Short: "Add a provisional entry on this node only", Long: provisionalLong,
		Example: "  vigie entry example > e.json   # then edit it\n  vigie provisional add e.json --photo front.jpg",
		RunE: func(cmd *cobra.Command, args []string) error {
			in, files, err := flags.readEntry(args)
			if err != nil {
				return err
			}
			if err := cli.FitPhotos(cmd.Context(), env.Client(), files, cli.MaxJSONPhotoBytes); err != nil {
				return err
			}
			for _, b := range files {
				in.Faces = append(in.Faces, client.FaceInput{Photo: client.PhotoInput{Image: b}})
			}
			c := env.Client()
			params := &client.CreateProvisionalParams{IdempotencyKey: cli.IdempotencyKey(), XKeepPictures: true}
			reply := cli.Receive[client.ProvisionalEntry](c.CreateProvisional(cmd.Context(), params, in))
			return reply.Print(env, func(w *cli.Printer, e *client.ProvisionalEntry) {
				w.Field("entry", e.Entry.Id)
				w.Fieldf("matches", "on this node alone, until %s", cli.FormatTime(e.EndsAt))
				w.Field("next", describeNextStep(cmd.Context(), w.Language, c, e.Entry.Id))
			})
		},
	}
	flags.add(cmd)
	return cmd
}

// describeNextStep says how a provisional entry gets onto the cluster's list.
func describeNextStep(ctx context.Context, l cli.Language, c *client.Client, id string) string {
	st, err := cli.Answer[client.ClusterStatus](c.GetCluster(ctx))
	if err == nil && st.Home.Post != "" {
		return l.Text("have it added at the home cluster (vigie entry add). When it is on the list here: "+
			"vigie provisional discard %s --reason TEXT", id)
	}
	return l.Text("once the node is connected: vigie provisional accept %s", id)
}

func provisionalListCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List this node's provisional entries, which wait for a decision", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.ProvisionalList](env.Client().ListProvisional(cmd.Context()))
			return reply.Print(env, func(w *cli.Printer, list *client.ProvisionalList) {
				w.Head("ENTRY", "NAME", "WRITTEN", "MATCHES")
				for _, e := range list.Items {
					name, state := "-", w.Text("no longer")
					if len(e.Entry.Names) > 0 {
						name = e.Entry.Names[0].Full
					}
					if e.Matches {
						state = w.Text("until %s", cli.FormatTime(e.EndsAt))
					}
					cli.Row(w, e.Entry.Id, name, cli.FormatTime(e.WrittenAt), state)
				}
			})
		},
	}
}

func provisionalAcceptCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use:   "accept ID",
		Short: "Add a provisional entry to the list of all nodes", Args: cli.ExactArgs(1, "the id of a provisional entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.EntryWritten](env.Client().AcceptProvisional(cmd.Context(), args[0]))
			if err := reply.Err; cli.ProblemCode(err) == "at_home" {
				return hint.Wrap(err, "Add it there: 'vigie entry add'. Then drop it here: 'vigie provisional discard %s --reason TEXT'.", args[0])
			}
			return reply.Print(env, writeWritten)
		},
	}
}

func provisionalDiscardCmd(env *cli.Env) *cobra.Command {
	reason := ""
	cmd := &cobra.Command{
		Use:   "discard ID",
		Short: "Discard a provisional entry, so that searches no longer find it", Args: cli.ExactArgs(1, "the id of a provisional entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := cli.Check(env.Client().DiscardProvisional(cmd.Context(), args[0], client.ReasonInput{Reason: reason})); err != nil {
				return err
			}
			return env.Print(map[string]string{"discarded": args[0]}, func(w *cli.Printer) { w.Field("discarded", args[0]) })
		},
	}
	cli.AddReasonFlag(cmd, &reason, "--reason is required; it is kept in the audit log")
	return cmd
}
