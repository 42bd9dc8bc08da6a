package search

import (
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
)

func hitReportsCmd(env *cli.Env) *cobra.Command {
	waiting := false
	cmd := &cobra.Command{
		Use: "reports", Short: "List what partner countries report on our entries, and we on theirs", Args: cli.NoArgs,
		Long: `When a lead on a partner's entry is decided here, its owner is told: entry, verdict, post,
time, and a pseudonym of the officer, nothing of the traveller. It goes with the feed to
that partner, also by courier, however long the link is down. The owner acknowledges it
within 12 hours; after that it is LATE.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c := env.Client()
			list, err := cli.Answer[client.HitReportList](c.ListHitReports(cmd.Context(),
				&client.ListHitReportsParams{Waiting: waiting, Limit: 500}))
			if err != nil {
				return err
			}
			return env.Emit(list, func(w io.Writer) {
				cli.Row(w, "", "PARTNER", "VERDICT", "ENTRY", "POST", "GIVEN", "OFFICER", "ACKNOWLEDGED", "REPORT")
				for _, h := range list.Items {
					answered := "waits until " + cli.FormatTime(h.Due)
					switch {
					case !h.AnsweredAt.IsZero():
						answered = cli.FormatTime(h.AnsweredAt)
					case h.Late:
						answered = "LATE since " + cli.FormatTime(h.Due)
					}
					cli.Row(w, h.Direction, h.Partner, h.Verdict, h.EntryId, cli.Dash(h.Post), cli.FormatTime(h.At), h.Officer, answered, h.Id)
				}
				if list.Truncated {
					cli.Row(w, "There are more: --waiting shows only those without an answer.")
				}
			})
		},
	}
	cmd.Flags().BoolVar(&waiting, "waiting", false, "only those that nobody has acknowledged")
	return cmd
}

func hitAcknowledgeCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "acknowledge REPORT", Short: "Tell a partner that its report on our entry was read",
		Args: cli.ExactArgs(1, "the id of a report; 'vigie hit reports' shows them"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c := env.Client()
			out, err := cli.Answer[client.ClearanceWritten](c.AcknowledgeHitReport(cmd.Context(),
				args[0], &client.AcknowledgeHitReportParams{IdempotencyKey: cli.IdempotencyKey()}))
			if err != nil {
				return err
			}
			return env.Emit(out, func(w io.Writer) { cli.Row(w, "Acknowledged; the partner is told with the next step of its feed.") })
		},
	}
}
