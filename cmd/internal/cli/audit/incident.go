package audit

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// incidentActs are what can be done about an incident, as the API's contract lists them.
var incidentActs = []string{"note", "measure", "notified", "harmless", "subjects_told", "closed"}

// IncidentCmd returns the command 'vigie incident'.
func IncidentCmd(env *cli.Env) *cobra.Command {
	return env.NodeGroup("incident", "Record data breaches and follow their 72-hour deadline",
		`An incident means that data was lost, or was seen or changed without permission. Once
somebody notices it, you have 72 hours to tell the data protection authority, or to record
why nobody is at risk. 'vigie status' shows the deadline until then. A node opens an
incident automatically when an account browses the list too much.`,
		incidentOpenCmd(env), incidentListCmd(env), incidentShowCmd(env), incidentAddCmd(env))
}

func incidentOpenCmd(env *cli.Env) *cobra.Command {
	in, known := client.IncidentInput{}, ""
	cmd := &cobra.Command{
		Use: "open TITLE", Short: "Record an incident and start its 72-hour deadline", Args: cli.ExactArgs(1, "what happened, in a line"),
		Long: `The 72 hours start when somebody noticed the incident (--known), not when you record it.
Everybody who sees the cluster's status sees the title, so put no person's name in it.`,
		Example: "  vigie incident open 'a tablet was stolen at Rosso' --known 2026-11-24T08:00 --text 'signed " +
			"in as an officer; no photos on it'",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Title = args[0]
			if in.Text == "" {
				return cli.Usagef("say what is known: --text TEXT (which data, about how many people, what may follow)")
			}
			var err error
			if in.KnownAt, err = parseTimeFlag(known, time.Now()); err != nil {
				return err
			}
			params := &client.OpenIncidentParams{IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.CaseWritten](env.Client().OpenIncident(cmd.Context(), params, in))
			return reply.Emit(env, func(w io.Writer, out *client.CaseWritten) {
				cli.Rowf(w, "%s: tell the data protection authority by %s, then 'vigie incident add %s notified TEXT'.",
					out.Id, cli.FormatTime(in.KnownAt.Add(72*time.Hour)), out.Id)
			})
		},
	}
	cmd.Flags().StringVar(&known, "known", "", "when somebody noticed, UTC, such as 2026-11-24T08:00 (default: now)")
	cli.ReadFlags(cmd, cli.AsUsageReader(cli.ReadTime), "known")
	cmd.Flags().StringVar(&in.Text, "text", "", "what is known (required)")
	return cmd
}

// parseTimeFlag returns the time of a flag that cli.ReadTime has rewritten.
func parseTimeFlag(text string, otherwise time.Time) (time.Time, error) {
	switch len(text) {
	case 0:
		return otherwise, nil
	case len(time.DateOnly):
		return time.Parse(time.DateOnly, text)
	}
	return time.Parse(time.RFC3339, text)
}

func incidentListCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List incidents, starting with those that have an open deadline", Args: cli.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			reply := cli.Receive[client.CaseList](env.Client().ListIncidents(cmd.Context(), &client.ListIncidentsParams{}))
			return reply.Emit(env, writeCases)
		},
	}
}

func writeCases(w io.Writer, list *client.CaseList) {
	cli.Head(w, "ID", "BEGAN", "CLOCK", "WHAT", "LAST")
	for _, c := range list.Items {
		last := ""
		if n := len(c.Steps); n > 0 {
			last = string(c.Steps[n-1].Act)
		}
		cli.Row(w, c.Id, cli.FormatTime(c.KnownAt), describeDeadline(&c), c.Title, cli.Dash(last))
	}
}

// describeDeadline says in a table cell whether a case has met its deadline.
func describeDeadline(c *client.Case) string {
	switch {
	case !c.MetAt.IsZero() && c.Late:
		return "met late, " + cli.FormatTime(c.MetAt)
	case !c.MetAt.IsZero():
		return "met " + cli.FormatTime(c.MetAt)
	case c.Late:
		return "LATE since " + cli.FormatTime(c.Due)
	}
	return "until " + cli.FormatTime(c.Due)
}

func incidentShowCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show an incident with all that was done about it",
		Args: cli.ExactArgs(1, "the id of an incident; 'vigie incident list' shows them"),
		RunE: func(cmd *cobra.Command, args []string) error {
			list := cli.Receive[client.CaseList](env.Client().ListIncidents(cmd.Context(), &client.ListIncidentsParams{}))
			return showCase(env, args[0], list)
		},
	}
}

// showCase shows one case of a list.
func showCase(env *cli.Env, id string, list cli.Reply[client.CaseList]) error {
	if list.Err != nil {
		return list.Err
	}
	i := slices.IndexFunc(list.Value.Items, func(c client.Case) bool { return c.Id == id })
	if i < 0 {
		return fmt.Errorf("there is no %s", cli.Printable(id))
	}
	c := &list.Value.Items[i]
	return env.Emit(c, func(w io.Writer) {
		cli.Row(w, "what", c.Title)
		cli.Row(w, "began", cli.FormatTime(c.KnownAt))
		cli.Row(w, "clock", describeDeadline(c))
		if q := &c.Claimant; len(q.Names) > 0 {
			cli.Fieldf(w, "who asks", "%s, %s; %s", q.Names[0].Full, cli.Dash(q.Birth.Date), q.Proof)
			cli.Row(w, "answer to", q.Contact)
		}
		for _, s := range c.Steps {
			act := string(s.Act)
			if s.InError {
				act += " taken back"
			}
			if s.Reply != "" {
				act += ", " + string(s.Reply)
			}
			cli.Row(w, cli.FormatTime(s.At), fmt.Sprintf("%s: %s (%s)", act, s.Text, s.By))
			if len(s.Entries) > 0 {
				cli.Row(w, "", "came up: "+strings.Join(s.Entries, " "))
			}
		}
	})
}

func incidentAddCmd(env *cli.Env) *cobra.Command {
	inError := false
	cmd := &cobra.Command{
		Use: "add ID ACT TEXT", Short: "Record what was done about an incident",
		Args: cli.ExactArgs(3, "the id, what was done ("+strings.Join(incidentActs, ", ")+"), and more about it"),
		Long: `Two acts meet the deadline: notified (you told the authority) and harmless (you explain why
nobody is at risk). After either act, you can close the incident.`,
		Example: "  vigie incident add I-2026-0001 measure 'session ended, password changed'\n" +
			"  vigie incident add I-2026-0001 notified 'letter 12 to the CDP'",
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) == 1 {
				return incidentActs, cobra.ShellCompDirectiveNoFileComp
			}
			return nil, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.CaseWritten](env.Client().AddIncidentStep(cmd.Context(), args[0],
				&client.AddIncidentStepParams{IdempotencyKey: cli.IdempotencyKey()},
				client.CaseStepInput{Act: client.CaseAct(args[1]), Text: args[2], InError: inError}))
			return reply.Emit(env, func(w io.Writer, out *client.CaseWritten) { cli.Row(w, out.Id, "recorded") })
		},
	}
	cmd.Flags().BoolVar(&inError, "in-error", false, "take notified or harmless back, so that the deadline runs again")
	return env.ReadArg(cmd, 1, "ACT", cli.AsUsageReader(cli.Choose(incidentActs...).Read))
}
