package list

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
)

// setReport is what 'vigie entry edit-many' prints.
type setReport struct {
	Batch     string                   `json:"batch,omitempty"`
	DryRun    bool                     `json:"dry_run"`
	Changed   int                      `json:"changed"`
	Unchanged int                      `json:"unchanged"`
	Rejected  int                      `json:"rejected"`
	Results   []client.SetChangeResult `json:"results"`
}

func entryEditManyCmd(env *cli.Env) *cobra.Command {
	var preview cli.Preview
	var in client.SetChange
	var report setReport
	var add, remove, only []string
	review, all := "", false
	cmd := &cobra.Command{
		Use: "edit-many", Short: "Change the sharing or the review date of many entries", Args: cli.NoArgs,
		Long: `Changes your own entries that match the filters and have not ended. --dry-run shows what
would change. 'vigie import undo BATCH' undoes the change.`,
		Example: "  vigie entry edit-many --category smuggler --add-releasable-to GMB --reason 'agreement of 12 November' --dry-run",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if in.Reason == "" || all == (in.Filter != client.SetFilter{}) {
				return cli.Usagef("give --reason, and either filters such as --category, or --all")
			}
			typed := env.Typed()
			in.ClearReleasableTo, in.ReviewBy = cmd.Flags().Changed("releasable-to"), typed.Day("--review", review, false)
			in.AddReleasableTo = append(typed.Countries("--releasable-to", only), typed.Countries("--add-releasable-to", add)...)
			if in.RemoveReleasableTo = typed.Countries("--remove-releasable-to", remove); typed.Err != nil {
				return typed.Err
			}
			preview.Yes = preview.Yes || report.DryRun
			if goOn, err := preview.Confirm(cmd.Context(), env, client.PlannedChange{ChangeEntries: &in}); !goOn {
				return err
			}
			err := report.change(cmd.Context(), env.Client(), in)
			if err != nil && len(report.Results) == 0 {
				return err
			}
			if err != nil {
				err = hint.Wrap(err, "What is changed stays changed. Run the same command again for the rest.")
			}
			return cli.FailIf(report.Rejected > 0, cmp.Or(env.Print(report, report.write), err))
		},
	}
	f := cmd.Flags()
	f.StringVar((*string)(&in.Filter.Status), "status", "", "only entries that are draft, active or suspended")
	f.StringVar((*string)(&in.Filter.Category), "category", "", "only smuggler, trafficker, document_fraud or facilitator")
	cli.FilterFlag(cmd, "status", entryStatuses)
	cli.FilterFlag(cmd, "category", categories)
	f.StringVar(&in.Filter.CaseReference, "case", "", "only entries whose case reference starts with this text")
	f.IntVar(&in.Filter.EndingWithin, "ending-within", 0, "only entries that end within this many days")
	f.IntVar(&in.Filter.ReviewWithin, "review-within", 0, "only entries whose review is overdue, or due within this many days")
	f.BoolVar(&all, "all", false, "every entry of yours that has not ended")
	f.StringSliceVar(&only, "releasable-to", nil, "replace the countries that may get the entries; none for no country")
	f.StringSliceVar(&add, "add-releasable-to", nil, "add countries that may get the entries")
	f.StringSliceVar(&remove, "remove-releasable-to", nil, "remove countries that may get the entries")
	f.StringVar(&review, "review", "", "date of the next review, such as 2027-06-30")
	f.StringVar(&in.ExtensionAssessment, "assessment", "", "why these persons are still wanted; needed for a later review date")
	f.StringVar(&in.Reason, "reason", "", "why (required)")
	f.BoolVar(&report.DryRun, "dry-run", false, "show what would change, and write nothing")
	return preview.AddFlags(cmd)
}

// previewedNames is how many persons a dry run names. Each counts as an entry that was read.
const previewedNames = 100

// change goes through the set page by page.
func (r *setReport) change(ctx context.Context, c *client.Client, in client.SetChange) error {
	batch := fmt.Sprintf("change-%s-%s", time.Now().UTC().Format("20060102"), uuid.NewString()[:8])
	r.Results = []client.SetChangeResult{}
	for {
		in.Names = max(previewedNames-r.Changed-r.Rejected, 0)
		page, err := cli.Retry[client.SetChangeReport](ctx, func() (*http.Response, error) {
			return c.ChangeEntries(ctx, batch, &client.ChangeEntriesParams{DryRun: r.DryRun}, in)
		})
		if err != nil {
			return err
		}
		for _, result := range page.Results {
			switch result.Outcome {
			case "changed":
				r.Changed++
			case "unchanged":
				r.Unchanged++
			default:
				r.Rejected++
			}
		}
		// An entry that a repeated request finds unchanged may have been changed by its first try.
		if r.Results = append(r.Results, page.Results...); !r.DryRun && r.Changed+r.Unchanged > 0 {
			r.Batch = batch
		}
		if in.After = page.Next; page.Next == "" {
			return nil
		}
	}
}

func (r *setReport) write(w *cli.Printer) {
	describe := func(f client.SetFields) string {
		return w.Text("%s, review by %s", cmp.Or(strings.Join(f.ReleasableTo, " "), w.Text("no country")), cli.FormatDate(f.ReviewBy))
	}
	for _, result := range r.Results {
		entry := strings.TrimSpace(result.EntryId + " " + result.Name)
		switch {
		case result.Outcome == "changed":
			cli.Row(w, entry, describe(result.Before)+" → "+describe(result.After))
		case len(result.Errors) > 0:
			f := result.Errors[0]
			cli.Row(w, entry, w.Text("REJECTED: %s: %s", f.Pointer, w.SentenceOr(f.Detail, f.Code)))
		case result.Outcome == "rejected":
			cli.Row(w, entry, w.Text("REJECTED: %s", w.Word(result.Code)))
		}
	}
	w.Rowf("%d changed, %d already so, %d rejected.", r.Changed, r.Unchanged, r.Rejected)
	if r.DryRun {
		w.Rowf("Dry run: nothing was written.")
	} else if r.Changed > 0 {
		w.Rowf("Undo it: vigie import undo %s --reason …", r.Batch)
	}
}
