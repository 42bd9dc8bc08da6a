package list

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"
	"github.com/spf13/cobra"

	"vigie/api/client"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
)

// setReport is what an act on many entries prints.
type setReport struct {
	Batch     string                   `json:"batch,omitempty"`
	DryRun    bool                     `json:"dry_run"`
	Changed   int                      `json:"changed"`
	Unchanged int                      `json:"unchanged"`
	Rejected  int                      `json:"rejected"`
	Results   []client.SetChangeResult `json:"results"`
	// Stops are the travellers who wait or are held on the entries.
	Stops []client.Stop `json:"stops,omitempty"`
	// isShown tells that the preview has listed the entries already.
	isShown bool
	bar     *cli.Progress
}

// setAct is an act on a selection, with the flags that all of them have.
type setAct struct {
	selection
	cli.Preview
	in client.SetChange
}

// addTo adds the flags to a command.
func (a *setAct) addTo(cmd *cobra.Command) *cobra.Command {
	a.addFlags(cmd)
	return a.Preview.AddFlags(cmd)
}

func entryEditManyCmd(env *cli.Env) *cobra.Command {
	var act setAct
	var add, remove, only []string
	in, review := &act.in, ""
	cmd := &cobra.Command{
		Use: "edit-many", Short: "Change the sharing or the review date of many entries", Args: cli.NoArgs,
		Long: `Changes your own entries that match the filters and have not ended. --dry-run shows what
would change. 'vigie import undo BATCH' undoes the change, or a part of it.`,
		Example: "  vigie entry edit-many --category smuggler --add-releasable-to GMB --reason 'agreement of 12 November' --dry-run",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if in.Reason == "" || act.all == (act.hasFilter() || len(act.ids) > 0) {
				return cli.Usagef("give --reason, and either filters such as --category, or --all")
			}
			if err := refuseBlank(cmd, "batch", "entry"); err != nil {
				return err
			}
			act.CaseReference, act.Case = act.Case, ""
			typed := env.Typed()
			in.ClearReleasableTo, in.ReviewBy = cmd.Flags().Changed("releasable-to"), typed.Day("--review", review, false)
			in.AddReleasableTo = append(typed.Countries("--releasable-to", only), typed.Countries("--add-releasable-to", add)...)
			if in.RemoveReleasableTo = typed.Countries("--remove-releasable-to", remove); typed.Err != nil {
				return typed.Err
			}
			return act.run(cmd.Context(), env)
		},
	}
	f := act.addTo(cmd).Flags()
	f.Lookup("case").Usage = "only entries whose case reference starts with this text"
	f.BoolVar(&act.all, "all", false, "every entry of yours that has not ended")
	f.StringSliceVar(&only, "releasable-to", nil, "replace the countries that may get the entries; none for no country")
	f.StringSliceVar(&add, "add-releasable-to", nil, "add countries that may get the entries")
	f.StringSliceVar(&remove, "remove-releasable-to", nil, "remove countries that may get the entries")
	f.StringVar(&review, "review", "", "date of the next review, such as 2027-06-30")
	f.StringVar(&in.ExtensionAssessment, "assessment", "", "why these persons are still wanted; needed for a later review date")
	f.StringVar(&in.Reason, "reason", "", "why (required)")
	return cmd
}

// addPartialUndo lets the command that undoes a batch take a selection, and then undo only that part.
func addPartialUndo(env *cli.Env, cmd *cobra.Command) {
	var act setAct
	act.addFlags(cmd)
	_ = cmd.Flags().MarkHidden("batch") // The argument names it.
	undoWhole := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if act.Batch != "" {
			return cli.Usagef("--batch: the argument names the batch")
		}
		act.all = true
		if err := act.check(cmd); err != nil {
			return err
		}
		f := cmd.Flags()
		act.in.Act, act.in.Reason = "undo", f.Lookup("reason").Value.String()
		if act.in.Reason == "" || (!act.hasFilter() && len(act.ids) == 0) {
			return undoWhole(cmd, args)
		}
		act.Batch = args[0]
		act.DryRun, _ = f.GetBool("dry-run")
		act.Yes, _ = f.GetBool("yes")
		return act.run(cmd.Context(), env)
	}
}

// run counts the entries and names who is held on them, asks, and then acts on just those that it has counted. A script changes
// sharing and review dates unasked, and needs --yes for any other act.
func (a *setAct) run(ctx context.Context, env *cli.Env) error {
	in := a.in
	in.Filter, in.Entries = a.SetFilter, a.listNamed()
	asks := !a.DryRun && !a.Yes && (env.IsAttended() || in.Act != "")
	plan, done := &setReport{DryRun: true}, &setReport{isShown: asks}
	batch := fmt.Sprintf("change-%s-%s", time.Now().UTC().Format("20060102"), uuid.NewString()[:8])
	// The count is for a question or a bar. Without either, a change of sharing or review dates needs none.
	isCounted := a.DryRun || asks || in.Act != "" || cli.IsTerminal(env.Err)
	if isCounted {
		plan.bar = env.Progress(len(a.ids), "checking the entries")
		if err := plan.send(ctx, env.Client(), batch, in, a.DryRun || asks); err != nil {
			return cli.ExplainInterruption(ctx, err, "Nothing was changed.")
		}
	}
	if len(plan.Results) == 0 && in.Act != "" {
		return errors.New(env.Language().Text("none of your entries fits: 'vigie entry list' takes the same filters"))
	}
	if a.DryRun || asks {
		if err := env.Print(plan, func(w *cli.Printer) { plan.write(w, a.DryRun) }); err != nil {
			return err
		}
	}
	if _, err := (&cli.Preview{Yes: true}).Confirm(ctx, env, client.PlannedChange{ChangeEntries: &in}); err != nil {
		return err
	}
	switch {
	case a.DryRun, asks && plan.Changed == 0:
		return cli.FailIf(plan.Rejected > 0, nil)
	case asks && !env.IsAttended():
		return cli.Usagef("nothing was changed: check the count, and add --yes")
	case asks:
		if err := env.AskToGoOn(); err != nil {
			return err
		}
	}
	done.bar = env.Progress(len(plan.Results), "changing the entries")
	forget := context.AfterFunc(ctx, func() { env.Tell("Waiting for the write that is on its way. A second Ctrl-C ends at once.") })
	var err error
	if isCounted {
		err = done.sendCounted(ctx, env.Client(), batch, in, plan.Results)
	} else {
		err = done.send(ctx, env.Client(), batch, in, false)
	}
	forget()
	if err != nil && len(done.Results) == 0 {
		return cli.ExplainInterruption(ctx, err, "Nothing was changed.")
	}
	if err != nil {
		err = hint.Wrap(err, "What is changed stays changed. Run the same command again for the rest.")
	}
	if in.Act != "" {
		defer cli.TellWhomToCall(context.WithoutCancel(ctx), env) // What has ended before an interruption counts too.
	}
	return cli.FailIf(done.Rejected > 0, cmp.Or(env.Print(done, func(w *cli.Printer) { done.write(w, true) }), err))
}

// previewedNames is how many persons a preview names. Each counts as an entry that was read.
const previewedNames = 100

// sendCounted acts on the entries of a preview. One that has come to pass the filters since is left alone.
func (r *setReport) sendCounted(
	ctx context.Context, c *client.Client, batch string, in client.SetChange, plan []client.SetChangeResult,
) error {
	in.Filter, r.Results = client.SetFilter{Batch: in.Filter.Batch}, []client.SetChangeResult{}
	for chunk := range slices.Chunk(plan, maxNamed) {
		ids := watchlist.Map(chunk, func(result client.SetChangeResult) client.EntryId { return result.EntryId })
		in.Entries = &ids
		if err := r.send(ctx, c, batch, in, false); err != nil {
			return err
		}
	}
	return nil
}

// send goes through a selection page by page.
func (r *setReport) send(ctx context.Context, c *client.Client, batch string, in client.SetChange, namesPersons bool) error {
	if r.Results == nil {
		r.Results = []client.SetChangeResult{}
	}
	requestCtx := ctx
	if !r.DryRun {
		requestCtx = context.WithoutCancel(ctx) // Ctrl-C waits for the write that is on its way, so that the counts are exact.
	}
	for {
		if namesPersons {
			in.Names = max(previewedNames-r.Changed-r.Rejected, 0)
		}
		if ctx.Err() != nil {
			return errors.New("interrupted")
		}
		page, err := cli.Retry[client.SetChangeReport](ctx, func() (*http.Response, error) {
			return c.ChangeEntries(requestCtx, batch, &client.ChangeEntriesParams{DryRun: r.DryRun}, in)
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
		r.Results = append(r.Results, page.Results...)
		r.bar.Add(len(page.Results))
		if page.Cost != nil {
			r.Stops = append(r.Stops, page.Cost.Stops...)
		}
		// An entry that a repeated request finds unchanged may have been changed by its first try.
		if isUndoable := in.Act == "" || in.Act == "end"; isUndoable && !r.DryRun && r.Changed+r.Unchanged > 0 {
			r.Batch = batch
		}
		if in.After = page.Next; page.Next == "" {
			return nil
		}
	}
}

// maxListed is the most lines of one kind in a result. Of more, it gives the count.
const maxListed = 20

// chooseListed returns the first changed and the first rejected entries, and how many of them it has left out.
func (r *setReport) chooseListed() (listed []client.SetChangeResult, unlisted int) {
	listsChanged := r.DryRun || (!r.isShown && r.Changed <= maxListed)
	counts := map[client.SetChangeResultOutcome]int{}
	for _, result := range r.Results {
		counts[result.Outcome]++
		switch {
		case result.Outcome == "unchanged", result.Outcome == "changed" && !listsChanged:
		case counts[result.Outcome] > previewedNames:
			unlisted++
		default:
			listed = append(listed, result)
		}
	}
	return listed, unlisted
}

// write prints the report. isLast is false for the preview that a question follows.
func (r *setReport) write(w *cli.Printer, isLast bool) {
	describe := func(f client.SetFields) string {
		return w.Text("%s, review by %s", cmp.Or(strings.Join(f.ReleasableTo, " "), w.Text("no country")), cli.FormatDate(f.ReviewBy))
	}
	listed, unlisted := r.chooseListed()
	for _, result := range listed {
		entry := strings.TrimSpace(result.EntryId + " " + result.Name)
		switch {
		case result.Before.Status != result.After.Status:
			statuses := w.Word(result.Before.Status) + " → " + w.Word(result.After.Status)
			cli.Row(w, entry, cli.Dash(result.CaseReference), statuses, result.Successor)
		case result.Outcome == "changed":
			cli.Row(w, entry, describe(result.Before)+" → "+describe(result.After))
		case len(result.Errors) > 0:
			f := result.Errors[0]
			cli.Row(w, entry, w.Text("REJECTED: %s: %s", f.Pointer, w.SentenceOr(f.Detail, f.Code)))
		case result.Outcome == "rejected":
			cli.Row(w, entry, w.Text("REJECTED: %s", w.Word(result.Code)))
		}
	}
	if unlisted > 0 {
		w.Rowf("… and %d more: --json lists all.", unlisted)
	}
	if !isLast {
		w.Rowf("%d to change, %d already so, %d rejected.", r.Changed, r.Unchanged, r.Rejected)
		return
	}
	w.Rowf("%d changed, %d already so, %d rejected.", r.Changed, r.Unchanged, r.Rejected)
	if r.DryRun {
		w.Rowf("Dry run: nothing was written.")
	} else if r.Changed > 0 && r.Batch != "" {
		w.Rowf("Undo it: vigie import undo %s --reason …", r.Batch)
	}
}
