package list

import (
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func entryExtendCmd(env *cli.Env) *cobra.Command {
	var until, review, assessment string
	cmd := &cobra.Command{
		Use: "extend ID", Short: "Extend an entry after assessing its case",
		Long: `Sets a later end date or a later review date. You must give an assessment of this one case.
The assessment is kept with the entry, with its author and its time. If the person is no
longer wanted, withdraw the entry instead. 'vigie entry list --ending-within 122' lists the
entries that end within four months.`,
		Example: "  vigie entry extend SEN-0192… --until 2029-06-30 --review 2028-06-30 \\\n    --assessment 'warrant renewed by the court in " +
			"May; seen in Rosso in April'",
		Args: cli.ExactArgs(1, "the id of an entry"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if until == "" && review == "" || assessment == "" {
				return cli.Usagef("give --until, --review or both, and --assessment")
			}
			patch := map[string]any{"extension_assessment": assessment}
			typed := env.Typed()
			if until != "" {
				patch["expires_at"] = typed.Day("--until", until, true)
			}
			if review != "" {
				patch["review_by"] = typed.Day("--review", review, false)
			}
			if typed.Err != nil {
				return typed.Err
			}
			c := env.Client()
			e, err := cli.Answer[client.Entry](c.GetEntry(cmd.Context(), args[0], &client.GetEntryParams{}))
			if err != nil {
				return err
			}
			return patchEntry(cmd.Context(), env, c, e, patch)
		},
	}
	cmd.Flags().StringVar(&until, "until", "", "the last day, YYYY-MM-DD")
	cmd.Flags().StringVar(&review, "review", "", "date of the next review, YYYY-MM-DD")
	cmd.Flags().StringVar(&assessment, "assessment", "", "why this person is still wanted, 20 characters at least (required)")
	return cmd
}
