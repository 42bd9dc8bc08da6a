package audit

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

func auditSearchCmd(env *cli.Env) *cobra.Command {
	in, period := client.AuditSearch{}, periodFlags{}
	cmd := &cobra.Command{
		Use: "search", Short: "Search the audit logs of all nodes", Args: cli.NoArgs,
		Long: `Prints the missing logs, a summary for each person, and then the events. Automatic refreshes
of a screen are counted on the line of the first read. TOUCHED names the batch, account or key,
the entries and documents, and the fields that were changed.`,
		Example: "  vigie audit search --entry DKR-2026-12 --since 2026-03-01 --reason 'complaint 17/2026'",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if in.Since, in.Until, err = period.read(); err != nil {
				return err
			}
			return cli.Receive[client.AuditTrail](env.Client().SearchAudit(cmd.Context(), in)).Emit(env, writeTrail)
		},
	}
	period.add(cmd)
	f := cmd.Flags()
	f.StringVar(&in.Entry, "entry", "", "only events about the entry with this id, short number, ticket, case reference or name")
	f.StringVar(&in.Account, "account", "", "only events of this login, or of the API key with this id")
	f.StringVar(&in.Post, "post", "", "only events at this post")
	f.StringVar(&in.Reason, "reason", "", "why; needed with a case reference or a name")
	cli.RequireFlags(cmd, "say since when: --since DAY", "since")
	return env.WithLinkFlags(cmd)
}

func writeTrail(w io.Writer, trail *client.AuditTrail) {
	if len(trail.Nodes)+len(trail.Gaps) == 0 {
		writeFittingEntries(w, trail)
		return
	}
	for _, gap := range trail.Gaps {
		cli.Rowf(w, "INCOMPLETE: events of %s are missing (%s).", gap.Node, gap.Reason)
	}
	writePeople(w, trail)
	cli.Head(w, "TIME", "NODE", "WHO", "OPERATION", "OUTCOME", "REFRESHES", "REASON", "ADDRESS", "TOUCHED")
	for _, e := range trail.Items {
		cli.Row(w, cli.FormatTime(e.Time), e.Node, cmp.Or(e.PrincipalName, e.Principal), e.Operation, e.Outcome,
			formatNumber(int64(e.Refreshes)), cli.Dash(e.Reason), cli.Dash(e.Address), cli.Dash(describeTouched(&e)))
	}
	cli.Rowf(w, "Logs read: %s.", strings.Join(trail.Nodes, ", "))
	if !trail.NextUntil.IsZero() {
		cli.Rowf(w, "There are older events: ask again with --until %s", trail.NextUntil.UTC().Format(time.RFC3339Nano))
	}
}

// describeTouched names what an event was about, and what it changed.
func describeTouched(e *client.AuditEvent) string {
	const mostIDs = 10
	var parts []string
	if subject := cmp.Or(e.SubjectName, e.Subject); subject != "" {
		parts = append(parts, subject)
	}
	ids := slices.Concat(e.Entries, e.Reports)
	if len(ids) > mostIDs {
		ids = append(ids[:mostIDs], fmt.Sprintf("and %d more (see --json)", len(ids)-mostIDs))
	}
	return strings.Join(slices.Concat(parts, ids, e.Changes), " ")
}

// writePeople sums the events up by person.
func writePeople(w io.Writer, trail *client.AuditTrail) {
	if len(trail.People) == 0 {
		return
	}
	if !trail.NextUntil.IsZero() {
		cli.Rowf(w, "INCOMPLETE: events before %s are not counted.", cli.FormatTime(trail.NextUntil))
	}
	cli.Row(w, "By person, counting only the events below. Work on one entry also counts for those that it showed.")
	for _, p := range trail.People {
		cli.Rowf(w, "%s, from %s to %s", cli.Dash(p.Name), cli.FormatTime(p.First), cli.FormatTime(p.Last))
		for _, act := range p.Acts {
			if act.Refused {
				act.Operation += " (refused)"
			}
			cli.Rowf(w, "  %d × %s", act.Count, act.Operation)
		}
	}
	cli.Row(w)
}

// writeFittingEntries answers a search whose --entry fits no entry or several.
func writeFittingEntries(w io.Writer, trail *client.AuditTrail) {
	if len(trail.Entries) == 0 {
		cli.Row(w, "No entry has this case reference or name. Spell the name as the entry does; an erased entry is found by its id alone.")
		return
	}
	cli.Row(w, "Several entries fit. Ask again with one of these ids, or with more of the name:")
	for _, e := range trail.Entries {
		cli.Row(w, e.Id, e.Origin.Authority, e.Status, cli.FormatTime(e.Issued))
	}
}
