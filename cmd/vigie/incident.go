package main

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
)

// incidentActs are what can be done about an incident, as the API's contract lists them.
var incidentActs = []string{"note", "measure", "notified", "harmless", "subjects_told", "closed"}

func (p *program) incidentCmd() *cobra.Command {
	cmd := group("incident", "Record that data was seen, changed or lost by whom it must not, with its 72-hour clock",
		`From when somebody noticed there are 72 hours to tell the data protection authority, or to
record why nobody is at risk. 'vigie status' shows the clock until then. Nodes open an
incident by themselves for an account that looks through the list.`,
		p.incidentOpenCmd(), p.incidentListCmd(), p.incidentShowCmd(), p.incidentAddCmd())
	p.linkTo(cmd)
	return cmd
}

func (p *program) incidentOpenCmd() *cobra.Command {
	in, known := client.IncidentInput{}, ""
	cmd := &cobra.Command{
		Use: "open TITLE", Short: "Record an incident and start its clock", Args: exactArgs(1, "what happened, in a line"),
		Long:    "The clock begins when somebody noticed (--known), not when it is recorded. The title is\nshown to all who see the cluster's status: name nobody in it.",
		Example: "  vigie incident open 'a tablet was stolen at Rosso' --known 2026-11-24T08:00 --text 'signed in as an officer; no photos on it'",
		RunE: func(cmd *cobra.Command, args []string) error {
			in.Title = args[0]
			if in.Text == "" {
				return usagef("say what is known: --text TEXT (which data, about how many people, what may follow)")
			}
			var err error
			if in.KnownAt, err = moment("--known", known, time.Now()); err != nil {
				return err
			}
			c := p.client()
			out, err := answer[client.CaseWritten](c.OpenIncident(cmd.Context(), &client.OpenIncidentParams{IdempotencyKey: freshKey()}, in))
			if err != nil {
				return err
			}
			return p.emit(out, func(w io.Writer) {
				rowf(w, "%s: tell the data protection authority by %s, then 'vigie incident add %s notified TEXT'.", out.Id, formatTime(in.KnownAt.Add(72*time.Hour)), out.Id)
			})
		},
	}
	cmd.Flags().StringVar(&known, "known", "", "when somebody noticed, UTC, such as 2026-11-24T08:00 (default: now)")
	cmd.Flags().StringVar(&in.Text, "text", "", "what is known (required)")
	return cmd
}

// moment reads a time in UTC from a flag.
func moment(flag, text string, otherwise time.Time) (time.Time, error) {
	if text == "" {
		return otherwise, nil
	}
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04", time.DateOnly} {
		if t, err := time.Parse(layout, text); err == nil {
			return t, nil
		}
	}
	return time.Time{}, usagef("%s: use a date or a time in UTC, such as 2026-11-24T08:00", flag)
}

func (p *program) incidentListCmd() *cobra.Command {
	return &cobra.Command{
		Use: "list", Short: "List incidents, those whose clock runs first", Args: noArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			list, err := answer[client.CaseList](p.client().ListIncidents(cmd.Context(), &client.ListIncidentsParams{}))
			if err != nil {
				return err
			}
			return p.printCases(list)
		},
	}
}

func (p *program) printCases(list *client.CaseList) error {
	return p.emit(list, func(w io.Writer) {
		row(w, "ID", "BEGAN", "CLOCK", "WHAT", "LAST")
		for _, c := range list.Items {
			last := ""
			if n := len(c.Steps); n > 0 {
				last = string(c.Steps[n-1].Act)
			}
			row(w, c.Id, formatTime(c.KnownAt), clock(&c), c.Title, dash(last))
		}
	})
}

// clock says in a cell how a case stands to its deadline.
func clock(c *client.Case) string {
	switch {
	case !c.MetAt.IsZero() && c.Late:
		return "met late, " + formatTime(c.MetAt)
	case !c.MetAt.IsZero():
		return "met " + formatTime(c.MetAt)
	case c.Late:
		return "LATE since " + formatTime(c.Due)
	}
	return "until " + formatTime(c.Due)
}

func (p *program) incidentShowCmd() *cobra.Command {
	return &cobra.Command{
		Use: "show ID", Short: "Show an incident with all that was done about it", Args: exactArgs(1, "the id of an incident; 'vigie incident list' shows them"),
		RunE: func(cmd *cobra.Command, args []string) error {
			return p.showCase(args[0])(answer[client.CaseList](p.client().ListIncidents(cmd.Context(), &client.ListIncidentsParams{})))
		},
	}
}

// showCase shows one case of a list.
func (p *program) showCase(id string) func(*client.CaseList, error) error {
	return func(list *client.CaseList, err error) error {
		if err != nil {
			return err
		}
		i := slices.IndexFunc(list.Items, func(c client.Case) bool { return c.Id == id })
		if i < 0 {
			return fmt.Errorf("there is no %s", printable(id))
		}
		c := &list.Items[i]
		return p.emit(c, func(w io.Writer) {
			row(w, "what", c.Title)
			row(w, "began", formatTime(c.KnownAt))
			row(w, "clock", clock(c))
			if q := &c.Claimant; len(q.Names) > 0 {
				fieldf(w, "who asks", "%s, %s; %s", q.Names[0].Full, dash(q.Birth.Date), q.Proof)
				row(w, "answer to", q.Contact)
			}
			for _, s := range c.Steps {
				act := string(s.Act)
				if s.Reply != "" {
					act += ", " + string(s.Reply)
				}
				row(w, formatTime(s.At), fmt.Sprintf("%s: %s (%s)", act, s.Text, s.By))
				if len(s.Entries) > 0 {
					row(w, "", "came up: "+strings.Join(s.Entries, " "))
				}
			}
		})
	}
}

func (p *program) incidentAddCmd() *cobra.Command {
	return &cobra.Command{
		Use: "add ID ACT TEXT", Short: "Record what was done about an incident", Args: exactArgs(3, "the id, what was done ("+strings.Join(incidentActs, ", ")+"), and more about it"),
		Long: `notified (the authority was told) and harmless (why nobody is at risk) stop the clock; after
that it can be closed.`,
		Example: "  vigie incident add I-2026-0001 measure 'session ended, password changed'\n  vigie incident add I-2026-0001 notified 'letter 12 to the CDP'",
		ValidArgsFunction: func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
			if len(args) == 1 {
				return incidentActs, cobra.ShellCompDirectiveNoFileComp
			}
			return nil, cobra.ShellCompDirectiveNoFileComp
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := oneOf("ACT", args[1], incidentActs); err != nil {
				return err
			}
			c := p.client()
			out, err := answer[client.CaseWritten](c.AddIncidentStep(cmd.Context(), args[0], &client.AddIncidentStepParams{IdempotencyKey: freshKey()}, client.CaseStepInput{Act: client.CaseAct(args[1]), Text: args[2]}))
			if err != nil {
				return err
			}
			return p.emit(out, func(w io.Writer) { row(w, out.Id, "recorded") })
		},
	}
}
