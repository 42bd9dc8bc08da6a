package oversight

import (
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func canaryCmd(env *cli.Env) *cobra.Command {
	in := client.CanaryInput{}
	cmd := &cobra.Command{
		Use: "canary [ENTRY]", Short: "Mark an entry that nobody has business with, or list them",
		Args: cli.Args(cobra.MaximumNArgs(1), "at most the id of an entry"),
		Long: `Enter a person who does not exist, with a name that nobody has, and mark the entry: whoever
is shown it by a search, or opens it, was looking through the list, and an incident is
opened ('vigie incident list'). Without ENTRY the marked ones are listed.`,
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
	cmd.Flags().BoolVar(&in.Drop, "drop", false, "watch it no more")
	return env.WithLinkFlags(cmd)
}
