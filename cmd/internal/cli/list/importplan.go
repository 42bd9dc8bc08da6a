package list

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
)

// exitHeld is the exit status of an import in which nothing is wrong, but rows wait for an answer.
const exitHeld = 3

// plan is the part of an import's report that says what becomes of each person.
type plan struct {
	Counts     map[listfile.Outcome]int `json:"counts"`
	Steps      []planStep               `json:"steps"`
	Holds      []listfile.Hold          `json:"holds,omitempty"`
	Gone       []goneEntry              `json:"gone,omitempty"`
	Withdrawal client.WithdrawalPlan    `json:"withdrawal,omitzero"`
	// Unconfirmed tells that nothing is written, because the withdrawal lacks its confirmation.
	Unconfirmed bool `json:"unconfirmed,omitempty"`

	// sources are the names of the lists that have editions, and hasSource tells that the file belongs to a list.
	sources   []string
	hasSource bool
}

type planStep struct {
	Line    int                  `json:"line"`
	Sheet   string               `json:"sheet,omitempty"`
	Outcome listfile.Outcome     `json:"outcome"`
	Entry   string               `json:"entry,omitempty"`
	Person  string               `json:"person"`
	Cells   []string             `json:"cells,omitempty"`
	Changes []client.FieldChange `json:"changes,omitempty"`
	// IsOtherPerson tells that the row has the code of Person, and is about somebody else.
	IsOtherPerson bool `json:"other_person,omitempty"`
	// Action and End are what a new entry gets.
	Action watchlist.Action `json:"action,omitempty"`
	End    string           `json:"end,omitempty"`
}

// codeListed is the node's refusal of a line that differs from an entry that the file may not update.
const codeListed = "already_listed"

func isHeld(p listfile.Problem) bool {
	return p.Code == listfile.CodeHeld || p.Code == codeListed || p.Code == listfile.CodeRowsDiffer
}

// fill makes the steps from the list and from what the node has said of its lines.
func (p *plan) fill(list *listfile.List, results map[int]client.ImportResult) {
	p.Counts, p.Steps = map[listfile.Outcome]int{}, make([]planStep, 0, len(list.Plan))
	for _, s := range list.Plan {
		r := results[s.Line]
		step := planStep{
			Line: listfile.RowOf(s.Line), Sheet: s.Sheet, Outcome: s.Outcome, Entry: string(s.Person.ID), Person: describePerson(s.Person),
			Cells: s.Cells, Changes: r.Changes,
		}
		switch {
		case len(r.Errors) > 0 && r.Errors[0].Code == codeListed,
			slices.ContainsFunc(r.Warnings, func(w client.Warning) bool { return w.Code == listfile.CodeRowsDiffer }):
			step.Outcome = listfile.Held
		case r.Outcome == "rejected":
			step.Outcome = listfile.Rejected
		case r.Outcome == "created":
			step.Outcome = listfile.Add
		case len(r.Changes) > 0:
			step.Outcome = listfile.Update
		case r.Outcome != "":
			step.Outcome = listfile.Unchanged
		}
		step.IsOtherPerson = len(r.Errors) > 0 && r.Errors[0].Code == listfile.CodeOtherPerson
		if stored := r.Person; stored != nil && (step.IsOtherPerson || !statesIdentity(s.Person, stored)) {
			step.Person = describeStored(stored)
		}
		if step.Outcome == listfile.Add {
			step.Action, step.End = s.Person.Action, time.UnixMilli(s.Person.ExpiresAt).UTC().Format(time.DateOnly)
		}
		p.Steps = append(p.Steps, step)
		p.Counts[step.Outcome]++
	}
	for _, hold := range list.Holds {
		shown := *hold
		shown.Lines = nil
		for _, line := range hold.Lines {
			shown.Lines = append(shown.Lines, listfile.RowOf(line))
		}
		p.Holds = append(p.Holds, shown)
	}
}

// statesIdentity reports whether a row has the stored name and birth.
func statesIdentity(row *watchlist.Entry, stored *client.NamedPerson) bool {
	id := listfile.IdentityOf(row)
	return id.Name == stored.Name && id.Birth == stored.Birth
}

// describeStored is describePerson for the entry of a row's code.
func describeStored(p *client.NamedPerson) string {
	parts := []string{p.Name, "born " + p.Birth, "case " + p.CaseReference}
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" || strings.HasSuffix(part, " ") }), ", ")
}

// describePerson says on one line who an entry's person is.
func describePerson(e *watchlist.Entry) string {
	var parts []string
	add := func(label, value string) {
		if value != "" {
			parts = append(parts, strings.TrimSpace(label+" "+value))
		}
	}
	for i, n := range e.Names {
		add([]string{"", "alias"}[min(i, 1)], cmp.Or(n.Full, n.Given+" "+n.Surname))
	}
	for _, b := range e.Births {
		add("born", strings.TrimSuffix(b.From.String()+" to "+b.To.String(), " to ")+strings.TrimSuffix(" in "+b.Place, " in "))
	}
	add("", string(e.Sex))
	add("", cli.Join(e.Nationalities))
	add("father", e.Parents.Father)
	add("mother", e.Parents.Mother)
	for _, d := range e.Documents {
		add(d.Type, d.Number)
	}
	for _, o := range e.Objects {
		add(string(o.Kind), o.Value)
	}
	return strings.Join(parts, ", ")
}

// writeSteps prints the persons. A real run leaves out those that need no second look.
func (p *plan) writeSteps(w io.Writer, isDryRun bool) {
	for _, s := range p.Steps {
		if !isDryRun && s.Outcome != listfile.Update && s.Outcome != listfile.Held && !s.IsOtherPerson {
			continue
		}
		outcome := strings.ToUpper(strings.ReplaceAll(string(s.Outcome), "_", " "))
		if s.Outcome == listfile.Held {
			outcome = cli.ChooseLabel(w, "PENDING", outcome) // The plan says HELD of travellers.
		}
		cli.Rowf(w, "%-9s %s: %s", outcome, strings.TrimSpace(fmt.Sprint(s.Sheet, " row ", s.Line)), s.Person)
		if cells := slices.DeleteFunc(slices.Clone(s.Cells), func(text string) bool { return text == "" }); len(cells) > 0 {
			cli.Rowf(w, "%9s from %s", "", strings.Join(cells, " | "))
		}
		if s.IsOtherPerson {
			cli.Rowf(w, "%9s the code is that of %s, but the row is about somebody else", "", s.Person)
		}
		if s.End != "" {
			cli.Rowf(w, "%9s %s, until %s", "", s.Action, s.End)
		}
		for _, c := range s.Changes {
			before, after := formatCell(cli.English, c.Field, c.Before), formatCell(cli.English, c.Field, c.After)
			cli.Rowf(w, "%9s %s: %s -> %s", "", c.Field, cli.Dash(before), cli.Dash(after))
		}
	}
	for _, g := range p.Gone {
		cli.Rowf(w, "%-9s %s: %s (%s)", "GONE", g.EntryId, strings.TrimSpace(cmp.Or(g.Name, g.Source.Id)+" "+g.Birth), g.explain())
		if g.isSure() {
			cli.Rowf(w, "%9s %s", "", describeEnding(cli.English, g.Kind))
		}
		if g.OtherWarrants != nil {
			for _, other := range *g.OtherWarrants {
				cli.Rowf(w, "%9s other warrant %s", "", describeWarrant(other))
			}
		}
		for _, stop := range g.Stops {
			cli.Rowf(w, "%9s %s", "", cli.English.DescribeStop(stop))
		}
	}
}

// maxShownLines is how many lines of a question are printed.
const maxShownLines = 12

// writeSummary prints the counts, and names the flags that answer what is open.
func (p *plan) writeSummary(w io.Writer, problems []listfile.Problem) {
	n := p.Counts
	pending := cli.ChooseLabel(w, "pending", "held")
	cli.Rowf(w, "Plan: %d added, %d updated, %d unchanged, %d %s, %d rejected, %d left out, %d gone from the list.", n[listfile.Add],
		n[listfile.Update], n[listfile.Unchanged], n[listfile.Held], pending, n[listfile.Rejected], n[listfile.LeftOut], len(p.Gone))
	if unsure := len(p.Gone) - p.Withdrawal.Count; unsure > 0 {
		cli.Rowf(w, "Of those who seem gone, %d are in doubt and stay listed.", unsure)
	}
	for _, h := range p.Holds {
		lines := strings.ReplaceAll(strings.Trim(fmt.Sprint(h.Lines[:min(len(h.Lines), maxShownLines)]), "[]"), " ", ", ")
		if more := len(h.Lines) - maxShownLines; more > 0 {
			lines += " and " + strconv.Itoa(more) + " more"
		}
		if h.Text != "" {
			lines += ": " + strconv.Quote(h.Text)
		}
		cli.Rowf(w, "QUESTION: line %s: %s.", lines, h.Detail)
		if h.OtherID == "" {
			cli.Rowf(w, "  Not written. Answer with --wanted %s or --not-wanted %[1]s", h.ID)
			continue
		}
		cli.Rowf(w, "  Not written, and the entry of %s stays.", cmp.Or(h.EntryName, h.Entry))
		cli.Rowf(w, "  If it is that person, answer with --wanted %s: the entry is updated, and keeps what was added to it.", h.ID)
		cli.Rowf(w, "  If it is somebody else, answer with --wanted %s, or --not-wanted %[1]s: that entry is then gone.", h.OtherID)
	}
	if slices.ContainsFunc(problems, func(p listfile.Problem) bool { return p.Code == codeListed }) {
		cli.Rowf(w, "To update the persons who are listed with other details, add --source NAME. Lists so far: %s.",
			cmp.Or(strings.Join(p.sources, ", "), "none, so choose a name"))
	}
	if slices.ContainsFunc(p.Gone, func(g goneEntry) bool { return g.Stated && !g.Withdrawn }) {
		cli.Rowf(w, "Those who are no longer wanted by their rows are still listed. Carrying out the import withdraws them.")
	}
	count, size := p.Withdrawal.Count, p.Withdrawal.ListSize
	if p.Unconfirmed {
		cli.Rowf(w, "QUESTION: %d of the list's %d persons are gone. Is the file whole, and the right one?", count, size)
		cli.Rowf(w, "  Nothing is written. Answer with --confirm-gone %d, or leave out --withdraw-gone.", count)
	} else if p.hasUnstated() {
		flags := "--source NAME --withdraw-gone"
		if p.hasSource {
			flags = "--withdraw-gone"
		}
		if p.Withdrawal.NeedsConfirmation {
			cli.Rowf(w, "WARNING: %d of the list's %d persons are gone: check that the file is whole.", count, size)
			flags += " --confirm-gone " + strconv.Itoa(count)
		}
		cli.Rowf(w, "Those who are gone are still listed. To withdraw them, import the file with %s.", flags)
	}
}
