package audit

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/durable"
)

// StatisticsCmd returns the command 'vigie statistics'.
func StatisticsCmd(env *cli.Env) *cobra.Command {
	params, year := &client.GetStatisticsParams{}, false
	file := ""
	cmd := &cobra.Command{
		Use: "statistics", Short: "Count searches, leads and verdicts per post, service and month", Args: cli.NoArgs,
		Long: `Prints totals over all nodes, without personal data. Numbers are rounded to multiples of
five, so that 2 reads "<3" and 6 "~5"; sums are rounded separately. Publish a period once it
is over. With --exact a supervisor or administrator gets the counts as they are; do not
publish those. The searches of a node that is cut off are added when its link returns. The
last lines name such nodes.

With --to, the travellers by post and by service go into a sheet, in the language of --lang
or of the locale.`,
		Example: "  vigie statistics --since 2026-01\n  vigie statistics --since 2025-01 --by-year --json\n" +
			"  vigie statistics --month 2026-12 --exact --to december.xlsx --lang fr",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if year {
				params.Period = client.GetStatisticsParamsPeriodYear
			}
			if file != "" {
				return saveFigures(cmd.Context(), env, params, file)
			}
			if params.Month != "" {
				return printMonth(cmd.Context(), env, params)
			}
			return cli.Receive[client.Statistics](env.Client().GetStatistics(cmd.Context(), params)).Emit(env, writeStatistics)
		},
	}
	cmd.Flags().StringVar(&params.Since, "since", "", "first month, such as 2026-01 (default: eleven months ago)")
	cmd.Flags().StringVar(&params.Month, "month", "", "count one month by post and service: referred, cleared, hits and arrests")
	cli.ReadFlags(cmd, cli.ReadMonth, "since", "month")
	cmd.Flags().BoolVar(&year, "by-year", false, "count by year instead of by month")
	cmd.Flags().BoolVar(&params.Exact, "exact", false, "do not round (supervisors and administrators; not for publication)")
	cmd.Flags().StringVar(&file, "to", "", "write a sheet to this file, whose name ends in .xlsx or .csv")
	cmd.MarkFlagsMutuallyExclusive("month", "since")
	cmd.MarkFlagsMutuallyExclusive("month", "by-year")
	return env.WithLinkFlags(cmd)
}

// saveFigures writes the node's sheet to a file.
func saveFigures(ctx context.Context, env *cli.Env, params *client.GetStatisticsParams, file string) error {
	params.Format = client.GetStatisticsParamsFormat(strings.ToLower(strings.TrimPrefix(filepath.Ext(file), ".")))
	if params.Language = string(env.Language()); !params.Format.Valid() {
		return cli.Usagef("--to: give a file whose name ends in .xlsx or .csv")
	}
	body, err := cli.Download(env.Client().GetStatistics(ctx, params))
	if err != nil {
		return err
	}
	defer body.Close()
	err = durable.Write(file, 0o600, func(w io.Writer) error {
		_, err := io.Copy(w, body)
		return err
	})
	if err != nil {
		return err
	}
	return env.Emit(map[string]string{"file": file}, func(w io.Writer) { cli.Rowf(w, "%s: the figures by post and by service.", file) })
}

// printMonth prints one month by post, and then by post and service.
func printMonth(ctx context.Context, env *cli.Env, params *client.GetStatisticsParams) error {
	st, err := cli.Answer[client.Statistics](env.Client().GetStatistics(ctx, params))
	if err != nil {
		return err
	}
	if len(st.Rows) > 0 && st.Rows[0].TravellersUnknown {
		return cli.Usagef("--month: travellers are counted for the last twelve months only; use --since for the other figures")
	}
	return env.Print(st, func(w *cli.Printer) {
		cli.Head(w, "PERIOD", "POST", "SEARCHES", "REFERRED", "CLEARED", "HITS", "ARRESTS", "SERVICE")
		count := func(n int64) string { return formatRounded(n, st.RoundedTo) }
		for i, r := range slices.Concat(st.Rows, st.ByService) {
			period, post := nameRow(&r)
			n, service := r.Travellers, cmp.Or(r.Service, "not recorded")
			if i < len(st.Rows) {
				service = "all services"
			}
			cli.Row(w, period, post, count(r.Searches), count(n.Referred), count(n.Cleared), count(n.Hits), count(n.Arrests), service)
		}
		writeCaveats(w, st)
	})
}

func nameRow(r *client.StatisticsRow) (period, post string) {
	period, post = r.Period, cli.Dash(r.Post)
	if r.AllPosts {
		post = "all posts"
	}
	if r.Running {
		period += " (running)"
	}
	return period, post
}

func writeStatistics(w io.Writer, st *client.Statistics) {
	cli.Head(w, "PERIOD", "POST", "SEARCHES", "LEADS", "POSSIBLE", "CONFIRMED", "NOT THE SAME", "INCONCLUSIVE",
		"HALF DECIDED WITHIN", "90 % WITHIN")
	count := func(n int64) string { return formatRounded(n, st.RoundedTo) }
	for _, r := range st.Rows {
		period, post := nameRow(&r)
		cli.Row(w, period, post, count(r.Searches), count(r.Leads), count(r.Possible), count(r.Confirmed), count(r.NotSamePerson),
			count(r.Inconclusive), formatSeconds(r.HalfWithinS), formatSeconds(r.NineTenthsWithinS))
	}
	writeCaveats(w, st)
}

// writeCaveats says what the figures leave out, and whether they are rounded.
func writeCaveats(w io.Writer, st *client.Statistics) {
	for _, r := range st.Rows {
		if r.AllPosts && r.Specimens > 0 {
			cli.Rowf(w, "Candidates of exercises in %s, counted apart: %s.", r.Period, formatRounded(r.Specimens, st.RoundedTo))
		}
	}
	if st.RoundedTo > 1 {
		cli.Rowf(w, "Rounded to multiples of %d. Supervisors and administrators get exact counts with --exact.", st.RoundedTo)
	} else {
		cli.Row(w, "Exact counts: not for publication.")
	}
	for _, n := range st.Nodes {
		switch {
		case n.Complete:
		case n.EdgePost && !n.CountedUntil.IsZero():
			cli.Rowf(w, "MISSING: the searches at edge post %s after %s.", n.Name, cli.FormatTime(n.CountedUntil))
		case n.EdgePost:
			cli.Rowf(w, "MISSING: the searches at edge post %s, which 'vigie statistics' there counts; its verdicts are in.", n.Name)
		case n.CountedUntil.IsZero():
			cli.Rowf(w, "MISSING: %s could not be asked, and nothing of it is counted.", n.Name)
		default:
			cli.Rowf(w, "MISSING: %s could not be asked; its searches are counted until %s.", n.Name, cli.FormatTime(n.CountedUntil))
		}
	}
}

// formatRounded marks a count that was rounded to a multiple of step, so that it cannot pass for an exact one.
func formatRounded(n int64, step int) string {
	switch {
	case step <= 1:
		return fmt.Sprint(n)
	case n == 0:
		return fmt.Sprint("<", (step+1)/2)
	}
	return fmt.Sprint("~", n)
}

// formatSeconds shows a duration that may be missing.
func formatSeconds(n int) string {
	if n == 0 {
		return "-"
	}
	return (time.Duration(n) * time.Second).String()
}
