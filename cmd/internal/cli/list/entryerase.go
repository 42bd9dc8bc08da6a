package list

import (
	"errors"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func entryEraseCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	reason, ended := "", false
	cmd := &cobra.Command{
		Use: "erase [ID …]", Short: "Permanently erase entries and reported documents that have ended",
		Long: `Deletes withdrawn or expired entries and reported documents on all nodes, with their photos
and the earlier versions that imports keep. Only a backup can bring them back. A note
remains with the id, the time, the account and the reason.

Nodes erase an ended item automatically after the time in the setting retention.ended. If
unusually many items are due, the nodes wait: find out why, then erase the items with
--ended. 'vigie audit erasures' shows which nodes still have traces in their log and
history.`,
		Example: "  vigie entry erase SEN-0192… --reason 'court order 12/2026'\n" +
			"  vigie entry erase --ended --reason 'the import of 2023 ran out'",
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if ended == (len(args) > 0) {
				return cli.Usagef("give ids, or --ended for all that ended long ago")
			}
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{Erase: args, EraseEnded: ended}); !goOn {
				return err
			}
			out, err := cli.Answer[client.ErasureReport](env.Client().EraseRecords(cmd.Context(),
				client.ErasureInput{Records: args, Ended: ended, Reason: reason}))
			if err != nil {
				return err
			}
			defer cli.TellWhomToCall(cmd.Context(), env)
			err = env.Print(out, func(w *cli.Printer) {
				w.Field("erased", out.Erased)
				for _, r := range out.Refused {
					w.Field("NOT erased", r.Record, w.ShowCode("%s", r.Code), w.SentenceOr(r.Detail, r.Code))
				}
			})
			if err == nil && len(out.Refused) > 0 {
				err = errors.New("some items were not erased")
			}
			return err
		},
	}
	cli.AddReasonFlag(cmd, &reason, "--reason is required; it is kept for good")
	cmd.Flags().BoolVar(&ended, "ended", false, "erase all items that ended longer ago than retention.ended; nothing if that setting is 0s")
	return preview.AddFlags(cmd)
}
