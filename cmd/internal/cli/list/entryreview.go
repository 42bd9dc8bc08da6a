package list

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/watchlist"
)

// dueEntry is an entry that waits for its owner's decision.
type dueEntry struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	// Why is "arrest", "review", "end" or "expired", and At the date of that.
	Why string    `json:"why"`
	At  time.Time `json:"at"`
}

func (e dueEntry) explain(l cli.Language) string {
	switch e.Why {
	case "arrest":
		return l.Text("arrested on %s", cli.FormatDate(e.At))
	case "expired":
		return l.Text("RAN OUT on %s, and nobody has decided", cli.FormatDate(e.At))
	case "review":
		return l.Text("review due on %s", cli.FormatDate(e.At))
	}
	return l.Text("ends on %s", cli.FormatDate(e.At))
}

func entryReviewCmd(env *cli.Env) *cobra.Command {
	days := 0
	cmd := &cobra.Command{
		Use: "review", Short: "Review the entries that are due, and keep or end each of them", Args: cli.NoArgs,
		Long: `Shows each entry whose person was arrested, that ends soon or has run out, or whose review
is due. To keep an entry, give an assessment of that person. The command then sets the next
review, and extends the end date if it comes too soon. Without a terminal, or with --json,
the command only lists the entries.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if days < 1 || days > 3660 {
				return cli.Usagef("--within: give 1 to 3660 days")
			}
			due, err := listDue(cmd.Context(), env, days)
			if err != nil {
				return err
			}
			if d := newDialogue(env); d.isAttended && len(due) > 0 {
				r := &review{dialogue: d, assessments: map[string]bool{}}
				return r.run(cmd, due)
			}
			return env.Print(map[string]any{"items": due}, func(w *cli.Printer) {
				for _, e := range due {
					cli.Row(w, e.ID, e.Name, e.explain(w.Language))
				}
				if len(due) == 0 {
					w.Rowf("No entry is due.")
				}
			})
		},
	}
	cmd.Flags().IntVar(&days, "within", watchlist.HorizonDays, "how many days ahead to look for reviews and ends")
	return cmd
}

// listDue lists each due entry once: arrests, then ends, those that have run out, and reviews, each by date.
func listDue(ctx context.Context, env *cli.Env, days int) ([]dueEntry, error) {
	due := []dueEntry{}
	stops := lookForStops(ctx, env, "")
	for _, s := range stops {
		if s.Task {
			due = append(due, dueEntry{s.EntryId, s.EntryName, "arrest", s.At})
		}
	}
	for _, params := range []*client.ListEntriesParams{{EndingWithin: days, Limit: 500}, {ReviewWithin: days, Limit: 500}} {
		for more := true; more; more = params.Cursor != "" {
			page, err := cli.Answer[client.EntryList](env.Client().ListEntries(ctx, params))
			if err != nil {
				return nil, err
			}
			for _, e := range page.Items {
				name := ""
				if len(e.Names) > 0 {
					name = e.Names[0].Full
				}
				if params.EndingWithin > 0 {
					due = append(due, dueEntry{e.Id, name, "end", e.ExpiresAt})
				} else if e.Status == client.EntryStatusExpired {
					due = append(due, dueEntry{e.Id, name, "expired", e.ExpiresAt})
				} else {
					due = append(due, dueEntry{e.Id, name, "review", e.ReviewBy})
				}
			}
			params.Cursor = page.Next
		}
	}
	slices.SortStableFunc(due, func(a, b dueEntry) int { return cmp.Or(cmp.Compare(a.Why, b.Why), a.At.Compare(b.At)) })
	seen := map[string]bool{}
	return slices.DeleteFunc(due, func(e dueEntry) bool {
		isRepeat := seen[e.ID]
		seen[e.ID] = true
		return isRepeat
	}), nil
}

// review is one pass through the due entries on a terminal.
type review struct {
	*dialogue
	// assessments has those that were given so far, because each must be about one person.
	assessments map[string]bool
}

func (r *review) run(cmd *cobra.Command, due []dueEntry) error {
	ctx, env, l := cmd.Context(), r.env, r.env.Language()
	for i := 0; i < len(due); {
		e, err := cli.Answer[client.Entry](env.Client().GetEntry(ctx, due[i].ID, &client.GetEntryParams{}))
		if err != nil {
			return err
		}
		env.Note("\n%d/%d  %s", i+1, len(due), due[i].explain(l))
		if err := env.Print(e, func(w *cli.Printer) { writeEntry(w, e) }); err != nil {
			return err
		}
		next, end := proposeDates(e, time.Now())
		keep := l.Text("keep: review by %s, end on %s", cli.FormatDate(next), cli.FormatDate(end))
		switch r.choose(keep, l.Text("end the alert"), l.Text("next entry"), l.Text("quit")) {
		case 0:
			err = r.keepEntry(ctx, e, next, end)
		case 1:
			env.Tell("Reason for the withdrawal:")
			reason, _ := r.readLine()
			err = withdrawEntry(ctx, r.dialogue, e.Id, client.ReasonInput{Reason: reason}, false)
		case 2:
		default:
			return nil
		}
		if err != nil {
			env.Exit(cmd, err) // This only prints the error. The same entry comes again.
			continue
		}
		i++
	}
	return nil
}

// proposeDates returns the review and end date of an entry that is kept. The review always moves, since that records the assessment.
func proposeDates(e *client.Entry, now time.Time) (next, end time.Time) {
	inOneYear := now.UTC().Truncate(24*time.Hour).AddDate(1, 0, 0)
	next = slices.MaxFunc([]time.Time{inOneYear, e.ReviewBy.AddDate(0, 0, 1)}, time.Time.Compare)
	return next, slices.MaxFunc([]time.Time{next, e.ExpiresAt}, time.Time.Compare)
}

func (r *review) keepEntry(ctx context.Context, e *client.Entry, next, end time.Time) error {
	r.env.Tell("Why is this person still wanted? (20 characters at least)")
	assessment, _ := r.readLine()
	if r.assessments[assessment] {
		return errors.New(r.env.Language().Text("this assessment was given for another person: write one for this case"))
	}
	patch := map[string]any{"extension_assessment": assessment, "review_by": next, "expires_at": end}
	err := patchEntry(ctx, r.env, r.env.Client(), e, patch)
	r.assessments[assessment] = err == nil
	return err
}
