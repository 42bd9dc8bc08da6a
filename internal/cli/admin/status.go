package admin

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/internal/cli"
)

// StatusCmd returns the command 'vigie status'.
func StatusCmd(env *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use: "status", Short: "Show the cluster as a node sees it, and who you are", Args: cli.NoArgs,
		Example: "  vigie status\n  vigie status --server https://10.0.0.2:8443 --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c := env.Client()
			me, err := cli.Answer[client.Me](c.GetMe(cmd.Context()))
			if err != nil {
				return err
			}
			st, err := cli.Answer[client.ClusterStatus](c.GetCluster(cmd.Context()))
			if cli.ProblemCode(err) == "forbidden" {
				st, err = nil, nil // an officer sees the list's age and the account
			}
			if err != nil {
				return err
			}
			var keys *client.DataKeys
			if st != nil && me.Role == client.RoleAdministrator {
				keys, _ = cli.Answer[client.DataKeys](c.GetDataKeys(cmd.Context())) // the rest is shown in any case
			}
			return env.Emit(struct {
				*client.ClusterStatus
				Me *client.Me `json:"me"`
			}{st, me}, func(w io.Writer) {
				if st != nil {
					WriteStatus(w, st)
					if line := authorityLine(keys, time.Now()); line != "" {
						fmt.Fprintln(w, line)
					}
				} else {
					fmt.Fprintln(w, cli.StampLine(me.Stamp))
					for _, line := range cli.PartnerAgeLines(me.Stamp.Partners) {
						fmt.Fprintln(w, line)
					}
				}
				cli.Rowf(w, "You: %s (%s, %s)", me.Name, me.Kind, me.Role)
			})
		},
	}
	env.AddLinkFlags(cmd)
	return cmd
}

// WriteStatus writes the table of status.
func WriteStatus(w io.Writer, st *client.ClusterStatus) {
	cli.Row(w, "NODE", "ROLE", "STATE", "API", "CLUSTER", "LAG", "LIST AGE", "REACHABLE", "DISK", "CALIBRATION")
	for _, m := range st.Members {
		state, lag, reach := "", "-", "-"
		if m.Id == st.Leader {
			state = "leader"
		}
		if m.Reachable || m.LastContactMs > 0 {
			lag, reach = fmt.Sprint(m.Lag), fmt.Sprint(m.Reachable)
		}
		if m.Id == st.Node.Id {
			state, reach = st.State+" (asked)", "true"
		}
		role := string(m.Role)
		if m.Role == "voter" && !m.Voting {
			role = "voter (not voting yet)"
		}
		if m.FetchedPercent > 0 {
			state = strings.TrimPrefix(fmt.Sprintf("%s, receives the list: %d %%", state, m.FetchedPercent), ", ")
		}
		if m.Diverged {
			state = strings.TrimPrefix(state+", DIVERGED", ", ")
		}
		cli.Row(w, m.Name, role, cli.Dash(state), m.ApiAddr, m.ClusterAddr, lag, listAge(&m), reach, cli.Dash(string(m.Disk)), cli.Dash(m.Calibration))
	}
	fmt.Fprintln(w, cli.StampLine(st.Stamp))
	if line := homeLine(st.Home); line != "" {
		cli.Row(w, line)
	}
	cli.Row(w, galleryLine(st.Gallery))
	cli.Row(w, diskLine(st.Disk))
	for _, line := range replicationLines(&st.Replication, time.Now()) {
		cli.Row(w, line)
	}
	for _, line := range cli.PartnerListLines(st.Partners, st.Origin.Country) {
		fmt.Fprintln(w, line)
	}
	for _, line := range secondLines(st.SecondEncoder) {
		cli.Row(w, line)
	}
	cli.Row(w, textLine(st.Text))
	cli.Rowf(w, "Origin: %s, %s. Term %d, committed index %d, version %s.", st.Origin.Country, st.Origin.Authority, st.Term, st.CommitIndex, st.Version)
	if line := mixedLine(st.Members); line != "" {
		fmt.Fprintln(w, line)
	}
	if st.Divergence != "" {
		fmt.Fprintln(w, "THE NODES' STATES DIFFER: "+cli.Printable(st.Divergence)+".")
	}
	if st.Clock != "" {
		fmt.Fprintln(w, "THIS NODE'S CLOCK: "+cli.Printable(st.Clock)+".")
	}
	if f := st.FaceSearch; f.Reason != "" && !f.On {
		cli.Rowf(w, "FACE SEARCH IS OFF since %s: %s. 'vigie cluster face-search on' ends that.", cli.FormatTime(f.Since), f.Reason)
	}
	for _, line := range incidentLines(st.Incidents, time.Now()) {
		cli.Row(w, line)
	}
	if line := deadlinesLine(&st.Deadlines); line != "" {
		fmt.Fprintln(w, line)
	}
	for _, line := range waitingLines(st.Members) {
		cli.Row(w, line)
	}
	if line := upgradeLine(st); line != "" {
		fmt.Fprintln(w, line)
	}
	if st.Quorum.Advice != "" {
		fmt.Fprintln(w, "Quorum: "+cli.Printable(st.Quorum.Advice)+".")
	}
	if st.Leader == "" {
		text := "NO LEADER: matching goes on, writes wait for a majority of the voters."
		if st.Quorum.Advice == "" { // which knows better: this node may be the one that is out
			text += " If that is lost for good: 'vigie recover --help'."
		}
		fmt.Fprintln(w, text)
	}
}

// diskLine says how the node's disk does.
func diskLine(d client.Disk) string {
	if d.State == "" {
		return "Disk: the node is of a release that does not say"
	}
	text := fmt.Sprintf("Disk: %s, %d of %d MiB free, reserve %d MiB, slowest sync %.1f ms", d.State, d.FreeBytes>>20, d.SizeBytes>>20, d.ReserveBytes>>20, d.SyncMs)
	if d.Problem != "" {
		text = fmt.Sprintf("DISK %s since %s: %s. %s", strings.ToUpper(string(d.State)), d.Since.UTC().Format("2006-01-02 15:04 MST"), d.Problem, text)
	}
	return text
}

// mixedLine says that the nodes compare faces by different calibrations, "" when
// they agree as far as is known.
func mixedLine(members []client.Member) string {
	first := ""
	for _, m := range members {
		switch {
		case m.Calibration == "":
		case first == "":
			first = m.Calibration
		case first != m.Calibration:
			return "THE NODES USE DIFFERENT CALIBRATIONS: a change is under way, or a node can't follow; see 'vigie calibration show' on each."
		}
	}
	return ""
}

// secondLines say which second encoder the node runs and what its gallery holds; none
// without one.
func secondLines(e client.SecondEncoder) []string {
	if e.Recipe == "" {
		return nil
	}
	use := ""
	if e.Use == client.SecondEncoderUseEvaluation {
		use = ", FOR EVALUATION ONLY: base no decision about a person on it"
	}
	behind := ""
	if e.CalibrationInForce != e.Calibration {
		behind = ", BEHIND: " + e.CalibrationInForce + " is in force"
	}
	return []string{
		fmt.Sprintf("Second encoder: %s, calibration %s%s, licence: %s%s", e.Recipe, e.Calibration, behind, e.Licence, use),
		"Second " + strings.ToLower(galleryLine(e.Gallery)[:1]) + galleryLine(e.Gallery)[1:],
	}
}

// galleryLine says what the face index of the node holds.
func galleryLine(g client.Gallery) string {
	text := fmt.Sprintf("Gallery: %d templates (%d rows with the history) in %d segments, kernel %s, %.1f MB hot, replays from index %d to %d",
		g.Templates, g.Rows, g.Segments, cli.Dash(g.Kernel), float64(g.HotBytes)/1e6, g.OldestIndex, g.AppliedIndex)
	if g.Skipped > 0 {
		text += fmt.Sprintf(", %d TEMPLATES OF ANOTHER MODEL can't be found", g.Skipped)
	}
	if f := g.Files; f.Index > 0 {
		text += fmt.Sprintf(", files as of index %d", f.Index)
	}
	if f := g.Files; f.Failures > 0 {
		text += fmt.Sprintf(", %d FAILED WRITES of files", f.Failures)
	}
	return text
}
