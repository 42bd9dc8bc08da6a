package audit

import (
	"context"
	"io"
	"os"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/api/facts"
	"vigie/cmd/internal/cli"
	"vigie/node/stop/dossier"
)

// DossierCmd returns the command 'vigie dossier'.
func DossierCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("dossier", "Write reports on this installation, for an authority or for the public",
		"To write the court file on one hit, use 'vigie hit export'.", dossierPrivacyCmd(env), dossierPublicCmd(env))
}

func dossierPrivacyCmd(env *cli.Env) *cobra.Command {
	in, file := dossier.Privacy{}, ""
	cmd := &cobra.Command{
		Use: "privacy", Short: "Write the report for the data protection authority, from the current settings", Args: cli.NoArgs,
		Long: `Writes one HTML page in French, to read and print. It covers the purposes, the people and
data, the recipients and the sharing policy, the retention periods, the accuracy and on whom
it was measured, security, rights and risks. The current settings come from a node. Give the
other facts with the flags; the page shows which facts are missing. It contains no personal
data of travellers or wanted persons. --json prints the facts instead.`,
		Example: "  vigie dossier privacy --to cdp.html --controller 'DPAF, " +
			"Dakar' --contact 'donnees@dpaf.example' --authorisation 'en cours' --processors aucun",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if file == "" && !env.JSON {
				return cli.Usagef("say where to write it: --to FILE")
			}
			if err := fetchPrivacyFacts(cmd.Context(), env, &in); err != nil {
				return err
			}
			page, err := dossier.PrivacyPage(&in)
			if err != nil {
				return err
			}
			if file != "" {
				if err := os.WriteFile(file, page, 0o600); err != nil {
					return err
				}
			}
			return env.Emit(in, func(w io.Writer) {
				cli.Row(w, file+" is written.")
				for _, flag := range []string{"controller", "contact", "authorisation", "processors"} {
					if f := cmd.Flag(flag); f.Value.String() == "" {
						cli.Rowf(w, "Still to say: %s (--%s).", f.Usage, flag)
					}
				}
			})
		},
	}
	f := cmd.Flags()
	f.StringVar(&file, "to", "", "file to write (HTML)")
	f.StringVar(&in.Controller, "controller", "", "who is responsible: office and address")
	f.StringVar(&in.Contact, "contact", "", "the address to which people can write about their data")
	f.StringVar(&in.Authorisation, "authorisation", "", "number of the authorisation or declaration")
	f.StringVar(&in.Processors, "processors", "", "companies that have access to the machines")
	_ = cmd.MarkFlagFilename("to", "html")
	return cmd
}

// fetchPrivacyFacts asks a node for everything that the privacy dossier states.
func fetchPrivacyFacts(ctx context.Context, env *cli.Env, out *dossier.Privacy) error {
	c := env.Client()
	me, err := cli.Answer[client.Me](c.GetMe(ctx))
	if err != nil {
		return err
	}
	answers, err := fetchFigures(ctx, c, &client.GetStatisticsParams{})
	if err != nil {
		return err
	}
	if answers.Inventory, err = cli.Answer[client.Inventory](c.GetInventory(ctx)); err != nil {
		return err
	}
	answers.FillPrivacy(out, me.Name, time.Now())
	return nil
}

// fetchFigures asks a node for what both pages state.
func fetchFigures(ctx context.Context, c *client.Client, params *client.GetStatisticsParams) (a facts.Answers, err error) {
	if a.Status, err = cli.Answer[client.ClusterStatus](c.GetCluster(ctx)); err == nil {
		a.Calibration, err = cli.Answer[client.Calibration](c.GetCalibration(ctx))
	}
	if err == nil {
		a.Statistics, err = cli.Answer[client.Statistics](c.GetStatistics(ctx, params))
	}
	return a, err
}
