package oversight

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/cmd/internal/dossier"
	"vigie/watchlist"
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
	st, calib, numbers, err := fetchFigures(ctx, c, &client.GetStatisticsParams{})
	if err != nil {
		return err
	}
	set := st.Settings
	out.Origin = watchlist.Origin{Country: watchlist.Country(st.Origin.Country), Authority: st.Origin.Authority}
	out.MadeAt, out.MadeBy, out.Node, out.Version = time.Now().UTC(), me.Name, st.Node.Name, st.Version
	out.Purposes = []watchlist.Purpose{
		watchlist.PurposeBorderCheck, watchlist.PurposeSecondLine, watchlist.PurposeInvestigation, watchlist.PurposeTest,
	}
	out.Categories = []watchlist.Category{
		watchlist.CategorySmuggler, watchlist.CategoryTrafficker, watchlist.CategoryDocumentFraud, watchlist.CategoryFacilitator,
	}
	out.Entries, out.TargetFPIR = st.Stamp.Entries, set.TargetFpir
	out.Ended, out.Traces, out.Session = describeRetentionFrench(set.EndedS), formatDaysFrench(set.TracesS), formatDaysFrench(set.SessionS)
	out.AuditKept = "effacé au bout de " + formatDaysFrench(set.AuditS)
	if set.Unrecorded {
		out.AuditKept += " ; sur ce nœud, les recherches continuent quand il ne peut être écrit, et y sont inscrites ensuite"
	}
	for _, m := range st.Members {
		out.Members = append(out.Members, m.Name)
	}
	out.Calibration = toCalibrationFacts(calib)
	out.Rounded, out.Practice = numbers.RoundedTo, sumClosedPeriods(numbers)
	if len(out.Practice) > 0 {
		out.Since = out.Practice[0].Period
	}
	inventory, err := cli.Answer[client.Inventory](c.GetInventory(ctx))
	if err != nil {
		return err
	}
	out.ByLegalBasis, out.ByAge = inventory.ByLegalBasis, inventory.ByAge
	addUserFacts(inventory, out)
	addPartnerFacts(inventory, out)
	return nil
}

// fetchFigures asks a node for what both pages state.
func fetchFigures(
	ctx context.Context, c *client.Client, params *client.GetStatisticsParams,
) (st *client.ClusterStatus, calib *client.Calibration, numbers *client.Statistics, err error) {
	if st, err = cli.Answer[client.ClusterStatus](c.GetCluster(ctx)); err == nil {
		calib, err = cli.Answer[client.Calibration](c.GetCalibration(ctx))
	}
	if err == nil {
		numbers, err = cli.Answer[client.Statistics](c.GetStatistics(ctx, params))
	}
	return st, calib, numbers, err
}

func toCalibrationFacts(c *client.Calibration) dossier.Calibration {
	out := dossier.Calibration{Version: c.Version, Model: c.Report.Model}
	byFold := map[string][]dossier.Measured{}
	for _, f := range c.Report.Folds {
		byFold[f.Fold] = append(byFold[f.Fold], dossier.Measured{
			Group: f.Group, Persons: f.Persons, FMR: f.SharedFmr, Strangers: f.ImpostorPairs, FNMR: f.SharedFnmr, Mated: f.MatedPairs,
		})
	}
	out.Groups = dossier.PoolFolds(byFold)
	for _, d := range c.History {
		if d.Version == c.Version {
			out.Decision = &watchlist.CalibrationDecision{Version: d.Version, By: d.By, At: d.At.UnixMilli(), Reason: d.Reason}
			break
		}
	}
	return out
}

// addUserFacts adds the accounts of each role, the programs that may search, and the posts that hold a copy of the list.
func addUserFacts(in *client.Inventory, out *dossier.Privacy) {
	for _, r := range []dossier.RoleUse{
		{Role: watchlist.RoleOfficer, May: "chercher, et dire ce qu'est devenue une piste"},
		{Role: watchlist.RoleSupervisor, May: "voir les fiches, conclure"},
		{Role: watchlist.RoleAdministrator, May: "tenir la liste, les comptes et les réglages"},
		{Role: watchlist.RoleKeeper, May: "tenir la liste de son service"},
		{Role: watchlist.RoleAuditor, May: "relire les journaux, sans voir les fiches"},
	} {
		r.Accounts = in.Accounts[string(r.Role)]
		out.Roles = append(out.Roles, r)
	}
	for _, k := range in.Programs {
		out.Programs = append(out.Programs, dossier.ProgramUse{Label: k.Name, Post: k.Place, Role: watchlist.Role(k.Role)})
	}
	for _, p := range in.Posts {
		out.Posts = append(out.Posts, dossier.PostUse{Name: p.Name, Records: p.Sent, Removed: p.Removed})
	}
}

// addPartnerFacts adds what is exchanged with other countries.
func addPartnerFacts(in *client.Inventory, out *dossier.Privacy) {
	if len(in.Partners) == 0 {
		return
	}
	policy := in.Policy
	out.Policy = dossier.Policy{Revision: policy.Revision, By: policy.DecidedBy, At: policy.DecidedAt}
	for _, g := range policy.Grants {
		what := make([]string, 0, 5)
		for _, k := range g.Categories {
			what = append(what, dossier.Word(k))
		}
		if len(what) == 0 {
			what = append(what, "toutes les catégories")
		}
		if g.Reports {
			what = append(what, "documents signalés")
		}
		groups := make([]string, len(g.Groups))
		for i, x := range g.Groups {
			groups[i] = dossier.Word(x)
		}
		out.Policy.Grants = append(out.Policy.Grants,
			dossier.Grant{To: g.Partner, What: strings.Join(what, ", "), Groups: strings.Join(groups, ", ")})
	}
	for _, x := range in.Partners {
		u := dossier.PartnerUse{
			Country: x.Place, Name: x.Name, Sent: fmt.Sprintf("%d fiches ou documents", x.Sent), Received: "rien",
		}
		if x.ReceivedEntries+x.ReceivedReports > 0 {
			u.Received = fmt.Sprintf("%d fiches, %d documents signalés", x.ReceivedEntries, x.ReceivedReports)
		}
		out.Partners = append(out.Partners, u)
	}
	slices.SortFunc(out.Partners, func(a, b dossier.PartnerUse) int { return strings.Compare(a.Country, b.Country) })
}

// formatDaysFrench writes a number of seconds as a duration in French.
func formatDaysFrench(s int64) string {
	switch {
	case s == 0:
		return "aucun délai"
	case s%86400 == 0:
		return fmt.Sprintf("%d jours", s/86400)
	}
	return fmt.Sprintf("%d heures", (s+3599)/3600)
}
