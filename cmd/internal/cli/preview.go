package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/watchlist"
)

// Preview says what a sweeping change will cost, and asks a person whether to go on. A script is told, and never asked.
type Preview struct {
	DryRun, Yes bool
}

// AddFlags adds --dry-run and --yes, unless the command has its own.
func (p *Preview) AddFlags(cmd *cobra.Command) *cobra.Command {
	if cmd.Flags().Lookup("dry-run") == nil {
		cmd.Flags().BoolVar(&p.DryRun, "dry-run", false, "show what would change, and write nothing")
	}
	if cmd.Flags().Lookup("yes") == nil {
		cmd.Flags().BoolVar(&p.Yes, "yes", false, "ask nothing on a terminal, even if somebody is held")
	}
	return cmd
}

// Confirm reports whether to make a change. After a dry run that is false, without an error.
func (p *Preview) Confirm(ctx context.Context, env *Env, change client.PlannedChange) (bool, error) {
	env.Progress(0, "checking the effects")
	cost, err := Answer[client.Cost](env.Client().PreviewChange(ctx, change))
	env.progress.wipe()()
	switch {
	case err != nil && p.DryRun:
		return false, err
	case p.DryRun:
		return false, env.Print(cost, func(w *Printer) {
			for _, line := range describeCost(env.Language(), cost) {
				Row(w, line)
			}
			w.Rowf("Dry run: nothing was written.")
		})
	case isRefusal(err):
		return true, nil // The change is refused likewise, and says why in its own terms.
	case err != nil:
		cost = &client.Cost{Incomplete: true}
	}
	lines := describeCost(env.Language(), cost)
	for _, line := range lines {
		env.Note("%s", Printable(line))
	}
	isUrgent := change.Stolen != "" && len(cost.Stops)+cost.HiddenStops == 0
	if len(lines) == 0 || p.Yes || isUrgent || !env.IsAttended() {
		return true, nil
	}
	err = env.AskToGoOn()
	return err == nil, err
}

// AskToGoOn asks the person at the terminal, and returns an error unless they agree.
func (e *Env) AskToGoOn() error {
	e.Tell("Type yes to go on:")
	if answer, _ := bufio.NewReader(e.In).ReadString('\n'); !IsYes(answer) {
		return Usagef("nothing was changed: answer yes, or add --yes")
	}
	return nil
}

// isRefusal reports whether a node has refused a request for what it asks. It has not if it is busy or in trouble, or if it is too old
// to know such a preview.
func isRefusal(err error) bool {
	p, isProblem := errors.AsType[*ProblemError](err)
	if !isProblem || slices.ContainsFunc(p.Errors, func(f client.FieldProblem) bool { return f.Code == "unknown_field" }) {
		return false
	}
	return p.Status < http.StatusInternalServerError && p.Status != http.StatusTooManyRequests && p.Status != http.StatusRequestTimeout
}

// IsAttended reports whether a person sits at a terminal, and can be asked.
func (e *Env) IsAttended() bool {
	in, _ := e.In.(io.Writer)
	return IsTerminal(in) && IsTerminal(e.Out) && IsTerminal(e.Err) && !e.JSON
}

// IsYes reports whether an answer agrees, in any of the languages.
func IsYes(answer string) bool {
	return slices.Contains([]string{"yes", "oui", "sim"}, strings.ToLower(strings.TrimSpace(answer)))
}

func describeCost(l Language, cost *client.Cost) (lines []string) {
	lines = watchlist.Map(cost.Effects, func(effect client.CostEffect) string { return describeEffect(l, effect) })
	for _, stop := range cost.Stops {
		lines = append(lines, l.DescribeStop(stop))
	}
	if cost.HiddenStops > 0 {
		lines = append(lines, l.Text("Travellers who wait or are held for other services: %d.", cost.HiddenStops))
	}
	if cost.Incomplete {
		lines = append(lines, l.Text("The node could not count the whole cost. Ask the posts who is held."))
	}
	if cost.Irreversible {
		lines = append(lines, l.Text("This cannot be undone."))
	}
	return lines
}

func describeEffect(l Language, e client.CostEffect) string {
	switch e.Kind {
	case "unlisted":
		return l.Text("Items that will no longer be found: %d.", e.Count)
	case "unshared":
		return l.Text("Items that %s will no longer find: %d.", e.Recipient, e.Count)
	case "narrowed":
		return l.Text("Items of which %s will see less: %d.", e.Recipient, e.Count)
	case "silenced":
		return l.Text("Entries whose name and birth will no longer raise a lead: %d.", e.Count)
	case "faceless":
		return l.Text("Minors who will no longer be found by face: %d.", e.Count)
	case "erased":
		return l.Text("Items that will be erased, with their photos and history: %d.", e.Count)
	case "listed":
		return l.Text("Items that will come into force: %d.", e.Count)
	case "other_action":
		return l.Text("Entries that will ask for another measure: %d.", e.Count)
	case "corrected":
		return l.Text("Entries whose identity will change, which voids confirmations: %d.", e.Count)
	case "alerting":
		return l.Text("Entries whose name and birth will begin to raise a lead: %d.", e.Count)
	case "uncleared":
		return l.Text("Cleared travellers who may be stopped again: %d.", e.Count)
	case "no_bureau":
		return l.Text("Hits will be reported to %s at once, without your bureau.", e.Recipient)
	case "unasked":
		return l.Text("Measures that %s may ask for without your decision from now on: %d.", e.Recipient, e.Count)
	case "no_partner":
		return l.Text("These terms are for %s, which is no partner. Check the code.", e.Recipient)
	case "machine":
		return l.Text("Nobody will be able to work at this machine any more.")
	case "reported":
		return l.Text("Hit reports that will go to %s: %d.", e.Recipient, e.Count)
	case "discarded":
		return l.Text("Messages that will never be sent: %d.", e.Count)
	case "invitations":
		return l.Text("Invitations of posts that will end: %d.", e.Count)
	case "halted":
		return l.Text("%s will get nothing new, not even withdrawals, until the offline key has signed.", e.Recipient)
	case "program":
		return l.Text("The program %s will stop: its API key ends.", e.Recipient)
	case "less_safe":
		return l.Text("The new %s is less safe than the present one.", e.Recipient)
	case "no_passkeys":
		return l.Text("All passkeys will stop working.")
	case "capped":
		return l.Text("The search rules allow less: two administrators must raise them first.")
	case "keys":
		return l.Text("Earlier backups will lack the new keys.")
	}
	return fmt.Sprintf("%s: %d.", e.Kind, e.Count)
}
