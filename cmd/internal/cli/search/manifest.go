package search

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist/manifest"
)

// manifestTimeout replaces the default of --timeout, which is meant for one search.
const manifestTimeout = "10m"

// outcomeOrder lists the outcomes from the most urgent to the least.
var outcomeOrder = []client.ManifestTravellerOutcome{
	client.ManifestTravellerOutcomeRefer,
	client.ManifestTravellerOutcomeNotScreened,
	client.ManifestTravellerOutcomeNeedMore,
	client.ManifestTravellerOutcomeNone,
}

func matchManifestCmd(env *cli.Env, f *probeFlags) *cobra.Command {
	var dateOrder string
	cmd := &cobra.Command{
		Use: "manifest FILE", Short: "Screen every traveller of a bus, a ferry or a flight",
		Long: `FILE is a PAXLST message or a table (IMO FAL 6 or the carrier's own columns; CSV, xlsx
or ods) of at most 5,000 persons; - reads standard input. Each traveller is one audited
search, and nothing of the file is kept. --timeout is 10 minutes unless it is given.

Leads are printed first, then travellers who are not screened, those to check at the desk
(need_more in --json), and those with warnings or who were ruled out before; --json lists
everybody in the order of the file. A traveller whose name, birth or document could not be
read in full is not screened, unless the rest is enough for a lead. The same holds for
everybody while the node has not yet got its whole list.

The exit code is 1 if the node was interrupted before it had searched everybody, and
otherwise 3 if somebody is not screened.`,
		Example: "  vigie match manifest ferry.xlsx --purpose border_check --reason 'ferry from Banjul, 14:00'",
		Args:    cli.ExactArgs(1, "the file of the manifest"),
		RunE: func(cmd *cobra.Command, args []string) error {
			req, err := f.manifestRequest(cmd, dateOrder)
			if err != nil {
				return err
			}
			if req.File, err = readManifestFile(env, args[0]); err != nil {
				return err
			}
			if !cmd.Flags().Changed("timeout") {
				if err := cmd.Flags().Set("timeout", manifestTimeout); err != nil {
					return err
				}
			}
			return runManifest(cmd, env, req)
		},
	}
	cmd.Flags().StringVar(&dateOrder, "date-order", "", "dmy or mdy: how a table's dates such as 01/02/1990 are read")
	cli.ChoiceFlag(cmd, "date-order", cli.Choose("dmy", "mdy"))
	return cmd
}

// manifestRequest builds a request without its file.
func (f *probeFlags) manifestRequest(cmd *cobra.Command, dateOrder string) (client.ManifestRequest, error) {
	for _, flag := range []string{
		"birth", "birth-to", "birth-place", "father", "mother", "sex", "nationality",
		"cannot-answer", "from-document",
	} {
		if cmd.Flags().Changed(flag) {
			return client.ManifestRequest{}, cli.Usagef("--%s describes one traveller: leave it out, the file has each traveller's data", flag)
		}
	}
	probe, err := f.request()
	return client.ManifestRequest{
		Purpose: probe.Purpose, Reason: probe.Reason, Limit: probe.Limit, Explain: probe.Explain, MinIndex: probe.MinIndex,
		DateOrder: client.ManifestRequestDateOrder(dateOrder),
	}, err
}

// readManifestFile reads a file, or standard input for "-". It refuses a file that the node would refuse for its size.
func readManifestFile(env *cli.Env, path string) ([]byte, error) {
	source := env.In
	if path != "-" {
		file, err := os.Open(path)
		if err != nil {
			return nil, fmt.Errorf("open the manifest: %w", err)
		}
		defer file.Close()
		source = file
	}
	b, err := io.ReadAll(io.LimitReader(source, manifest.MaxBytes+1))
	switch {
	case err != nil:
		return nil, fmt.Errorf("read the manifest: %w", err)
	case len(b) == 0:
		return nil, hint.Wrap(errors.New("the manifest is an empty file"), "Ask the carrier for the file again.")
	case len(b) > manifest.MaxBytes:
		return nil, hint.Wrap(fmt.Errorf("the manifest is larger than %d MiB", manifest.MaxBytes>>20),
			"Split it into files of at most %d persons, and screen each.", manifest.MaxPersons)
	}
	return b, nil
}

// runManifest screens a manifest. It prints the travellers that were searched even if the answer broke off.
func runManifest(cmd *cobra.Command, env *cli.Env, req client.ManifestRequest) error {
	env.Progress(0, "reading the list")
	result, broken := env.Client().ScreenManifest(cmd.Context(), req, func(sofar *client.ManifestResult) {
		env.SetProgress("travellers", len(sofar.Travellers), sofar.Persons)
	})
	if result == nil {
		return cli.Check(nil, broken) // Check adds the hint that fits the error.
	}
	if err := env.Print(result, func(w *cli.Printer) { writeManifest(w, result) }); err != nil {
		return err
	}
	if broken != nil {
		if cmd.Context().Err() != nil {
			broken = errors.New("interrupted")
		}
		return hint.Wrap(fmt.Errorf("only %d of %d travellers are in the result: %w", len(result.Travellers), result.Persons, broken),
			"Screen the file again; on a slow link, raise --timeout.")
	}
	if slices.ContainsFunc(result.Travellers, searchFailed) {
		return errors.New("the node did not search every traveller; the warnings of those who are not screened say why")
	}
	if slices.ContainsFunc(result.Travellers, isUnscreened) {
		unscreened := hint.Wrap(errors.New("not every traveller is screened"), "Check the others at the desk, or screen the file again.")
		return cli.WithExitCode(unscreened, exitUnscreened)
	}
	return nil
}

// exitUnscreened is the exit code of a manifest that was searched to its end, and left somebody unscreened.
const exitUnscreened = 3

func isUnscreened(t client.ManifestTraveller) bool {
	return t.Outcome == client.ManifestTravellerOutcomeNotScreened
}

// searchFailed reports whether a traveller is not screened because of the node rather than the file.
// One who has a query's id was searched by the part that could be read.
func searchFailed(t client.ManifestTraveller) bool {
	if !isUnscreened(t) || t.QueryId != "" || len(t.Warnings) == 0 {
		return false
	}
	return !slices.ContainsFunc(t.Warnings, func(w client.ManifestWarning) bool {
		return w.Code == manifest.CodeNothingToSearch || w.Code == "invalid"
	})
}

func writeManifest(w *cli.Printer, m *client.ManifestResult) {
	writeManifestSummary(w, m)
	for _, outcome := range outcomeOrder {
		for _, t := range m.Travellers {
			noted := len(t.Warnings)+len(t.Cues)+len(t.Candidates) > 0 || !t.Cleared.At.IsZero()
			if t.Outcome == outcome && (outcome != client.ManifestTravellerOutcomeNone || noted) {
				writeTraveller(w, &t, m.Stamp.Partners)
			}
		}
	}
	cli.Row(w)
	w.WriteNotice(m.Notice)
	w.WriteStamp(m.Stamp)
	cli.Lines(w, w.DescribeStampClock(m.Stamp))
	cli.Lines(w, w.PartnerAgeLines(m.Stamp.Partners)...)
	w.Rowf("Audited as %s", m.Id)
}

func writeManifestSummary(w *cli.Printer, m *client.ManifestResult) {
	count := map[client.ManifestTravellerOutcome]int{}
	for _, t := range m.Travellers {
		count[t.Outcome]++
	}
	w.Rowf("Travellers: %d. Refer: %d. Check at the desk: %d. Not screened: %d. No lead: %d.", m.Persons,
		count[client.ManifestTravellerOutcomeRefer], count[client.ManifestTravellerOutcomeNeedMore],
		count[client.ManifestTravellerOutcomeNotScreened]+m.Persons-len(m.Travellers), count[client.ManifestTravellerOutcomeNone])
	if len(m.Transport) > 0 {
		w.Rowf("Transport: %s", strings.Join(m.Transport, ", "))
	}
	var columns []string
	for _, c := range m.Columns {
		c.Field = cmp.Or(c.Field, "not used")
		columns = append(columns, fmt.Sprintf("%s (%s)", c.Header, w.Word(c.Field)))
	}
	if len(columns) > 0 {
		w.Rowf("Columns: %s", strings.Join(columns, ", "))
	}
	for _, warning := range m.Warnings {
		w.Rowf("WARNING: %s", w.Advice(warning.Advice))
	}
}

func writeTraveller(w *cli.Printer, t *client.ManifestTraveller, partners []client.PartnerAge) {
	who := []string{cli.Dash(t.Person.Name)}
	if t.Person.Birth.Date != "" {
		who = append(who, w.Text("born %s", t.Person.Birth.Date))
	}
	for _, d := range t.Person.Documents {
		who = append(who, d.Number)
	}
	outcome := strings.ToUpper(strings.ReplaceAll(w.Word(t.Outcome), "_", " "))
	switch t.Outcome {
	case client.ManifestTravellerOutcomeNone:
		outcome = w.Text("No lead")
	case client.ManifestTravellerOutcomeNeedMore:
		outcome = w.Text("Check at the desk")
	}
	cli.Row(w)
	place := w.Text("line %d", t.Line)
	if t.Sheet != "" {
		place += w.Text(" of sheet %s", t.Sheet)
	}
	w.Rowf("%s: traveller %d, %s: %s", outcome, t.Position, place, strings.Join(who, ", "))
	for _, warning := range t.Warnings {
		w.Rowf("  warning: %s", w.Advice(warning.Advice))
	}
	for _, s := range t.AskFor {
		w.Rowf("  ask for: %s", w.Advice(s.Advice))
	}
	if line := w.Advice(t.Cleared.Advice); line != "" {
		cli.Row(w, "  "+line)
	}
	for _, d := range t.Documents {
		w.Rowf("  DOCUMENT %s (%s, report %s): %s", w.NumberRange(d.Number, d.NumberTo), w.Word(d.Status), d.ReportId, w.Advice(d.Notice))
	}
	for _, c := range t.Cues {
		w.Rowf("  note%s: %s", w.ShowCode(" (%s)", c.Code), w.Reason(c.Code, c.Reason))
	}
	for _, c := range t.Candidates {
		w.WriteCandidate(c, partners)
	}
	for _, r := range t.OpenReferrals {
		if r.SamePapers {
			w.Rowf("  Already at the second line with these papers: ticket %s. Do not refer again.", r.Ticket)
		}
	}
	if t.Truncated {
		w.Rowf("  There are more candidates: raise --limit to see them.")
	}
}
