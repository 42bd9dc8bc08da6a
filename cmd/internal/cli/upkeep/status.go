package upkeep

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// StatusCmd returns the command 'vigie status'.
func StatusCmd(env *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use: "status", Short: "Show the state of the cluster, and the account that you use", Args: cli.NoArgs,
		Example: "  vigie status\n  vigie status --server https://10.0.0.2:8443 --json",
		RunE: func(cmd *cobra.Command, _ []string) error {
			c := env.Client()
			me, err := cli.Answer[client.Me](c.GetMe(cmd.Context()))
			if err != nil {
				return err
			}
			st, err := cli.Answer[client.ClusterStatus](c.GetCluster(cmd.Context()))
			if cli.ProblemCode(err) == "forbidden" {
				st, err = nil, nil // An officer sees only the list's age and the account.
			}
			if err != nil {
				return err
			}
			var keys *client.DataKeys
			if st != nil && me.Role == client.RoleAdministrator {
				keys, _ = cli.Answer[client.DataKeys](c.GetDataKeys(cmd.Context())) // The rest of the status is shown even if this fails.
			}
			return env.Emit(struct {
				*client.ClusterStatus
				Me *client.Me `json:"me"`
			}{st, me}, func(w io.Writer) {
				if st != nil {
					WriteStatus(w, st)
					cli.Lines(w, authorityLine(keys, time.Now()))
				} else {
					fmt.Fprintln(w, cli.StampLine(me.Stamp))
					cli.Lines(w, cli.English.DescribeClockDoubt(me.NodeName, me.Stamp.ClockDoubt))
					cli.Lines(w, cli.English.PartnerAgeLines(me.Stamp.Partners)...)
				}
				cli.Rowf(w, "You: %s (%s, %s)", me.Name, me.Kind, me.Role)
			})
		},
	}
	return env.WithLinkFlags(cmd)
}

// WriteStatus writes the report of 'vigie status': a table of the nodes, then a line for each component and each task.
func WriteStatus(w io.Writer, st *client.ClusterStatus) {
	cli.Head(w, "NODE", "ROLE", "STATE", "API", "CLUSTER", "LAG", "LIST AGE", "REACHABLE", "DISK", "CALIBRATION")
	for _, m := range st.Members {
		state, lag, reach := "", "-", "-"
		if m.Id == st.Leader {
			state = "leader"
		}
		if m.Reachable != nil && m.Lag != nil {
			lag, reach = fmt.Sprint(*m.Lag), fmt.Sprint(*m.Reachable)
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
		cli.Row(w, m.Name, role, cli.Dash(state), m.ApiAddr, m.ClusterAddr, lag, listAge(&m),
			reach, cli.Dash(string(m.Disk)), cli.Dash(m.Calibration))
	}
	cli.Lines(w, cli.StampLine(st.Stamp), homeLine(st.Home), heldPhotosLine(st.Home))
	if st.Home.Supervisors > 0 {
		cli.Rowf(w, "Accounts that decide at this post: %d.", st.Home.Supervisors)
	}
	cli.Lines(w, galleryLine(st.Gallery), diskLine(st.Disk))
	for _, l := range st.Losses {
		cli.Rowf(w, "DAMAGE in %s. %s", l.Place, l.Notice.En)
	}
	cli.Lines(w, replicationLines(&st.Replication, time.Now())...)
	cli.Lines(w, append(cli.PartnerListLines(st.Partners, st.Origin.Country), outdatedPartnersLine(st.OutdatedPartners))...)
	cli.Lines(w, secondEncoderLines(st.SecondEncoder)...)
	if alone, second := st.Gallery.Templates, st.SecondEncoder; second.Recipe != "" && alone > 0 {
		cli.Rowf(w, "BY DLIB ALONE: %d of %d templates, which their owners have not encoded with %s. Those persons are missed more often.",
			alone, alone+second.Gallery.Templates, second.Recipe)
	}
	cli.Lines(w, textLine(st.Text), describeBackup(st.LastBackup))
	if st.Home.Post != "" && st.SecondEncoder.Recipe == "" {
		cli.Row(w, "This post runs no second face encoder. If its home does, it misses more listed persons: see 'vigie-run doctor'.")
	}
	if st.RetentionWarning.En != "" {
		cli.Rowf(w, "RETENTION: %s", st.RetentionWarning.En)
	}
	if st.KeyFilesWarning != "" {
		cli.Rowf(w, "KEYS: %s.", st.KeyFilesWarning)
	}
	cli.Rowf(w, "Origin: %s, %s. Term %d, committed index %d, version %s.",
		st.Origin.Country, st.Origin.Authority, st.Term, st.CommitIndex, st.Version)
	cli.Lines(w, mixedCalibrationsLine(st.Members))
	if st.Divergence != "" {
		cli.Rowf(w, "THE NODES' STATES DIFFER: %s.", st.Divergence)
	}
	if posts := st.EdgePosts; posts.Total > 0 {
		cli.Rowf(w, "Edge posts: %d, of which %d in trouble and %d not reported. See 'vigie cluster post list'.",
			posts.Total, len(posts.Troubled), posts.Unknown)
	}
	if st.Clock != "" {
		cli.Rowf(w, "THIS NODE'S CLOCK: %s.", st.Clock)
	}
	cli.Lines(w, cli.DescribeTasks(st.Tasks)...)
	writeRecoveryTasks(w, st)
	for i := range st.Thefts {
		writeTheftTasks(w, &st.Thefts[i])
	}
	cli.Lines(w, describeExports(st.Exports)...)
	cli.Lines(w, deadlinesLine(&st.Deadlines))
	cli.Lines(w, cli.AlertLines(&st.Alerts)...)
	cli.Lines(w, provisionalLines(st.Members)...)
	cli.Lines(w, upgradeLine(st))
	if st.Quorum.Advice != "" {
		cli.Rowf(w, "Quorum: %s.", st.Quorum.Advice)
	}
	if st.Leader == "" {
		text := "NO LEADER: matching goes on, writes wait for a majority of the voters."
		if st.Quorum.Advice == "" { // The advice knows better: this node may be the one that is excluded.
			text += " If that is lost for good: 'vigie recover --help'."
		}
		fmt.Fprintln(w, text)
	}
}

// diskLine describes the health of the node's disk.
func diskLine(d client.Disk) string {
	if d.State == "" {
		return "Disk: the node is of a version that does not say"
	}
	text := fmt.Sprintf("Disk: %s, %d of %d MiB free, reserve %d MiB, slowest sync %.1f ms",
		d.State, d.FreeBytes>>20, d.SizeBytes>>20, d.ReserveBytes>>20, d.SyncMs)
	if d.Problem != "" {
		text = fmt.Sprintf("DISK %s since %s: %s. %s",
			strings.ToUpper(string(d.State)), d.Since.UTC().Format("2006-01-02 15:04 MST"), d.Problem, text)
	}
	return text
}

// mixedCalibrationsLine warns that the nodes use different calibrations, or returns "" if they agree as far as is
// known.
func mixedCalibrationsLine(members []client.Member) string {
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

// secondEncoderLines describes the node's second encoder and its gallery, if there is one.
func secondEncoderLines(e client.SecondEncoder) []string {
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
	lines := []string{
		fmt.Sprintf("Second encoder: %s, calibration %s%s, licence: %s%s", e.Recipe, e.Calibration, behind, e.Licence, use),
		"Second " + strings.ToLower(galleryLine(e.Gallery)[:1]) + galleryLine(e.Gallery)[1:],
	}
	if e.Detector != "" {
		lines = append(lines, "Face detector: "+e.Detector)
	}
	if e.Reencoding.State != "" {
		lines = append(lines, cli.DescribeReencoding(e.Reencoding))
	}
	return lines
}

// galleryLine describes the node's face index.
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
