package stop

import (
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func hitHandoverCmd(env *cli.Env) *cobra.Command {
	params, file := client.GetHandoverParams{}, ""
	cmd := &cobra.Command{
		Use: "handover RECORD", Short: "Write the page that goes with a person who is handed over",
		Args: cli.ExactArgs(1, "the id of a hit; 'vigie hit list --status confirmed' shows them"),
		Long: `Writes one A4 page in the language of --lang, to print from a browser. Its digests also
appear in the signed file of 'vigie hit export'. The page contains names and photos: delete
the file once it is printed.`,
		Example: "  vigie hit handover SEN-0192f0c1-… --to remise.html --recipient 'Parquet de Saint-Louis' --lang fr",
		RunE: func(cmd *cobra.Command, args []string) error {
			params.Language = client.GetHandoverParamsLanguage(env.Language())
			body, err := cli.Download(env.Client().GetHandover(cmd.Context(), args[0], &params))
			if err != nil {
				return err
			}
			_, err = cli.SaveBody(file, body)
			return env.Confirm(err, "%s", env.Language().Text("Print %s from a browser, then delete it.", file))
		},
	}
	cmd.Flags().StringVar(&file, "to", "", "file to write (required)")
	cmd.Flags().StringVar(&params.Recipient, "recipient", "", "the office that gets the file; not a person (required)")
	cli.RequireFlags(cmd, "say where to write it and who gets it: --to FILE --recipient OFFICE", "to", "recipient")
	return cmd
}
