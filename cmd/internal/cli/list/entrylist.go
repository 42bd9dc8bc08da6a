package list

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
)

// listFlags holds the flags of "entry list".
type listFlags struct {
	selection
	name, text, purpose, reason, cursor string
	words, sort, since, origin          string
	limit, offset                       int
	perPerson                           bool
}

func entryListCmd(env *cli.Env) *cobra.Command {
	f := &listFlags{}
	cmd := &cobra.Command{
		Use: "list", Short: "List entries, or search them by name or by text", Args: cli.NoArgs,
		Long: `With --name, the most similar names come first. With --text, the command finds entries of
any status that contain the words. --search does both, as the console does. These are searches
for a person, so they need --purpose and --reason, which are audited.

In --text, all words must be found, in any field, without regard to case, accents
and punctuation, and with a wrong letter or two unless they have digits:
  faux passeport gao      all three words
  "faux passeport"        these words in this order
  pass*                   words that start with these letters (three or more)
  case:DKR-2026-0012      in one field: name, case, offence, basis, facts, assessment,
                          document, nationality, birth, category, authority, caveat,
                          parent, marks, warning, contact, withdrawn, id, action, status
  faux -status:withdrawn  a minus sign excludes entries`,
		Example: `  vigie entry list --status active --limit 500
  vigie entry list --ending-within 122
  vigie entry list --name 'djallo' --purpose investigation --reason 'review of case 12'
  vigie entry list --text 'faux passeport gao' --purpose investigation --reason 'review of case 12'`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if cmd.Flags().Changed("review-within") && f.ReviewWithin == 0 {
				env.Note("--review-within 0 filters nothing: use 1 for the reviews that are overdue or due by tomorrow.")
			}
			if err := f.check(); err != nil {
				return err
			}
			list, err := f.fetch(cmd.Context(), env.Client())
			if err != nil {
				return err
			}
			if list.Changes != nil {
				return env.Print(list.Changes, func(w *cli.Printer) { writeListChanges(w, list.Changes) })
			}
			return env.Print(list, func(w *cli.Printer) { writeEntries(w, list, cmd, f.isSearch()) })
		},
	}
	fl := cmd.Flags()
	fl.StringVar(&f.name, "name", "", "names like this one, in any spelling")
	fl.StringVar(&f.text, "text", "", "words that are written in the entry")
	fl.StringVar(&f.words, "search", "", "a name, a number or other words")
	cli.AddSortFlags(cmd, &f.sort, &f.offset, "name, case_reference, review_by, expires_at or updated_at")
	fl.StringVar(&f.since, "since", "", "list the changes of your own entries, and the hits on them, since this cursor or 'start'")
	fl.StringVar(&f.purpose, "purpose", "", "border_check, second_line_check, investigation or test (required with --name and --text)")
	fl.StringVar(&f.reason, "reason", "", "why this person is searched now (required with --name and --text)")
	f.addFilters(cmd)
	cli.AddPageFlags(cmd, &f.limit, &f.cursor, "maximum number of entries")
	fl.StringVar(&f.origin, "origin", "", "only the entries of this country, such as MLI")
	fl.BoolVar(&f.perPerson, "per-person", false, "keep each person's warrants together; --limit and --offset count persons")
	cli.ChoiceFlag(cmd, "purpose", cli.Purposes)
	return cmd
}

// check refuses flags that don't go together.
func (f *listFlags) check() error {
	const farthest = 3660 // the API contract's limit
	switch {
	case f.EndingWithin < 0 || f.EndingWithin > farthest || f.ReviewWithin < 0 || f.ReviewWithin > farthest:
		return cli.Usagef("--ending-within and --review-within: use 1 to %d days", farthest)
	case f.isSearch() && f.since != "":
		return cli.Usagef("--since doesn't go with a search")
	case f.name != "" && f.text != "":
		return cli.Usagef("--name and --text don't go together")
	case !f.isSearch() && (f.purpose != "" || f.reason != ""):
		return cli.Usagef("--purpose and --reason go with --name or --text")
	case !f.isSearch():
		return nil
	case f.purpose == "" || f.reason == "":
		return cli.Usagef("every search needs --purpose and --reason; both are audited")
	case f.cursor != "":
		return cli.Usagef("--cursor doesn't go with --name or --text: go on with --offset")
	}
	return nil
}

// isSearch reports whether the flags search for a person rather than list entries.
func (f *listFlags) isSearch() bool { return f.name != "" || f.text != "" || f.words != "" }

// fetch sends the search or the listing.
func (f *listFlags) fetch(ctx context.Context, c *client.Client) (*client.EntryList, error) {
	if !f.isSearch() {
		return cli.Answer[client.EntryList](c.ListEntries(ctx, &client.ListEntriesParams{
			Status: f.Status, Category: f.Category, Limit: f.limit, Cursor: f.cursor, Sort: f.sort, Offset: f.offset, Since: f.since,
			EndingWithin: f.EndingWithin, ReviewWithin: f.ReviewWithin, Indistinct: f.Indistinct, Displaced: f.Displaced,
			Origin: strings.ToUpper(f.origin), PerPerson: f.perPerson,
			Case: f.Case, Batch: f.Batch, Source: client.ListEntriesParamsSource(f.Source),
		}))
	}
	return cli.Answer[client.EntryList](c.SearchEntries(ctx, &client.SearchEntriesParams{}, client.EntrySearch{
		Q: f.name, Text: f.text, Purpose: client.Purpose(f.purpose), Reason: f.reason, Limit: f.limit,
		Words: f.words, Sort: f.sort, Offset: f.offset, Origin: strings.ToUpper(f.origin), PerPerson: f.perPerson,
		EndingWithin: f.EndingWithin, ReviewWithin: f.ReviewWithin, Indistinct: f.Indistinct, Displaced: f.Displaced,
		Status: f.Status, Category: f.Category, Case: f.Case, Batch: f.Batch, Source: f.Source,
	}))
}

// formatEnd says when an entry ends, and how often it was extended.
func formatEnd(l cli.Language, e *client.EntrySummary) string {
	if e.Extensions == 0 {
		return cli.FormatDate(e.ExpiresAt)
	}
	return l.Text("%s (extended %d×)", cli.FormatDate(e.ExpiresAt), e.Extensions)
}

// formatAlerts says in a few words when an entry alerts.
func formatAlerts(l cli.Language, e *client.EntrySummary) string {
	if awaitsActivation(e.Status) {
		return l.Text("none (not active)")
	}
	text := cli.Dash(l.Word(e.Alerts))
	if e.AsNamesake {
		text += l.Text(" (only as a namesake)")
	}
	if e.ReliesOnWord {
		text += l.Text(" (a liar passes)")
	}
	switch {
	case e.Displaced:
		text += l.Text(" (displaced)")
	case e.Indistinct && e.Alerts == client.AlertConditionAlways:
		text += l.Text(" (leads on name alone)")
	}
	return text
}

func writeEntries(w *cli.Printer, list *client.EntryList, cmd *cobra.Command, isSearch bool) {
	leads := cli.ChooseLabel(w, "LEADS", "ALERTS")
	head := []string{"ENTRY", "NAME", "BORN", "CATEGORY", "ACTION", "STATUS", "FACES", "REVIEW", "ENDS", leads}
	byText := list.TextIndex > 0
	if byText {
		head = append(head, "FOUND IN")
	}
	w.Head(head...)
	for _, e := range list.Items {
		// A person who has come back has one row. A search that finds only his earlier entry still shows that.
		isLater := func(other client.EntrySummary) bool { return other.PersonId == e.PersonId && !other.ListedAgain }
		if e.ListedAgain && (!isSearch || slices.ContainsFunc(list.Items, isLater)) {
			continue
		}
		name, born := "-", "-"
		if len(e.Names) > 0 {
			name = e.Names[0].Full
		} else if len(e.Objects) > 0 {
			name = e.Objects[0].Value
		}
		if len(e.Births) > 0 {
			born = e.Births[0].Date
		}
		cells := []any{
			e.Id, name, born, w.Word(e.Category), w.Word(e.Action), w.Word(e.Status), e.Faces,
			cli.FormatDate(e.ReviewBy), formatEnd(w.Language, &e), formatAlerts(w.Language, &e),
		}
		if byText {
			cells = append(cells, cli.Words(w.Language, e.Matched))
		}
		cli.Row(w, cells...)
	}
	cli.TotalRow(w, countShown(list, cmd), list.Total)
	if list.Truncated || list.Incomplete {
		w.Rowf("More entries were found: add a word, or raise --limit.")
	}
	cli.MoreRow(w, cmd, "cursor", list.Next)
}

// countShown counts a page as its total does: in entries or, with --per-person, in persons.
func countShown(list *client.EntryList, cmd *cobra.Command) int {
	if perPerson, _ := cmd.Flags().GetBool("per-person"); !perPerson {
		return len(list.Items)
	}
	persons := map[string]bool{}
	for i := range list.Items {
		persons[cmp.Or(list.Items[i].PersonId, list.Items[i].Id)] = true
	}
	return len(persons)
}

func writeListChanges(w *cli.Printer, changes *client.ListChanges) {
	for _, e := range changes.Entries {
		cli.Row(w, e.Id, cli.Dash(strings.Join(e.References, ", ")), w.Word(e.Status), cli.FormatTime(e.UpdatedAt))
	}
	for _, id := range changes.Erased {
		cli.Row(w, id, "-", w.Text("erased for good"), "-")
	}
	for _, h := range changes.Hits {
		cli.Row(w, h.EntryId, cli.Dash(strings.Join(h.References, ", ")), w.Word(h.Verdict), cli.FormatTime(h.At), h.Country, h.Post)
	}
	if changes.More {
		w.Rowf("There are more changes.")
	}
	cli.Row(w, "--since "+changes.Cursor)
}
