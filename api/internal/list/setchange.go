package list

import (
	"context"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// setChangePage is how many entries one request changes.
const setChangePage = 256

// ChangeEntries changes the countries or the review date of one page of a filtered set. It writes them as an import
// does, so that the batch can be undone. A request that is sent again finds its entries unchanged.
func (h *Importer) ChangeEntries(ctx context.Context, req gen.ChangeEntriesRequestObject) (gen.ChangeEntriesResponseObject, error) {
	c, in, dry := request.CallOf(ctx), req.Body, req.Params.DryRun
	c.RecordBatch(req.Batch, dry)
	c.Event.Reason = in.Reason
	if err := checkSetChange(in); err != nil {
		return nil, err
	}
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	page, next, err := h.findSet(c, in)
	if err != nil {
		return nil, err
	}
	out := client.SetChangeReport{Results: make([]client.SetChangeResult, len(page)), Next: string(next)}
	var items []*entryItem
	for i, old := range page {
		put := command.EntryPut{Op: command.OpReplace, IfRevision: old.Revision, Entry: *applySetChange(old, in), Reason: in.Reason}
		result := &out.Results[i]
		result.EntryId, result.Before, result.After = string(old.ID), setFieldsOut(old), setFieldsOut(&put.Entry)
		if put.Entry.ReviewBy == old.ReviewBy && slices.Equal(put.Entry.ReleasableTo, old.ReleasableTo) {
			result.Outcome = "unchanged"
			continue
		}
		size, err := completePut(&put, old, in.ExtensionAssessment)
		if err != nil {
			setOutcome(result, rejectLine(0, err))
			continue
		}
		items = append(items, &entryItem{result: client.ImportResult{Line: i, Id: string(old.ID)}, put: put, size: size, named: true})
	}
	if !dry {
		batch, err := h.Senders.resolveBatch(c, "", req.Batch, false)
		if err != nil {
			return nil, err
		}
		if _, err := writeItems(ctx, h.Env, request.Idempotency{}, items, makeEntryBatch(batch, "")); err != nil {
			return nil, err
		}
	}
	for _, it := range items {
		setOutcome(&out.Results[it.result.Line], it.result)
	}
	if dry {
		addNames(c, out.Results, page, in.Names)
	}
	return gen.ChangeEntries200JSONResponse(out), nil
}

// addNames names the persons of some results of a preview, the rejected ones first. That is audited as a reading of their entries.
func addNames(c *request.Call, results []client.SetChangeResult, entries []*watchlist.Entry, most int) {
	for _, outcome := range []client.SetChangeResultOutcome{"rejected", "changed"} {
		for i, e := range entries {
			if results[i].Outcome == outcome && len(e.Names) > 0 && len(c.Event.Entries) < most {
				results[i].Name = e.Names[0].Full
				c.Event.Kind = watchlist.AuditRead
				c.RecordSubject(e.ID, false)
			}
		}
	}
}

// readSelection is readPage for a list of ids.
func (h *Reader) readSelection(
	ids []client.EntryId, after string, keep func(*watchlist.Entry) bool,
) (page []*watchlist.Entry, next watchlist.EntryID, _ error) {
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		if id <= after {
			continue
		}
		if len(page) == setChangePage {
			return page, page[len(page)-1].ID, nil
		}
		e, err := h.Node.Registry.FindEntry(watchlist.EntryID(id))
		if err != nil {
			return nil, "", err
		}
		if e != nil && keep(e) {
			page = append(page, e)
		}
	}
	return page, "", nil
}

func checkSetChange(in *client.SetChange) error {
	var errs watchlist.ValidationError
	if wire.CountriesIn(in.AddReleasableTo, "/add_releasable_to", &errs); len(errs) > 0 {
		return errs
	}
	if !in.ClearReleasableTo && len(in.AddReleasableTo)+len(in.RemoveReleasableTo) == 0 && in.ReviewBy.IsZero() {
		return request.FailField("invalid", "/review_by", "required",
			"nothing would change: give countries to add or remove, or a review date")
	}
	return nil
}

// findSet returns the next page of the caller's own entries that pass the filter and have not ended.
func (h *Importer) findSet(c *request.Call, in *client.SetChange) ([]*watchlist.Entry, watchlist.EntryID, error) {
	origin := h.Access.Owner(c)
	f, now := &in.Filter, h.Now().UnixMilli()
	keep := h.Reader.filterByDueDate(c, h.Reader.filterByKind(f.Status, f.Category), f.EndingWithin, f.ReviewWithin)
	isInSet := func(e *watchlist.Entry) bool {
		return h.Access.SameOwner(e.Origin, origin) && !e.Ended(now) && strings.HasPrefix(e.CaseReference, f.CaseReference) && keep(e)
	}
	if in.Entries != nil {
		return h.Reader.readSelection(*in.Entries, in.After, isInSet)
	}
	filter := listFilter{f.Status, f.Category, f.EndingWithin, f.ReviewWithin}
	return h.Reader.readPage(watchlist.EntryID(in.After), setChangePage, filter, isInSet)
}

func applySetChange(old *watchlist.Entry, in *client.SetChange) *watchlist.Entry {
	e := old.Clone()
	e.ReleasableTo = slices.DeleteFunc(e.ReleasableTo, func(c watchlist.Country) bool {
		return (in.ClearReleasableTo || slices.Contains(in.RemoveReleasableTo, string(c))) &&
			!slices.Contains(in.AddReleasableTo, string(c))
	})
	for _, c := range wire.CastAll[watchlist.Country](in.AddReleasableTo) {
		if !slices.Contains(e.ReleasableTo, c) {
			e.ReleasableTo = append(e.ReleasableTo, c)
		}
	}
	if !in.ReviewBy.IsZero() {
		e.ReviewBy = in.ReviewBy.UnixMilli()
	}
	return e
}

// completePut checks a write as the state machine will, so that a preview finds the same, and returns its size in a batch.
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
	e.Extensions, e.Creation, e.AlertOverride = nil, nil, nil // the state machine keeps them
	return measurePut(put, old)
}

func setOutcome(result *client.SetChangeResult, written client.ImportResult) {
	if result.Outcome = "changed"; written.Outcome == client.ImportResultOutcomeRejected {
		result.Outcome, result.Code, result.Errors, result.After = "rejected", written.Code, written.Errors, result.Before
	}
}

func setFieldsOut(e *watchlist.Entry) client.SetFields {
	return client.SetFields{
		ReleasableTo: append([]client.Country{}, wire.CastAll[client.Country](e.ReleasableTo)...), ReviewBy: wire.TimeAt(e.ReviewBy),
	}
}
