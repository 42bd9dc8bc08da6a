package audit

import (
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/node/stop/dossier"
)

func dossierPublicCmd(env *cli.Env) *cobra.Command {
	params, contact, file, year := &client.GetStatisticsParams{}, "", "", false
	cmd := &cobra.Command{
		Use: "public", Short: "Write the public page on what the system does and how often it is wrong", Args: cli.NoArgs,
		Long: `Writes one HTML page in French, for publication. It says what the system does and does not
do, counts the searches, leads and verdicts of completed periods, and gives the measured
accuracy of face comparison for each group of people. It names no account, post, machine,
partner or person, and numbers are rounded as in 'vigie statistics'. --json prints the facts
instead.`,
		Example: "  vigie dossier public --to transparence.html --since 2026-01 --contact 'donnees@dpaf.example'",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if file == "" && !env.JSON {
				return cli.Usagef("say where to write it: --to FILE")
			}
			if year {
				params.Period = client.GetStatisticsParamsPeriodYear
			}
			answers, err := fetchFigures(cmd.Context(), env.Client(), params)
			if err != nil {
				return err
			}
			out := answers.MakePublic(time.Now())
			out.Contact = contact
			page, err := dossier.PublicPage(out)
			if err != nil {
				return err
			}
			if file != "" {
				if err := os.WriteFile(file, page, 0o644); err != nil {
					return err
				}
			}
			return env.Emit(out, func(w io.Writer) {
				cli.Row(w, file+" is written.")
				if out.Partial {
					cli.Row(w, "DO NOT PUBLISH IT YET: a node could not be asked, and its searches are missing. 'vigie statistics' names it.")
				}
				if contact == "" {
					cli.Row(w, "Still to say: where people write to about their data (--contact).")
				}
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&file, "to", "", "file to write (HTML)")
	f.StringVar(&contact, "contact", "", "the address to which people can write about their data")
	f.StringVar(&params.Since, "since", "", "first month, such as 2026-01 (default: eleven months ago)")
	cli.ReadFlags(cmd, cli.ReadMonth, "since")
	f.BoolVar(&year, "by-year", false, "count by year instead of by month")
	_ = cmd.MarkFlagFilename("to", "html")
	return cmd
}
