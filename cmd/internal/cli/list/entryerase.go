package list

import (
	"errors"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func entryEraseCmd(env *cli.Env) *cobra.Command {
	reason, ended := "", false
	cmd := &cobra.Command{
		Use: "erase [ID …]", Short: "Erase records that have ended, for good",
		Long: `Deletes withdrawn or expired entries and reported documents on all nodes, with their
photos and the versions that imports keep. There is no way back but a backup. A note
stays: which id, when, by whom, why. Nodes do this by themselves retention.ended after
the end, unless unusually many are due: then --ended erases them, once you have looked
why. 'vigie audit erasures' shows which nodes still hold traces in log and history.`,
		Example: "  vigie entry erase SEN-0192… --reason 'court order 12/2026'\n" +
			"  vigie entry erase --ended --reason 'the import of 2023 ran out'",
		Args: cobra.ArbitraryArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if ended == (len(args) > 0) {
				return cli.Usagef("give ids, or --ended for all that ended long ago")
			}
			out, err := cli.Answer[client.ErasureReport](env.Client().EraseRecords(cmd.Context(),
				client.ErasureInput{Records: args, Ended: ended, Reason: reason}))
			if err != nil {
				return err
			}
			defer tellPostsToCall(cmd.Context(), env)
			err = env.Print(out, func(w *cli.Printer) {
				w.Field("erased", out.Erased)
				for _, r := range out.Refused {
					w.Field("NOT erased", r.Record, w.ShowCode("%s", r.Code), w.SentenceOr(r.Detail, r.Code))
				}
			})
			if err == nil && len(out.Refused) > 0 {
				err = errors.New("some records were not erased")
			}
			return err
		},
	}
	cli.AddReasonFlag(cmd, &reason, "--reason is required; it is kept for good")
	cmd.Flags().BoolVar(&ended, "ended", false, "all records whose end lies retention.ended back; none where that is 0s")
	return cmd
}
