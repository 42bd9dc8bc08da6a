package upkeep

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/cluster"
	"vigie/cluster/clock"
	"vigie/cluster/registry"
	"vigie/cluster/store/datadir"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/node"
	"vigie/node/upkeep/offline"
)

const clockResetLong = `Use this command when the cluster's time is in the future, because a node ran with a wrong
date or somebody confirmed a wrong date. Correct the clocks of all machines, stop one node,
and run the command on that node. Leave the other nodes running, with this version of Vigie:
they follow automatically.

Without --today, the command only lists the effects of the wrong time. With --today, it sets
the cluster's time back to this machine's clock, and writes that list to the audit log.
Items that expired only because of the wrong time are searched and shared again. Erased
items do not come back. Sessions and join tokens end. If the command is interrupted, run it
again.

Reset a home cluster before its edge posts. Partner countries have nothing to do.`

const todayUsage = "today's date as YYYY-MM-DD, from a calendar and not from this machine"

// ClockResetCmd returns the command 'vigie clock reset'.
func ClockResetCmd(env *cli.Env) *cobra.Command {
	var reason, today string
	cmd := &cobra.Command{
		Use:   "reset",
		Short: "Correct the cluster's time after a wrong clock moved it into the future", Long: clockResetLong, Args: cli.NoArgs,
		Example: "  systemctl stop vigie\n  vigie clock reset --config /etc/vigie/vigie.yaml\n" +
			"  vigie clock reset --config /etc/vigie/vigie.yaml --reason 'year mistyped, ticket 72' --today 2026-12-28\n" +
			"  systemctl start vigie",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if today != "" && strings.TrimSpace(reason) == "" {
				return cli.Usagef("--reason is required with --today: it goes into the audit log")
			}
			return runClockReset(cmd.Context(), env, reason, today)
		},
	}
	env.AddConfigFlag(cmd)
	cmd.Flags().StringVar(&reason, "reason", "", "why, for the audit log")
	cmd.Flags().StringVar(&today, "today", "", todayUsage)
	cli.ReadFlags(cmd, cli.ReadDay, "today")
	return cmd
}

// clockReport is what clock reset prints.
type clockReport struct {
	Done bool `json:"done"`
	*offline.ClockPlan
}

func runClockReset(ctx context.Context, env *cli.Env, reason, today string) error {
	c, err := loadConfigAsOwner(env)
	if err != nil {
		return err
	}
	defer warnOfFullDisk(env, c.Node.DataDir)()
	settings := cluster.Config{
		Name: c.Node.Name, Version: env.Version,
		DataDir: c.Node.DataDir, NodeKeyFile: c.Node.NodeKeyFile, ClusterKeyFile: c.Node.ClusterKeyFile,
		ClusterListen: c.Listen.Cluster, ClusterAdvertise: c.Advertise.Cluster, APIAdvertise: c.Advertise.API,
		Profile: cluster.Profile(c.Link.Profile), Moved: c.Link.Moved,
		MaxDowntime: c.Node.MaxDowntime.Std(), MaxClockJump: c.Node.MaxClockJump.Std(),
	}
	plan, err := offline.ResetClock(ctx, offline.ClockResetConfig{
		Config: settings, Open: node.OpenWithoutIndexes, Reason: reason, Today: today,
	})
	switch {
	case errors.Is(err, datadir.ErrInUse):
		return hint.Wrap(err, "Stop this node first (systemctl stop vigie). Leave the others running.")
	case errors.Is(err, clock.ErrOtherDate):
		return explainOtherDate(err)
	case errors.Is(err, offline.ErrBeforeAuthority):
		return hint.Wrap(err, "Nothing was changed. It shows %s: set it right. If that is right, the authority was made under the wrong "+
			"date: take a 'vigie backup', and restore it with --today, which makes a new one.", cli.FormatTime(time.Now()))
	case err != nil:
		return hint.Wrap(fmt.Errorf("clock reset: %w", err), "Mend what is said above and run it again.")
	}
	rep := clockReport{Done: today != "", ClockPlan: plan}
	return env.Emit(rep, func(w io.Writer) { writeClockReport(w, rep, cli.ShellQuote(c.Path())) })
}

func explainOtherDate(err error) error {
	return hint.Wrap(fmt.Errorf("--today: %w", err), "Nothing was changed. Write the date as YYYY-MM-DD. This machine says that it is %s.",
		cli.FormatTime(time.Now()))
}

func writeClockReport(w io.Writer, rep clockReport, config string) {
	writeClockPlan(w, rep.ClockPlan)
	cli.Row(w, "")
	if rep.Done {
		cli.Row(w, "Done, and noted in the audit log. Next:")
		cli.Row(w, "  vigie serve --config "+config)
		return
	}
	cli.Row(w, "Nothing was changed. If this machine's date and hour are right:")
	cli.Row(w, "  vigie clock reset --config "+config+" --reason '…' --today YYYY-MM-DD")
}

// leapRemedies says what is to be done about each effect of a leap, the gravest first.
var leapRemedies = []struct {
	effect        registry.LeapEffect
	label, remedy string
}{
	{registry.LeapErasedEntry, "erased entries", "gone: enter anew those that are still wanted, or restore a backup from before the leap"},
	{registry.LeapErasedReport, "erased reports", "gone: report anew those that still hold, or restore a backup from before the leap"},
	{registry.LeapEndedHit, "ended hits", "marked as resting on an ended entry: the second line reopens those whose entry is valid"},
	{registry.LeapDatedEntry, "entries to check", "written during the leap: check their dates of issue, review and end"},
	{registry.LeapDatedReport, "reports to check", "written during the leap: check their dates"},
	{registry.LeapDroppedCopy, "dropped copies", "fetched again if their owner still shows them"},
	{registry.LeapHiddenEntry, "hidden entries", "found again after the reset; searches during the leap may have missed them"},
	{registry.LeapHiddenReport, "hidden reports", "found again after the reset; searches during the leap may have missed them"},
}

// maxShownIDs is how many ids of one kind the table shows.
const maxShownIDs = 50

func writeClockPlan(w io.Writer, p *offline.ClockPlan) {
	cli.Row(w, "cluster's time", cli.FormatTime(p.From))
	cli.Row(w, "this machine", cli.FormatTime(p.To))
	if !p.Leapt {
		cli.Row(w, "no leap", "the cluster's time is not ahead; only a later date that this node has trusted is taken back")
		cli.Row(w, "", "after an interrupted reset, its list is in the audit log, and 'vigie country show' tells whether to sign")
		return
	}
	for _, r := range leapRemedies {
		ids := p.Records[r.effect]
		if len(ids) > 0 {
			cli.Fieldf(w, r.label, "%d, %s", len(ids), r.remedy)
		}
		for _, id := range ids[:min(len(ids), maxShownIDs)] {
			cli.Row(w, "", id)
		}
		if len(ids) > maxShownIDs {
			cli.Row(w, "", "… all are listed by --json, and in the audit log")
		}
	}
	cli.Row(w, "not listed", "hits, clearances, closed cases, undo of imports, provisional entries, API keys and audit events")
	cli.Row(w, "", "whose term ended by the cluster's time may be deleted: only a backup from before the leap can have them")
	cli.Row(w, "sessions", "end, and so do join tokens: people sign in again")
	if len(p.Members) > 0 {
		cli.Row(w, "other nodes", strings.Join(p.Members, ", ")+": keep them running, with right clocks; they follow by themselves")
	}
	if len(p.Posts) > 0 {
		cli.Row(w, "edge posts", strings.Join(p.Posts, ", ")+": afterwards run this command at each whose 'vigie status' doubts its clock")
	}
	if len(p.Partners) > 0 {
		cli.Row(w, "partners", strings.Join(p.Partners, ", ")+
			": they get nothing new until the offline key has signed again: 'vigie country request', 'sign', 'install'")
	}
	if p.IsPost {
		cli.Row(w, "home", "if its time has leapt too, reset it first")
	}
}
