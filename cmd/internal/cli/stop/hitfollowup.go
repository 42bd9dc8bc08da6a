package stop

import (
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// escaped is a measure of the command line. The API has it as a release with a mark, which released programs can read.
const escaped = "escaped"

// measures are the values of --measure.
var measures = []string{"arrested", "refused", "handed_over", "released", escaped}

func hitFollowUpCmd(env *cli.Env) *cobra.Command {
	measure, in := "", client.FollowUpInput{}
	cmd := &cobra.Command{
		Use: "follow-up RECORD", Short: "Record a measure, such as an arrest, after a confirmed hit",
		Args: cli.ExactArgs(1, "the id of a hit; 'vigie hit list --status confirmed' shows them"),
		Long: `A hit may have several measures, such as an arrest and then a handover. A measure is never
removed. An officer can record measures only at his own post, and can record a release only
when it is ordered.`,
		Example: "  vigie hit follow-up SEN-0192f0c1-… --measure handed_over --recipient 'Gendarmerie, Bakel'\n" +
			"  vigie hit follow-up SEN-0192f0c1-… --measure handed_over --in-error 'wrong record'",
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("in-error") && in.InError == "" {
				return cli.Usagef("--in-error: give the reason")
			}
			in.Measure = client.Measure(measure)
			if measure == escaped {
				in.Measure, in.Escaped = client.MeasureReleased, true
			}
			params := &client.AddFollowUpParams{IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.ClearanceWritten](env.Client().AddFollowUp(cmd.Context(), args[0], params, in))
			return reply.Print(env, func(w *cli.Printer, _ *client.ClearanceWritten) {
				switch {
				case in.InError != "":
					w.Rowf("Marked as recorded in error: %s.", w.Word(measure))
				case in.Reviewed:
					w.Rowf("Reviewed: %s.", w.Word(measure))
				default:
					w.Rowf("Recorded: %s.", w.Word(measure))
				}
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&measure, "measure", "", strings.Join(measures, ", ")+" (required)")
	f.BoolVar(&in.ValidityChecked, "validity-checked", false,
		"you called the owner of an alert that has or may have ended, and the owner agrees to the measure")
	f.StringVar(&in.Recipient, "recipient", "", "the authority that takes the person over")
	f.StringVar(&in.OrderedBy, "ordered-by", "", "at a post that is cut off: who gave the order by phone or radio")
	f.StringVar(&in.InError, "in-error", "", "mark the last such measure as recorded in error, for this reason")
	f.BoolVar(&in.Reviewed, "reviewed", false, "note that you have reviewed the last such measure")
	cli.RequireFlags(cmd, "say what was done: --measure "+strings.Join(measures, "|"), "measure")
	cli.RestrictFlag(cmd, "measure", cli.Choose(measures...))
	return cmd
}
