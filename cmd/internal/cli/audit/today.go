package audit

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// TodayCmd returns the command 'vigie today'.
func TodayCmd(env *cli.Env) *cobra.Command {
	byHour := false
	cmd := &cobra.Command{
		Use: "today", Short: "Count the searches, leads, referrals and hits of the last 24 hours", Args: cli.NoArgs,
		Long: `Prints exact counts per post, over all nodes, for the current hour and the 23 before it.
They are for supervisors and administrators of the service that runs the cluster; do not
publish them. Where a node could not be counted, ">=12" means at least 12 and "?" means
unknown. Anybody else who keeps entries gets his tasks without the counts.`,
		Example: "  vigie today\n  vigie today --by-hour",
		RunE: func(cmd *cobra.Command, _ []string) error {
			write := func(w io.Writer, day *client.Today) {
				writeToday(w, day, byHour)
				if day.Specimens > 0 {
					cli.Rowf(w, "Candidates of exercises, counted apart: %d.", day.Specimens)
				}
				for _, ticket := range day.Overdue {
					cli.Rowf(w, "OVERDUE: ticket %s is at a post for longer than the set time.", ticket)
				}
				writeTasks(cmd.Context(), w, env.Client())
				writeCountryTasks(cmd.Context(), w, env.Client())
			}
			reply := cli.Receive[client.Today](env.Client().GetToday(cmd.Context()))
			if cli.HasStatus(reply.Err, http.StatusForbidden) {
				return printTasksOnly(cmd.Context(), env, reply.Err)
			}
			return reply.Emit(env, write)
		},
	}
	cmd.Flags().BoolVar(&byHour, "by-hour", false, "add a line for each hour")
	return env.WithLinkFlags(cmd)
}

// writeTasks lists what waits for the owner of entries, and counts the clearances, as far as the caller may see them.
func writeTasks(ctx context.Context, w io.Writer, c *client.Client) {
	if stops, err := cli.Answer[client.StopList](c.ListStops(ctx, &client.ListStopsParams{})); err == nil {
		writeOwnerTasks(w, stops)
	}
	cleared, err := cli.Answer[client.ClearanceList](c.ListClearances(ctx, &client.ListClearancesParams{Limit: 10}))
	if err == nil && len(cleared.Items) > 0 {
		count := formatCount(new(int64(len(cleared.Items))), !cleared.More)
		cli.Rowf(w, "Clearances in force: %s. List the newest: vigie hit clearances --limit 50", count)
	}
}

var missingReasons = map[client.MissingActivityReason]string{
	"unreachable":    "does not answer; its figures are added when it is back",
	"log_incomplete": "could not count its whole audit log; ask again, then run 'vigie audit verify' there",
	"removed":        "was removed, with the count of its searches",
	"edge_post":      "has not sent all its audit log; 'vigie today' there counts its searches",
	"cut_off":        "is cut off, and may lack referrals and hits",
	"kept_at_home":   "is an edge post; its home counts referrals, hits and the other posts",
}

func writeToday(w io.Writer, day *client.Today, byHour bool) {
	cli.Head(w, "POST", "HOUR", "SEARCHES", "LEADS", "REFERRALS", "HITS")
	writePost := func(name string, p client.PostActivity) {
		writeCounts := func(when string, c client.ActivityCounts) {
			cli.Row(w, name, when, formatCount(c.Searches, p.SearchesComplete), formatCount(c.Leads, p.SearchesComplete),
				formatCount(c.Referrals, p.VerdictsComplete), formatCount(c.Hits, p.VerdictsComplete))
		}
		if byHour {
			for i, counts := range p.Hours {
				writeCounts(cli.FormatTime(day.Since.Add(time.Duration(i)*time.Hour)), counts)
			}
		}
		writeCounts("all", p.Total)
	}
	for _, p := range day.Posts {
		writePost(cli.Dash(p.Post), p)
	}
	writePost("all posts", day.All)
	cli.Rowf(w, "Since %s. Not rounded: not for publication.", cli.FormatTime(day.Since))
	for _, m := range day.Missing {
		if !m.Searches && !m.Verdicts {
			continue
		}
		cli.Rowf(w, "MISSING: %s %s.", m.Name, cmp.Or(missingReasons[m.Reason], string(m.Reason)))
		if m.Reason == "edge_post" && m.Verdicts {
			cli.Rowf(w, "MISSING: %s has not been heard lately, and may hold referrals back.", m.Name)
		}
	}
}

func formatCount(n *int64, complete bool) string {
	switch {
	case n == nil:
		return "?"
	case !complete:
		return fmt.Sprint(">=", *n)
	}
	return fmt.Sprint(*n)
}

func writeOwnerTasks(w io.Writer, stops *client.StopList) {
	cli.Lines(w, cli.English.DescribeOwnerTasks(stops, time.Now())...)
	isPlainTask := func(s client.Stop) bool { return s.Task && !s.HeldTwice && s.ToCheck.En == "" }
	for _, person := range cli.GroupByPerson(stops.Items, isPlainTask) {
		s := person[0]
		cli.Rowf(w, "TO DO: the person of entry %s was arrested on %s (%s). End or keep it: vigie entry review",
			s.EntryId, cli.FormatDate(s.At), cli.Dash(cmp.Or(s.Partner, s.Post)))
	}
	cli.Lines(w, cli.English.DescribeEndedStops(stops)...)
}

// writeCountryTasks lists what the machines, the partners and the list need.
func writeCountryTasks(ctx context.Context, w io.Writer, c *client.Client) {
	st, err := cli.Answer[client.ClusterStatus](c.GetCluster(ctx))
	if err != nil {
		cli.Rowf(w, "MISSING: the country's tasks could not be read: %v", err)
		return
	}
	cli.Lines(w, cli.DescribeTasks(st.Tasks)...)
}

// printTasksOnly prints the tasks of an owner who may not read the counts. For anybody else it returns their refusal.
func printTasksOnly(ctx context.Context, env *cli.Env, refusal error) error {
	reply := cli.Receive[client.StopList](env.Client().ListStops(ctx, &client.ListStopsParams{}))
	if reply.Err != nil {
		return refusal
	}
	return reply.Emit(env, func(w io.Writer, stops *client.StopList) {
		cli.Rowf(w, "Stops on your entries: %d. List them: vigie entry stops", len(stops.Items))
		writeOwnerTasks(w, stops)
		writeCountryTasks(ctx, w, env.Client())
	})
}
