package list

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/listfile"
)

// setChangePage is how many entries one request changes.
const setChangePage = 256

// ChangeEntries does one act to one page of a selection. A request that is sent again finds its entries unchanged.
func (h *Importer) ChangeEntries(ctx context.Context, req gen.ChangeEntriesRequestObject) (gen.ChangeEntriesResponseObject, error) {
	c, in, dry := request.CallOf(ctx), req.Body, req.Params.DryRun
	c.RecordBatch(req.Batch, dry)
	c.Event.Reason = in.Reason
	if in.Act != "" {
		c.Event.Changes = append(c.Event.Changes, "act="+string(in.Act))
	}
	if in.Kind != "" {
		c.Event.Changes = append(c.Event.Changes, "kind="+string(in.Kind))
	}
	if err := checkSetChange(in); err != nil {
		return nil, err
	}
	t, err := h.Reader.openSelection(ctx, &in.Filter)
	if err != nil {
		return nil, err
	}
	w := &setWriter{
		Importer: h, in: in, table: t,
		undone: map[watchlist.BatchID][]*entryItem{}, superseded: map[watchlist.BatchID][]watchlist.EntryID{},
	}
	page, next, err := w.findPage(ctx, dry || c.IsPreview)
	if err != nil {
		return nil, err
	}
	out := client.SetChangeReport{Results: make([]client.SetChangeResult, len(page)), Next: string(next)}
	items := make([]entryItem, len(page))
	for i, old := range page {
		after, err := w.prepare(ctx, old, &items[i])
		if err != nil && !isLineFault(err) {
			return nil, err
		} else if err != nil {
			items[i].result = rejectLine(0, err)
		}
		out.Results[i] = client.SetChangeResult{EntryId: string(old.ID), Outcome: "unchanged", Before: w.convertFields(old)}
		if after != nil {
			out.Results[i].Outcome, out.Results[i].After = "changed", w.convertFields(after)
		}
	}
	if !dry {
		if err := w.write(ctx, req.Batch); err != nil {
			return nil, err
		}
	}
	for i := range items {
		completeResult(&out.Results[i], items[i].result)
	}
	if dry {
		addNames(c, out.Results, page, in.Names)
	}
	return gen.ChangeEntries200JSONResponse(out), nil
}

func checkSetChange(in *client.SetChange) error {
	var errs watchlist.ValidationError
	if wire.CountriesIn(in.AddReleasableTo, "/add_releasable_to", &errs); len(errs) > 0 {
		return errs
	}
	shares := in.ClearReleasableTo || len(in.AddReleasableTo)+len(in.RemoveReleasableTo) > 0
	switch {
	case in.Act == "" && !shares && in.ReviewBy.IsZero():
		return request.FailField("invalid", "/review_by", "required",
			"nothing would change: give countries to add or remove, or a review date")
	case in.Act != "" && shares, in.Act != "" && in.Act != actRelist && !in.ReviewBy.IsZero(),
		in.Act != actRelist && !in.ExpiresAt.IsZero(), in.Act != actEnd && in.Kind != "":
		return request.FailField("invalid", "/act", "conflict", "a request does one thing: leave out the fields of the other acts")
	case in.Kind == client.EndKind(watchlist.EndMerged):
		return request.FailField("invalid", "/kind", "not_allowed", "duplicates are merged one by one, with 'vigie entry merge'")
	case in.Act == actUndo && in.Filter.Batch == "":
		return request.FailField("invalid", "/filter/batch", "required", "name the batch of which a part is undone")
	}
	return nil
}

// findPage returns the next entries of the selection that the act is for. Ticked entries all get a result.
func (w *setWriter) findPage(ctx context.Context, isTrial bool) ([]*watchlist.Entry, watchlist.EntryID, error) {
	in, t := w.in, w.table
	t.skipsEnded, t.casePrefix = in.Act == "", in.Filter.CaseReference
	isTaken := func(e *watchlist.Entry) bool { return in.Entries != nil || w.isFor(e) }
	if in.Act != "" && in.Entries != nil {
		for i, id := range *in.Entries {
			if r := w.Node.Listing.FindRow(watchlist.EntryID(id)); r == nil || !w.Access.SameOwner(r.Kind.Value().Origin, t.owner) {
				return nil, "", request.FailField("invalid", "/entries/"+strconv.Itoa(i), "not_own", "your service has no entry "+id)
			}
		}
	}
	if in.Act == actEnd && in.Entries == nil && in.After == "" && !isTrial {
		if err := w.requireCount(ctx, isTaken); err != nil {
			return nil, "", err
		}
	}
	if in.Act == actRelist && in.Entries == nil && in.After == "" {
		if err := w.requireOneEnding(ctx, isTaken); err != nil {
			return nil, "", err
		}
	}
	return takePage(t.eachEntry(ctx, in.Entries, in.After), setChangePage, isTaken)
}

// requireCount refuses to end much of the list by a filter, unless the caller knows how much that is.
func (w *setWriter) requireCount(ctx context.Context, isTaken func(*watchlist.Entry) bool) error {
	count := 0
	for e, err := range w.table.eachEntry(ctx, nil, "") {
		if err != nil {
			return err
		}
		if isTaken(e) {
			count++
		}
	}
	if listfile.NeedsConfirmation(count, w.Reader.countCurrent(ctx)) && w.in.ConfirmGone < count {
		return request.FailField("invalid", "/confirm_gone", "required",
			fmt.Sprintf("more than a fifth of the list would be withdrawn: check the filter, and confirm with %d", count))
	}
	return nil
}

// requireOneEnding refuses to bring back by a filter persons whose entries different acts have ended. Taking the end of a case back must
// not list the man again who was acquitted before it. All entries that have run out count as one act.
func (w *setWriter) requireOneEnding(ctx context.Context, isTaken func(*watchlist.Entry) bool) error {
	acts := map[string]bool{}
	for e, err := range w.table.eachEntry(ctx, nil, "") {
		if err != nil {
			return err
		}
		if !isTaken(e) {
			continue
		}
		last, err := w.Node.Imports.FindLastChange(e)
		if err != nil {
			return err
		}
		act := "ran out"
		if e.Status == watchlist.StatusWithdrawn {
			act = cmp.Or(string(last.Batch), string(e.ID))
		}
		if acts[act] = true; len(acts) > 1 {
			return request.FailField("invalid", "/filter", "several_endings",
				"these entries did not all end together, and some persons may be rightly off the list: name the batch that ended them, "+
					"or the entries")
		}
	}
	return nil
}

// addNames names the persons of some results of a preview, the rejected ones first. That is audited as a reading of their entries.
func addNames(c *request.Call, results []client.SetChangeResult, entries []*watchlist.Entry, most int) {
	for _, outcome := range []client.SetChangeResultOutcome{"rejected", "changed"} {
		for i, e := range entries {
			if results[i].Outcome == outcome && len(e.Names) > 0 && len(c.Event.Entries) < most {
				results[i].Name, results[i].CaseReference = e.Names[0].Full, e.CaseReference
				c.Event.Kind = watchlist.AuditRead
				c.RecordSubject(e.ID, false)
			}
		}
	}
}

func applySetChange(old *watchlist.Entry, in *client.SetChange) *watchlist.Entry {
	e := old.Clone()
	e.ReleasableTo = slices.DeleteFunc(e.ReleasableTo, func(c watchlist.Country) bool {
		return (in.ClearReleasableTo || slices.Contains(in.RemoveReleasableTo, string(c))) &&
			!slices.Contains(in.AddReleasableTo, string(c))
	})
	e.ReleasableTo = watchlist.AppendMissing(e.ReleasableTo, wire.CastAll[watchlist.Country](in.AddReleasableTo)...)
	if !in.ReviewBy.IsZero() {
		e.ReviewBy = in.ReviewBy.UnixMilli()
	}
	return e
}

// completePut checks a change of terms as the state machine will, so that a preview finds the same, and returns its size in a batch.
func completePut(put *command.EntryPut, old *watchlist.Entry, assessment string) (int, error) {
	e := &put.Entry
	if e.ReviewBy > e.ExpiresAt {
		return 0, request.FailField("invalid", "/review_by", "after_end",
			"the entry ends before this review: extend it with an assessment of that person, in 'vigie entry review' or in an exported sheet")
	}
	if err := e.Validate(); err != nil {
		return 0, err
	}
	if e.Extends(old) {
		if errs := watchlist.CheckAssessment(assessment); len(errs) > 0 {
			return 0, errs
		}
		put.Assessment = assessment
	}
	*put = put.KeepTermsOnly()
	return measurePut(put, old)
}

// completeResult adds what became of an entry's write.
func completeResult(result *client.SetChangeResult, written client.ImportResult) {
	if written.Outcome == client.ImportResultOutcomeRejected {
		result.Outcome, result.Code, result.Errors = "rejected", written.Code, written.Errors
	}
	if result.Successor = written.Successor; result.Outcome != "changed" {
		result.After = result.Before
	}
}

func (w *setWriter) convertFields(e *watchlist.Entry) client.SetFields {
	return client.SetFields{
		ReleasableTo: append([]client.Country{}, wire.CastAll[client.Country](e.ReleasableTo)...), ReviewBy: wire.TimeAt(e.ReviewBy),
		Status: client.EntryStatus(e.EffectiveStatus(w.table.now)),
	}
}
