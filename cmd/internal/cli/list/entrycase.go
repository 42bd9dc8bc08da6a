package list

import (
	"cmp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

func entryCaseCmd(env *cli.Env) *cobra.Command {
	return &cobra.Command{
		Use:   "case ID",
		Short: "Show what has become of a listed person or a reported document",
		Args:  cli.ExactArgs(1, "the id of any of the person's entries, or of a reported document"),
		Long: `Shows your tasks, the person's warrants, each stop of him here or abroad, and the travellers
who are cleared of him. Only a confirmed traveller is named. A post that is cut off, or a
partner whose report has not come, may hold somebody who is not shown.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			reply := cli.Receive[client.PersonCase](env.Client().GetCase(cmd.Context(), args[0], &client.GetCaseParams{}))
			return reply.Print(env, writeCase)
		},
	}
}

func entryFreedCmd(env *cli.Env) *cobra.Command {
	var in client.FreedomInput
	cmd := &cobra.Command{
		Use: "freed RECORD", Short: "Say that a person who was handed over is free again",
		Args: cli.ExactArgs(1, "the record of the handover; 'vigie entry case' shows it"),
		Long: `Vigie knows nothing of a person after his handover. If somebody is confirmed as him within 30
days, both posts and you are asked whether the authority still has him. Say here that he is
free, as on bail, and his next stop raises no such question. The entry stays as it is.`,
		Example: "  vigie entry freed SEN-0192f0c1-… --reason 'on bail, says the prosecutor'",
		RunE: func(cmd *cobra.Command, args []string) error {
			params := &client.NoteFreedParams{IdempotencyKey: cli.IdempotencyKey()}
			reply := cli.Receive[client.ClearanceWritten](env.Client().NoteFreed(cmd.Context(), args[0], params, in))
			return reply.Print(env, func(w *cli.Printer, _ *client.ClearanceWritten) {
				if in.InError {
					w.Rowf("Taken back: nobody is known to have freed him.")
				} else {
					w.Rowf("Noted: he is free again.")
				}
			})
		},
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", "how you know; it goes into the audit log")
	cmd.Flags().BoolVar(&in.InError, "in-error", false, "take that word back")
	return cmd
}

func writeCase(w *cli.Printer, c *client.PersonCase) {
	cli.Row(w, cmp.Or(c.Name, c.Warrants[0].Document.Number, c.PersonId))
	for _, task := range c.Tasks {
		if task.Urgent {
			w.Rowf("URGENT: %s", w.Advice(task.Text))
		} else {
			w.Rowf("TO DO: %s", w.Advice(task.Text))
		}
	}
	for _, warrant := range c.Warrants {
		writeWarrant(w, warrant)
	}
	for _, stop := range c.Stops {
		writeCaseStop(w, stop)
	}
	if len(c.Stops) == 0 {
		w.Rowf("No stop is known.")
	}
	for _, x := range c.Clearances {
		w.Rowf("Cleared on %s at %s, until %s: another person's document gives no lead (record %s)",
			cli.FormatDate(x.At), cli.Dash(strings.TrimSpace(x.Partner+" "+x.Post)), cli.FormatDate(x.Until), x.Id)
	}
	if c.More {
		w.Rowf("Older stops are left out.")
	}
	if c.Partial {
		w.Rowf("This machine knows only a part of the case: ask the centre.")
	}
}

func writeWarrant(w *cli.Printer, warrant client.CaseWarrant) {
	state := w.Word(warrant.Action)
	if warrant.Ended != "" {
		state = w.Text("ended: %s", w.Word(cmp.Or(string(warrant.EndKind), warrant.Ended)))
	}
	w.Rowf("Alert %s: %s, %s (%s)", cli.Dash(warrant.CaseReference), cli.Dash(warrant.Owner), state, warrant.EntryId)
}

func writeCaseStop(w *cli.Printer, stop client.CaseStop) {
	place := w.DescribeStopPlace(client.Stop{Partner: stop.Country, Post: stop.Post, Ticket: stop.Ticket})
	w.Rowf("%s, %s: %s (record %s)", cli.FormatTime(stop.Since), place, w.Advice(stop.Title), stop.Id)
	writeDetail := func(text string) {
		if text != "" {
			cli.Row(w, "    "+text)
		}
	}
	if stop.Outcome == client.StopOutcomeHandedOver && !stop.HandedOverAt.IsZero() {
		writeDetail(w.Text("Handed over by %s. Vigie does not know what has become of him since.", cli.FormatTime(stop.HandedOverAt)))
	}
	for _, warning := range stop.Warnings {
		writeDetail(w.Advice(warning.Text))
	}
	writeDetail(stop.Note)
	if stop.HeldTwice {
		writeDetail(w.Text("Another traveller is held as this person."))
	}
	if stop.CallsOwner {
		writeDetail(w.Text("The post waits for the owner's word."))
	}
	writeDetail(w.DescribeInFavour(stop.InFavour))
	if len(stop.Grounds) > 0 {
		grounds := watchlist.Map(stop.Grounds, func(g client.Ground) string { return w.Word(g) })
		writeDetail(w.Text("Decided by: %s", strings.Join(grounds, ", ")))
	}
	if stop.Verdict == client.VerdictConfirmed && stop.Action != "" {
		writeDetail(w.Text("The alert then asked for: %s", w.Word(stop.Action)))
	}
	if shown := describeShown(stop.Shown); shown != "" {
		writeDetail(w.Text("Identity shown: %s", shown))
	} else if stop.ShownUnreachable {
		writeDetail(w.Text("The machine that has the identity shown does not answer."))
	}
}

func describeShown(shown client.ShownIdentity) string {
	parts := slices.Concat(shown.Names, []string{shown.Birth, shown.Nationality})
	for _, d := range shown.Documents {
		parts = append(parts, strings.TrimSpace(d.Issuer+" "+d.Number))
	}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), ", ")
}
