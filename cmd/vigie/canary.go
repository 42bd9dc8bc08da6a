package main

import (
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
)

func (p *program) canaryCmd() *cobra.Command {
	in := client.CanaryInput{}
	cmd := &cobra.Command{
		Use: "canary [ENTRY]", Short: "Mark an entry that nobody has business with, or list them", Args: usage(cobra.MaximumNArgs(1), "at most the id of an entry"),
		Long: `Enter a person who does not exist, with a name that nobody has, and mark the entry: whoever
is shown it by a search, or opens it, was looking through the list, and an incident is
opened ('vigie incident list'). Without ENTRY the marked ones are listed.`,
		Example: "  vigie audit canary SEN-0192f0c1-… --reason 'made up for this'\n  vigie audit canary SEN-0192f0c1-… --drop --reason 'known by now'",
		RunE: func(cmd *cobra.Command, args []string) error {
			c := p.client()
			if len(args) == 0 {
				list, err := answer[client.CanaryList](c.ListCanaries(cmd.Context(), &client.ListCanariesParams{}))
				if err != nil {
					return err
				}
				return p.emit(list, func(w io.Writer) {
					row(w, "ENTRY", "SINCE", "BY", "REASON")
					for _, x := range list.Items {
						row(w, x.EntryId, formatTime(x.At), x.By, x.Reason)
					}
				})
			}
			if in.EntryId = args[0]; in.Reason == "" {
				return usagef("say why: --reason TEXT")
			}
			out, err := answer[client.CaseWritten](c.MarkCanary(cmd.Context(), &client.MarkCanaryParams{IdempotencyKey: freshKey()}, in))
			if err != nil {
				return err
			}
			return p.emit(out, func(w io.Writer) {
				if in.Drop {
					row(w, out.Id, "is an entry like others again")
					return
				}
				row(w, out.Id, "is watched from now on")
			})
		},
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why (required)")
	cmd.Flags().BoolVar(&in.Drop, "drop", false, "watch it no more")
	p.linkTo(cmd)
	return cmd
}
