package list

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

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
	// Unfinished tells that this import, or an earlier one of its list, has left something to decide.
	Unfinished bool `json:"unfinished,omitempty"`

	// sources are the names of the lists that have editions.
	sources []string
	list    *listfile.List
	// heldRows names the rows of each of Holds.
	heldRows []string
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
	// Action, End and Dangers are what the entry has once the row is written. Dangers are its warnings and caveats.
	Action  watchlist.Action `json:"action,omitempty"`
	End     string           `json:"end,omitempty"`
	Dangers []string         `json:"dangers,omitempty"`
}

// codeListed is the node's refusal of a line that differs from an entry that the file may not update.
const codeListed = "already_listed"

func isHeld(p listfile.Problem) bool {
	return p.Code == listfile.CodeHeld || p.Code == codeListed || p.Code == listfile.CodeRowsDiffer
}

// fill makes the steps from the list and from what the node has said of its lines. Unless all are wanted, it leaves out those that
// need no second look.
func (p *plan) fill(list *listfile.List, results map[int]client.ImportResult, wantsAll bool) {
	p.list, p.Counts, p.Steps = list, map[listfile.Outcome]int{}, []planStep{}
	for _, s := range list.Plan {
		r := results[s.Line]
		step := planStep{
			Line: listfile.RowOf(s.Line), Sheet: s.Sheet, Outcome: s.Outcome, Entry: string(s.Person.ID), Cells: s.Cells, Changes: r.Changes,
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
		case r.Outcome != "" || s.IsUnchanged:
			step.Outcome = listfile.Unchanged
		}
		step.IsOtherPerson = len(r.Errors) > 0 && r.Errors[0].Code == listfile.CodeOtherPerson
		p.Counts[step.Outcome]++
		if !wantsAll && step.Outcome != listfile.Update && step.Outcome != listfile.Held && !step.IsOtherPerson {
			continue
		}
		step.Person = describePerson(s.Person)
		if stored := r.Person; stored != nil && (step.IsOtherPerson || !statesIdentity(s.Person, stored)) {
			step.Person = describeStored(stored)
		}
		step.Dangers = listDangers(s.Person.Warnings, s.Person.Caveats)
		if i := r.Instruction; i != nil {
			step.Action, step.End = watchlist.Action(i.Action), i.ExpiresAt.UTC().Format(time.DateOnly)
			step.Dangers = listDangers(i.Warnings, i.Caveats)
		} else if step.Outcome == listfile.Add || s.IsUnchanged {
			step.Action, step.End = s.Person.Action, time.UnixMilli(s.Person.ExpiresAt).UTC().Format(time.DateOnly)
		}
		p.Steps = append(p.Steps, step)
	}
	for _, hold := range list.Holds {
		shown := *hold
		shown.Lines = nil
		for _, line := range hold.Lines {
			shown.Lines = append(shown.Lines, listfile.RowOf(line))
		}
		p.Holds, p.heldRows = append(p.Holds, shown), append(p.heldRows, p.nameRows(hold.Lines))
	}
}

func listDangers[W ~string](warnings []W, caveats []string) (dangers []string) {
	return append(watchlist.Map(warnings, func(warning W) string { return spellOut(string(warning)) }), caveats...)
}

// spellOut returns a code, or the JSON pointer of a field, as words.
func spellOut(code string) string {
	return strings.Join(strings.FieldsFunc(code, func(r rune) bool { return r == '/' || r == '_' || unicode.IsDigit(r) }), " ")
}

// maxShownLines is how many lines of a question are printed.
const maxShownLines = 12

// nameRows returns the rows of the first lines, each with its person's name.
func (p *plan) nameRows(lines []int) string {
	var rows []string
	for _, line := range lines[:min(len(lines), maxShownLines)] {
		rows = append(rows, strings.TrimSuffix(fmt.Sprintf("%d (%s)", listfile.RowOf(line), p.list.NameLine(line)), " ()"))
	}
	if more := len(lines) - maxShownLines; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(rows, ", "), more)
	}
	return strings.Join(rows, ", ")
}

// describeFinding says a problem or a warning with the names of its persons and of its field.
func (im *importRun) describeFinding(p listfile.Problem) string {
	p.Detail = listfile.EntryIDPattern.ReplaceAllStringFunc(p.Detail, func(id string) string {
		if name := im.names[id]; name != "" {
			return strconv.Quote(name)
		}
		return id
	})
	if im.list == nil {
		return p.Error()
	}
	if rest, isRefusal := strings.CutPrefix(p.Detail, "refused by the node: "+p.Code); isRefusal {
		p.Detail = cmp.Or(strings.TrimSpace(rest), "refused by the node: "+spellOut(p.Code))
	}
	if strings.HasPrefix(p.Field, "/") {
		p.Field = spellOut(p.Field)
	}
	return strings.TrimPrefix(im.list.NameLine(p.Line)+", "+im.list.Locate([]listfile.Problem{p})[0].Error(), ", ")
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

// writeSteps prints a table of the persons, and one of the changes.
func (p *plan) writeSteps(w io.Writer) {
	var changes [][]any
	for i, s := range p.Steps {
		if i == 0 {
			cli.Row(w)
			cli.Head(w, "RESULT", "ROW", "NAME", "ACTION", "DANGERS", "UNTIL", "DETAILS")
		}
		outcome := strings.ToUpper(spellOut(string(s.Outcome)))
		if s.Outcome == listfile.Held {
			outcome = cli.ChooseLabel(w, "PENDING", outcome) // The plan says HELD of travellers.
		}
		name, details, _ := strings.Cut(s.Person, ", ")
		if cells := slices.DeleteFunc(slices.Clone(s.Cells), func(text string) bool { return text == "" }); len(cells) > 0 {
			details += "\nfrom " + strings.Join(cells, " | ")
		}
		if s.IsOtherPerson {
			details += "\nthe code is that of " + s.Person + ", but the row is about somebody else"
		}
		row := strings.TrimSpace(fmt.Sprint(s.Sheet, " ", s.Line))
		cli.Row(w, outcome, row, cli.Dash(name), cli.Dash(spellOut(string(s.Action))), cli.Dash(strings.Join(s.Dangers, "\n")),
			cli.Dash(s.End), strings.TrimSpace(details))
		for _, c := range s.Changes {
			before, after := formatCell(cli.English, c.Field, c.Before), formatCell(cli.English, c.Field, c.After)
			changes = append(changes, []any{row, name, spellOut(c.Field), cli.Dash(before), cli.Dash(after)})
		}
	}
	for i, change := range changes {
		if i == 0 {
			cli.Row(w)
			cli.Head(w, "ROW", "NAME", "FIELD", "BEFORE", "AFTER")
		}
		cli.Row(w, change...)
	}
	if len(p.Steps) > 0 {
		cli.Row(w)
	}
}

// writeGone prints those who have left the list, each with what an ending would do.
func (p *plan) writeGone(w io.Writer) {
	for _, g := range p.Gone {
		cli.Rowf(w, "%-9s %s (%s)", "GONE", strings.TrimSpace(cmp.Or(g.Name, g.Source.Id)+" "+g.Birth), g.explain())
		if len(g.Lines) > 0 {
			cli.Rowf(w, "%9s see line %s", "", p.nameRows(g.Lines))
		}
		if g.isSure() {
			cli.Rowf(w, "%9s %s", "", describeEnding(cli.English, g.Kind))
		}
		if !g.Withdrawn && !g.Stated {
			cli.Rowf(w, "%9s to end this one alone: vigie entry withdraw %s --reason …", "", g.EntryId)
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

// writeSummary prints the counts, and names the flags that answer what is open.
func (p *plan) writeSummary(w io.Writer, problems []listfile.Problem) {
	n := p.Counts
	pending := cli.ChooseLabel(w, "pending", "held")
	cli.Rowf(w, "Plan: %d added, %d updated, %d unchanged, %d %s, %d rejected, %d left out, %d gone from the list.", n[listfile.Add],
		n[listfile.Update], n[listfile.Unchanged], n[listfile.Held], pending, n[listfile.Rejected], n[listfile.LeftOut], len(p.Gone))
	if unsure := len(p.Gone) - p.Withdrawal.Count; unsure > 0 {
		cli.Rowf(w, "Of those who seem gone, %d are in doubt and stay listed.", unsure)
	}
	for i, h := range p.Holds {
		lines := p.heldRows[i]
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
		cli.Rowf(w, "  If it is somebody else, answer with --wanted %s, or --not-wanted %[1]s to leave the row out.", h.OtherID)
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
		flags := "--withdraw-gone"
		if p.Withdrawal.NeedsConfirmation {
			cli.Rowf(w, "WARNING: %d of the list's %d persons are gone: check that the file is whole, or add --partial.", count, size)
			flags += " --confirm-gone " + strconv.Itoa(count)
		}
		cli.Rowf(w, "Those who are gone are still listed. To withdraw them, import the file with %s.", flags)
	}
}
