package eval

import (
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"vigie/cmd/internal/cli"
	"vigie/matcher/eval/evalnames"
)

func evaluateNamesCmd(env *cli.Env) *cobra.Command {
	var targets, queries, pairs, against, plot string
	var rulesOnly bool
	engine := evalnames.Engine{}
	cmd := &cobra.Command{
		Use: "names", Short: "Measure the recall, false leads and speed of name search on labelled lists", Args: cli.NoArgs,
		Long: `Give --targets and --queries, or --pairs, or all three:
  targets  id<TAB>name<TAB>birth, one name a line; lines of one id are one entry
  queries  name<TAB>id, or an empty id for a person who is on no list
  pairs    CSV with the columns name1, name2 and is_match
Under headers with these names, columns may stand in any order, separated by commas or
semicolons too. Queries with an id that no target has are left out and counted.

With --against the same queries go to another engine, and its results are printed beside
Vigie's. That engine must have the same targets. Use its ids: watchman's sourceID, or
yente's id. The names are sent from this machine to that address.`,
		Example: `  vigie evaluate names --targets list.tsv --queries queries.tsv
  vigie evaluate names --pairs name_bench_cases.csv --json
  vigie evaluate names --targets list.tsv --queries queries.tsv --against http://127.0.0.1:8084 --engine watchman --plot det.svg`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			o := evalnames.Options{RulesOnly: rulesOnly, Progress: func(done, total int) { env.SetProgress("names", done, total) }}
			for _, in := range []struct {
				path string
				dst  *io.Reader
			}{{targets, &o.Targets}, {queries, &o.Queries}, {pairs, &o.Pairs}} {
				if in.path == "" {
					continue
				}
				f, err := os.Open(in.path)
				if err != nil {
					return err
				}
				defer f.Close()
				*in.dst = f
			}
			if o.Pairs == nil && (o.Targets == nil || o.Queries == nil) {
				return cli.Usagef("give --targets and --queries, or --pairs, or all three")
			}
			if against != "" {
				if o.Targets == nil {
					return cli.Usagef("--against needs --targets and --queries")
				}
				engine.URL, o.Against = against, &engine
			}
			r, err := evalnames.Run(cmd.Context(), o)
			if err != nil {
				return err
			}
			if plot != "" {
				if err := evalnames.WritePlots(plot, r); err != nil {
					return err
				}
			}
			return env.Emit(r, func(w io.Writer) { writeNameReport(w, r) })
		},
	}
	f := cmd.Flags()
	f.StringVar(&targets, "targets", "", "file of the listed names")
	f.StringVar(&queries, "queries", "", "file of the names to search for")
	f.StringVar(&pairs, "pairs", "", "file of labelled pairs of names")
	f.StringVar(&against, "against", "", "the address of another engine with the same targets")
	f.StringVar(&engine.Name, "engine", evalnames.EngineWatchman, "the kind of engine at --against: watchman or yente")
	cli.ReadFlags(cmd, func(_ *cli.Typed, _, text string) string { return strings.ToLower(text) }, "engine")
	f.Float64Var(&engine.Threshold, "against-threshold", 0.7, "the lowest score of the other engine that counts as a lead")
	f.StringVar(&plot, "plot", "", "plot missed persons against false leads in this SVG file")
	f.BoolVar(&rulesOnly, "rules-only", false, "search without the table of spelling families")
	return cmd
}

func writeNameReport(w io.Writer, r *evalnames.Report) {
	if r.Targets > 0 {
		cli.Fieldf(w, "list", "%d entries, %d names", r.Targets, r.Names)
		cli.Fieldf(w, "searches", "%d mated, %d non-mated", r.Mated, r.NonMated)
		if r.UnknownIDs > 0 {
			cli.Fieldf(w, "left out", "%d searches whose id is no target's", r.UnknownIDs)
		}
		writeNameSearches(w, r)
		cli.Fieldf(w, "throughput", "%.0f searches a second; built in %.0f ms", r.QPS, r.BuildMillis)
		if a := r.Against; a != nil {
			cli.Row(w, "beside it", a.Version)
			writeNameSearches(w, a)
		}
	}
	if r.Pairs > 0 {
		cli.Row(w, "labelled pairs", r.Pairs)
	}
	if r.Queries+r.Pairs == 0 {
		cli.Row(w, "nothing to measure", "the files hold no searches and no pairs")
		return
	}
	cli.Fieldf(w, "best F1", "%.4f at score %.3f: precision %.4f, recall %.4f", r.BestF1, r.BestF1Threshold, r.Precision, r.Recall)
	cli.Row(w, "name rules", r.Version)
}

// writeNameSearches writes an engine's recall, false alerts and speed.
func writeNameSearches(w io.Writer, r *evalnames.Report) {
	cli.Fieldf(w, "recall at rank 1, 10, 200", "%.4f  %.4f  %.4f", r.RecallAt1, r.RecallAt10, r.CandidateRecallAt200)
	cli.Row(w, fmt.Sprintf("recall at score %.2f", r.Threshold), fmt.Sprintf("%.4f", r.RecallAtThreshold))
	cli.Fieldf(w, cli.ChooseLabel(w, "false leads there", "false alerts there"), "%.4f of the non-mated", r.FalseAlertRate)
	cli.Fieldf(w, "time", "p50 %.2f ms, p99 %.2f ms, max %.2f ms", r.P50Millis, r.P99Millis, r.MaxMillis)
}
