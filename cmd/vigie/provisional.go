package main

import (
	"context"
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
)

const provisionalLong = `For a post that is cut off from the cluster and must look out for somebody now. What is
added here matches on the node that is asked and on no other, for 72 hours at most. Once
the node has a quorum again, an administrator accepts each entry, and all nodes get it,
or discards it. 'vigie status' on any node shows where some wait.

An edge post writes none into a list: that is its home's. Have the entry added there
('vigie entry add'), and discard it at the post.`

func (p *program) provisionalCmd() *cobra.Command {
	cmd := group("provisional", "Look out for somebody on a node that is cut off", provisionalLong,
		p.provisionalAddCmd(), p.provisionalListCmd(), p.provisionalAcceptCmd(), p.provisionalDiscardCmd())
	p.linkTo(cmd)
	return cmd
}

func (p *program) provisionalAddCmd() *cobra.Command {
	var photos []string
	cmd := &cobra.Command{
		Use: "add FILE", Short: "Take an entry on this node alone", Long: provisionalLong,
		Example: "  vigie entry example > e.json   # then edit it\n  vigie provisional add e.json --photo front.jpg",
		Args:    exactArgs(1, "a JSON file, or -"),
		RunE: func(cmd *cobra.Command, args []string) error {
			var in client.EntryInput
			if err := p.readJSON(args[0], &in); err != nil {
				return err
			}
			files, err := readPhotos(photos)
			if err != nil {
				return err
			}
			if err := fitRequest(cmd.Context(), files, jsonPhotos); err != nil {
				return err
			}
			for _, b := range files {
				in.Faces = append(in.Faces, client.FaceInput{Photo: client.PhotoInput{Image: b}})
			}
			c := p.client()
			e, err := answer[client.ProvisionalEntry](c.CreateProvisional(cmd.Context(), &client.CreateProvisionalParams{IdempotencyKey: freshKey()}, in))
			if err != nil {
				return err
			}
			return p.emit(e, func(w io.Writer) {
				row(w, "entry", e.Entry.Id)
				row(w, "matches", "on this node alone, until "+formatTime(e.EndsAt))
				row(w, "next", provisionalNext(cmd.Context(), c, e.Entry.Id))
			})
		},
	}
	cmd.Flags().StringArrayVar(&photos, "photo", nil, "a photo of the person; may be repeated")
	_ = cmd.MarkFlagFilename("photo", "jpg", "jpeg", "png", "webp")
	return cmd
}

// provisionalNext says how a provisional entry gets into the list of all.
func provisionalNext(ctx context.Context, c *client.Client, id string) string {
	st, err := answer[client.ClusterStatus](c.GetCluster(ctx))
	if err == nil && st.Home.Post != "" {
		return "have it added at the home cluster (vigie entry add). When it is on the list here: vigie provisional discard " + id + " --reason TEXT"
	}
	return "once the node is connected: vigie provisional accept " + id
}

func (p *program) provisionalListCmd() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "Show what waits on this node for a decision", Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			list, err := answer[client.ProvisionalList](p.client().ListProvisional(cmd.Context()))
			if err != nil {
				return err
			}
			return p.emit(list, func(w io.Writer) {
				row(w, "ENTRY", "NAME", "WRITTEN", "MATCHES")
				for _, e := range list.Items {
					name, state := "-", "no longer"
					if len(e.Entry.Names) > 0 {
						name = e.Entry.Names[0].Full
					}
					if e.Matches {
						state = "until " + formatTime(e.EndsAt)
					}
					row(w, e.Entry.Id, name, formatTime(e.WrittenAt), state)
				}
			})
		},
	}
}

func (p *program) provisionalAcceptCmd() *cobra.Command {
	return &cobra.Command{
		Use: "accept ID", Short: "Write a provisional entry into the list of all nodes", Args: exactArgs(1, "the id of a provisional entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			w, err := answer[client.EntryWritten](p.client().AcceptProvisional(cmd.Context(), args[0]))
			if code(err) == "at_home" {
				return withHint(err, "Add it there: 'vigie entry add'. Then drop it here: 'vigie provisional discard %s --reason TEXT'.", args[0])
			}
			if err != nil {
				return err
			}
			return p.printWritten(w)
		},
	}
}

func (p *program) provisionalDiscardCmd() *cobra.Command {
	reason := ""
	cmd := &cobra.Command{
		Use: "discard ID", Short: "Drop a provisional entry: it stops matching at once", Args: exactArgs(1, "the id of a provisional entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if reason == "" {
				return usagef("--reason is required; it is kept in the audit log")
			}
			if err := check(p.client().DiscardProvisional(cmd.Context(), args[0], client.ReasonInput{Reason: reason})); err != nil {
				return err
			}
			return p.emit(map[string]string{"discarded": args[0]}, func(w io.Writer) { row(w, "discarded", args[0]) })
		},
	}
	cmd.Flags().StringVar(&reason, "reason", "", "why (required)")
	return cmd
}
