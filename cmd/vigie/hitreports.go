package main

import (
	"io"

	"github.com/spf13/cobra"

	"vigie/api/client"
)

func (p *program) hitReportsCmd() *cobra.Command {
	waiting := false
	cmd := &cobra.Command{
		Use: "reports", Short: "List what partner countries report on our entries, and we on theirs", Args: noArgs,
		Long: `When a lead on a partner's entry is decided here, its owner is told: entry, verdict, post,
time, and a pseudonym of the officer, nothing of the traveller. It goes with the feed to
that partner, also by courier, however long the link is down. The owner acknowledges it
within 12 hours; after that it is LATE.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			c := p.client()
			list, err := answer[client.HitReportList](c.ListHitReports(cmd.Context(), &client.ListHitReportsParams{Waiting: waiting, Limit: 500}))
			if err != nil {
				return err
			}
			return p.emit(list, func(w io.Writer) {
				row(w, "", "PARTNER", "VERDICT", "ENTRY", "POST", "GIVEN", "OFFICER", "ACKNOWLEDGED", "REPORT")
				for _, h := range list.Items {
					answered := "waits until " + formatTime(h.Due)
					switch {
					case !h.AnsweredAt.IsZero():
						answered = formatTime(h.AnsweredAt)
					case h.Late:
						answered = "LATE since " + formatTime(h.Due)
					}
					row(w, h.Direction, h.Partner, h.Verdict, h.EntryId, dash(h.Post), formatTime(h.At), h.Officer, answered, h.Id)
				}
				if list.Truncated {
					row(w, "There are more: --waiting shows only those without an answer.")
				}
			})
		},
	}
	cmd.Flags().BoolVar(&waiting, "waiting", false, "only those that nobody has acknowledged")
	return cmd
}

func (p *program) hitAcknowledgeCmd() *cobra.Command {
	return &cobra.Command{
		Use: "acknowledge REPORT", Short: "Tell a partner that its report on our entry was read", Args: exactArgs(1, "the id of a report; 'vigie hit reports' shows them"),
		RunE: func(cmd *cobra.Command, args []string) error {
			c := p.client()
			out, err := answer[client.ClearanceWritten](c.AcknowledgeHitReport(cmd.Context(), args[0], &client.AcknowledgeHitReportParams{IdempotencyKey: freshKey()}))
			if err != nil {
				return err
			}
			return p.emit(out, func(w io.Writer) { row(w, "Acknowledged; the partner is told with the next step of its feed.") })
		},
	}
}
