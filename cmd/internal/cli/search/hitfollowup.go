package search

import (
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// measures are the values of --measure, as the API contract lists them.
var measures = []string{"arrested", "refused", "handed_over", "released"}

func hitFollowUpCmd(env *cli.Env) *cobra.Command {
	measure, checked := "", false
	cmd := &cobra.Command{
		Use: "follow-up RECORD", Short: "Record a measure, such as an arrest, after a confirmed hit",
		Args: cli.ExactArgs(1, "the id of a hit; 'vigie hit list --status confirmed' shows them"),
		Long: `A hit may have several measures, such as an arrest and then a handover. A measure is never
removed. An officer can record measures only at his own post, and can record a release only
when it is ordered.`,
		Example: "  vigie hit follow-up SEN-0192f0c1-… --measure handed_over",
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.ClearanceWritten](env.Client().AddFollowUp(cmd.Context(), args[0],
				&client.AddFollowUpParams{IdempotencyKey: cli.IdempotencyKey()},
				client.FollowUpInput{Measure: client.Measure(measure), ValidityChecked: checked}))
			return reply.Print(env, func(w *cli.Printer, _ *client.ClearanceWritten) { w.Rowf("Recorded: %s.", w.Word(measure)) })
		},
	}
	cmd.Flags().StringVar(&measure, "measure", "", strings.Join(measures, ", ")+" (required)")
	cmd.Flags().BoolVar(&checked, "validity-checked", false,
		"you called the owner of an alert that has or may have ended, and the owner agrees to the measure")
	cli.RequireFlags(cmd, "say what was done: --measure "+strings.Join(measures, "|"), "measure")
	cli.RestrictFlag(cmd, "measure", cli.Choose(measures...))
	return cmd
}
