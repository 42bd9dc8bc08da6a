package audit

import (
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func canaryCmd(env *cli.Env) *cobra.Command {
	in := client.CanaryInput{}
	cmd := &cobra.Command{
		Use: "canary [ENTRY]", Short: "Mark an entry as a decoy that exposes browsing, or list the decoys",
		Args: cli.Args(cobra.MaximumNArgs(1), "at most the id of an entry"),
		Long: `Add an entry for an invented person, with a name that nobody has, and mark it with this
command. Only somebody who browses the list will find or open that entry. When this happens,
an incident is opened ('vigie incident list'). Without ENTRY, the command lists the marked
entries.`,
		Example: "  vigie audit canary SEN-0192f0c1-… --reason 'made up for this'\n" +
			"  vigie audit canary SEN-0192f0c1-… --drop --reason 'known by now'",
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := env.Dial()
			if err != nil {
				return err
			}
			if len(args) == 0 {
				reply := cli.Receive[client.CanaryList](c.ListCanaries(cmd.Context(), &client.ListCanariesParams{}))
				return reply.Emit(env, func(w io.Writer, list *client.CanaryList) {
					cli.Head(w, "ENTRY", "SINCE", "BY", "REASON")
					for _, x := range list.Items {
						cli.Row(w, x.EntryId, cli.FormatTime(x.At), x.By, x.Reason)
					}
				})
			}
			if in.EntryId = args[0]; in.Reason == "" {
				return cli.Usagef("say why: --reason TEXT")
			}
			params := &client.MarkCanaryParams{IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.CaseWritten](c.MarkCanary(cmd.Context(), params, in))
			return reply.Emit(env, func(w io.Writer, out *client.CaseWritten) {
				if in.Drop {
					cli.Row(w, out.Id, "is an entry like others again")
					return
				}
				cli.Row(w, out.Id, "is watched from now on")
			})
		},
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", "why (required)")
	cmd.Flags().BoolVar(&in.Drop, "drop", false, "remove the mark from the entry")
	return env.WithLinkFlags(cmd)
}
