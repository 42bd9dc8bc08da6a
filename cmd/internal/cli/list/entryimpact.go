package list

import (
	"context"
	"slices"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/lazyregexp"
)

func entryImpactCmd(env *cli.Env) *cobra.Command {
	var req client.ImpactRequest
	var purpose string
	cmd := &cobra.Command{
		Use: "impact ID", Short: "Estimate an entry's false leads, and find similar entries", Args: cli.ExactArgs(1, "the id of an entry"),
		Long: `Estimates how many false leads a day the entry's photos will raise, and lists the active
entries that are similar: look-alikes, and the same person listed twice. It also shows when
the entry raises a lead, and what to add if the person could pass with a new passport. The
command changes nothing. Run it before you activate a draft ("status": "draft" in the file
of 'vigie entry add').

If the node has a population (see 'vigie population'), the entry is compared with each of
those people, as in a search. For each group, the table shows how many people reach the
threshold, the exact 95 % interval of that share, and the resulting number a day. The listed
person may be among them: the table only counts, and names nobody. The digest identifies the
population; 'vigie population show' prints it too.

The estimate comes from the calibration and from the traffic (match.travellers_per_day, or
--travellers), with one photo per search. It allows for how strangers usually score against
this kind of face. It cannot know who really resembles this person, and high scores are more
frequent in reality. Only a list keeper or an administrator may run the command, and it is
audited like a search.`,
		Example: "  vigie entry impact SEN-0192f0c1-3333-7abc-8def-0123456789ab --reason 'before activating DKR-2026-0012'\n" +
			"  vigie entry impact ID --reason 'list review' --travellers 8000 --json",
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("travellers") && !(req.TravellersPerDay >= 1 && req.TravellersPerDay <= 1e9) {
				return cli.Usagef("--travellers: use 1 to 1000000000")
			}
			req.Purpose = client.Purpose(purpose)
			return printImpact(cmd.Context(), env, env.Client(), args[0], req)
		},
	}
	fl := cmd.Flags()
	fl.StringVar(&req.Reason, "reason", "", "why the entry is looked at (required)")
	fl.StringVar(&purpose, "purpose", "investigation", "border_check, second_line_check, investigation or test")
	cmd.Flags().BoolVar(&env.Explain, "explain", false, cli.FiguresUsage)
	fl.Float64Var(&req.TravellersPerDay, "travellers", 0, "searches a day at all posts together; default: as the node is configured")
	cli.RequireFlags(cmd, "give --reason: it is kept in the audit log", "reason")
	cli.RestrictFlag(cmd, "purpose", cli.Purposes)
	return cmd
}

func printImpact(ctx context.Context, env *cli.Env, c *client.Client, id string, req client.ImpactRequest) error {
	return cli.Receive[client.Impact](c.EntryImpact(ctx, id, req)).Print(env, writeImpact)
}

// writeImpact prints the expected alerts, then the similar entries.
func writeImpact(w *cli.Printer, i *client.Impact) {
	w.Field("entry", i.EntryId)
	w.Fieldf("status", "%s, revision %d", w.Word(i.Status), i.Revision)
	expected := cli.ChooseLabel(w, "expected false leads", "expected false alerts")
	w.Fieldf(expected, "%.3g a day at %g travellers a day (as many typical faces: %.3g)",
		i.AlertsPerDay, i.TravellersPerDay, i.TypicalAlertsPerDay)
	writeAlerts(w, i.Status, i.Alerts, i.Displaced, i.ReliesOnWord, i.AsNamesake, i.ToAdd)
	if i.Indistinct {
		w.Fieldf("SINGLES NOBODY OUT", "too many travellers fit its name and birth")
		overridden := cli.ChooseLabel(w, "with leads on name alone", "if made to alert anyway")
		w.Fieldf(overridden, "%.3g false leads a day ('vigie entry alert-anyway')", i.NameAlertsPerDay)
	}
	writePopulationResult(w, i)
	for _, f := range i.Faces {
		if f.Comparable {
			w.Field("face", f.FaceId, w.Text("FMR %.2g at the threshold, %.2f x a typical face", f.Fmr, f.Fmr/max(f.TypicalFmr, 1e-300)))
		} else {
			w.Field("face", f.FaceId, w.Text("can't be compared: made by another model"))
		}
	}
	if len(i.Faces) == 0 {
		w.Fieldf("face", "none: this entry is found by name and document alone")
	}
	cli.FieldEach(w, "", w.OperatingPointLines(i.OperatingPoint, i.SecondOperatingPoint, i.Models["encoder_second"]))
	w.Field("rests on", describeCohort(w.Language, i.OperatingPoint.Cohort))
	if o := i.SecondOperatingPoint; o.Calibration != "" {
		w.Fieldf("", "second encoder: %s", describeCohort(w.Language, o.Cohort))
	}
	if len(i.Alike) == 0 {
		w.Fieldf("alike", "no active entry")
	}
	for _, c := range i.Alike {
		what := "alike"
		if slices.Contains(i.Duplicates, c.EntryId) {
			what = "LIKELY DUPLICATE"
		}
		w.Field(what, c.EntryId)
		w.WriteCandidate(c, i.Stamp.Partners)
	}
	if i.Truncated {
		w.Rowf("More entries are like this one.")
	}
	w.WriteNotice(i.Notice)
	cli.Row(w, w.StampLine(i.Stamp))
	w.Rowf("Query %s", i.QueryId)
}

// cohortGroup matches one group in a calibration's sentence on whom it was measured.
var cohortGroup = lazyregexp.New(`(?:measured on )?(\S+) (\d+) persons, (\d+) photos, (\d+) mated pairs, weight ([0-9.]+)`)

// describeCohort translates that sentence as 'vigie calibrate' writes it.
func describeCohort(l cli.Language, cohort string) string {
	if l == cli.English {
		return cohort
	}
	return cohortGroup.ReplaceAllString(cohort, l.Word("$1: $2 persons, $3 photos, $4 mated pairs, weight $5"))
}

// writePopulationResult prints how the entry scored against the reference population.
func writePopulationResult(w *cli.Printer, i *client.Impact) {
	p := i.Population
	if p.State != "replayed" {
		w.Field("measured", w.SentenceOr(p.Detail, p.State))
		return
	}
	for _, g := range append(slices.Clone(p.Groups), p.All) {
		doubt := ""
		if g.MayBeThisPerson > 0 {
			doubt = w.Text("; %d OF THEM MAY BE THIS PERSON", g.MayBeThisPerson)
		}
		w.Field("measured", w.Word(g.Name), w.Text("%d of %d persons shown%s: %.3g a day (95 %%: %.3g to %.3g)",
			g.Shown, g.Persons, doubt, g.AlertsPerDay, g.AlertsPerDayLow, g.AlertsPerDayHigh))
	}
	w.Field("population", p.Digest, w.Text("made %s; %s", cli.FormatTime(p.CreatedAt), p.Basis))
	cli.Row(w, "", w.SentenceOr(p.Detail, p.State))
}
