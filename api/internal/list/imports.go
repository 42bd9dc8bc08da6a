package list

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/backend"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/docnum"
)

// Importer reads list files and writes entries in batches that can be undone. Holders and Editions may be nil.
type Importer struct {
	*request.Env
	Access   *access.Filter
	Reader   *Reader
	Editor   *Editor
	Entries  backend.EntryReader
	Blobs    backend.Blobs
	Holders  backend.DocumentHolders
	Editions backend.EditionNotes
	Losses   backend.Losses
}

// ImportEntries writes the lines of one request of a batch.
func (h *Importer) ImportEntries(ctx context.Context, req gen.ImportEntriesRequestObject) (gen.ImportEntriesResponseObject, error) {
	c := request.CallOf(ctx)
	c.KeepsPictures = req.Params.XKeepPictures
	c.RecordBatch(req.Batch, req.Params.DryRun)
	if err := h.CatchUp(ctx); err != nil && !req.Params.DryRun {
		return nil, err
	}
	origin, err := h.Access.Owner(c)
	if err != nil {
		return nil, err
	}
	idem := request.Idempotency{
		Key: req.Params.IdempotencyKey, Request: request.Target{Entry: req.Batch, Body: req.Body}, CachedHash: new([]byte),
	}
	stopped := sync.OnceValues(h.Editor.Stopped)
	items, err := prepareItems(len(req.Body.Lines), func(i int) (entryItem, error) {
		it, err := h.prepareEntry(ctx, &req.Body.Lines[i], i, origin, idem, req.Params.DryRun, stopped)
		it.result.Line = req.Body.Lines[i].Line
		return it, err
	})
	if err != nil {
		return nil, err
	}
	report := gen.ImportReport{Batch: req.Batch, DryRun: req.Params.DryRun}
	slices.SortStableFunc(items, compareWriteOrder)
	if !report.DryRun {
		if report.Index, err = writeItems(ctx, h.Env, idem, items, makeEntryBatch(req.Batch, req.Body.Label)); err != nil {
			return nil, err
		}
	}
	report.Results = wire.Map(c.RejectedLines, func(r request.RejectedLine) gen.ImportResult { return rejectLine(r.Line, r.Err) })
	addResults(&report, items)
	slices.SortStableFunc(report.Results, func(a, b gen.ImportResult) int { return a.Line - b.Line })
	return gen.ImportEntries200JSONResponse(report), nil
}

// makeEntryBatch returns the function that puts writes of entries into one command of a batch.
func makeEntryBatch(batch, label string) func([]command.EntryPut) command.Body {
	return func(puts []command.EntryPut) command.Body {
		return command.EntryBatch{Batch: watchlist.BatchID(batch), Label: label, Items: puts}
	}
}

// prepareEntry makes the write of one line, or only its result if there is nothing to write.
func (h *Importer) prepareEntry(
	ctx context.Context, line *gen.ImportLine, n int, origin watchlist.Origin, idem request.Idempotency, dry bool, stopped stoppedEntries,
) (it entryItem, _ error) {
	id, err := resolveID(h.Env, line.Id, origin)
	if err != nil {
		return it, err
	}
	put := command.EntryPut{Op: command.OpCreate}
	var old *watchlist.Entry
	err = watchlist.ErrNotFound
	if line.Id != "" { // the id was not drawn just now
		old, err = h.Entries.Entry(id)
	}
	switch {
	case err == nil && !h.Access.SameOwner(old.Origin, origin):
		return it, h.Access.CheckOwner(request.CallOf(ctx), old.Origin)
	case err == nil && old.Status == watchlist.StatusWithdrawn: // not "unchanged": nobody is found by it
		return it, request.Fail("bad_transition")
	case err == nil:
		put.Op, put.IfRevision = command.OpReplace, old.Revision
	case !errors.Is(err, watchlist.ErrNotFound) || line.Update != nil:
		return it, err
	}
	if err := request.CheckTexts("/source", &line.Source, old); err != nil {
		return it, err
	}
	kept, err := mergeLine(line, old, h.Now())
	if err != nil {
		return it, err
	}
	e := &watchlist.Entry{ID: id, Origin: origin, Status: watchlist.StatusActive}
	if old != nil {
		e = old.Clone()
		if len(line.Entry.Faces) > 0 {
			e.Faces = nil
		}
	}
	if line.Source.Id != "" || line.Revision > 0 {
		e.Source = watchlist.Source{Format: string(line.Source.Format), List: line.Source.List, ID: line.Source.Id}
	}
	if err := h.Editor.Warrants.restoreLink(request.CallOf(ctx), e, line); err != nil {
		return it, err
	}
	part := idem
	if part.Key != "" {
		part.Key += "/" + strconv.Itoa(n)
	}
	keep := h.Blobs.Put
	if dry {
		keep = nil
	}
	if err := h.Editor.fillEntry(ctx, e, &line.Entry, part, keep); err != nil {
		return it, err
	}
	if old != nil && (line.Update != nil || isFromPublishedList(line)) {
		e.Faces = addNewFaces(old.Faces, e.Faces)
	}
	e, keptByMerge, err := h.keepMerged(line, old, e)
	if err != nil {
		return it, err
	}
	kept = append(kept, keptByMerge...)
	if old != nil && isSameEntry(old, e) {
		it.result = unchangedResult(string(id), old.Revision)
		it.result.Warnings = kept
		return it, nil
	}
	changes, err := checkChange(line, old, e)
	if it.result.Changes = changes; err != nil {
		return it, err
	}
	if dry {
		if err := h.findDuplicate(request.CallOf(ctx), e, old); err != nil {
			return it, err
		}
	}
	put.Entry, put.Assessment = *e, pickAssessment(e, old, &line.Entry)
	put.Entry.Extensions, put.Entry.Creation = nil, nil // the state machine keeps them
	size, err := measurePut(&put, old)
	if err != nil {
		return it, err
	}
	it = entryItem{result: previewResult(string(id), put.IfRevision), put: put, size: size, named: line.Id != ""}
	it.result.Changes = changes
	it.result.Warnings, err = h.warnOfLine(ctx, line, e, old, append(kept, stopped.warn(e, old)...), dry)
	return it, err
}

// warnOfLine returns the warnings about a line that is written, with kept among them. old is nil for a new entry.
func (h *Importer) warnOfLine(
	ctx context.Context, line *gen.ImportLine, e, old *watchlist.Entry, kept []gen.Warning, dry bool,
) (out []gen.Warning, _ error) {
	if len(line.Entry.Faces) > 0 {
		out = h.Editor.warnOfFaces(e)
	}
	out = slices.Concat(out, kept, warnOfWords(e, old), h.Editor.warnOfMisses(e))
	if old != nil && slices.Equal(old.Documents, e.Documents) {
		return out, nil
	}
	others, err := h.Editor.Warrants.warnOfHolders(request.CallOf(ctx), e, old == nil)
	if dry && old == nil && len(others) == 0 { // a search for each line would hold up the import itself
		others = h.Editor.warnOfPerson(ctx, e)
	}
	return append(out, others...), err
}

// isFromPublishedList reports whether a line comes from neither an export nor an office's own file.
func isFromPublishedList(line *gen.ImportLine) bool {
	return line.Revision == 0 && line.Source.Id != "" && line.Source.Format != watchlist.SourceOffice
}

// mergeLine completes a line with what stays of its stored entry, which is nil for a new one. It warns of what the line can't change.
func mergeLine(line *gen.ImportLine, old *watchlist.Entry, now time.Time) ([]gen.Warning, error) {
	switch {
	case old == nil:
	case line.Update != nil:
		merged, err := patchEntry(old, line)
		kept := warnOfKept(&merged, &line.Entry, line.Update, now)
		if line.Source.Id == old.Source.ID {
			line.Source.List = cmp.Or(line.Source.List, old.Source.List) // a delta may not name the dataset
		}
		if line.Entry = merged; line.Update.CompareOnly {
			line.Source = gen.EntrySource{}
		}
		return kept, err
	case line.Revision > 0 && hasSamePhotos(line, old):
		line.Entry.Faces = nil
	case isFromPublishedList(line):
		merged, err := patchEntry(old, line)
		line.Entry = merged
		return nil, err
	}
	return nil, nil
}

// checkChange returns how a line changes its stored entry, and refuses in a dry run too what the real run would.
func checkChange(line *gen.ImportLine, old, e *watchlist.Entry) ([]gen.FieldChange, error) {
	if old == nil {
		return nil, nil
	}
	changes, err := wire.DiffEntries(old, e)
	if err := cmp.Or(err, refuseStaleLine(line, old), refuseUpdate(line.Update, old)); err != nil {
		return changes, err
	}
	if errs := watchlist.CheckAssessment(line.Entry.ExtensionAssessment); e.Extends(old) && len(errs) > 0 {
		return changes, errs
	}
	return changes, nil
}

// isSameEntry compares two versions of an entry by what an import can set. Faces are compared by template and photo, because their
// ids are drawn anew.
func isSameEntry(a, b *watchlist.Entry) bool {
	isSameFace := func(a, b watchlist.Face) bool { return slices.Equal(a.Template, b.Template) && a.Photo == b.Photo }
	x, y := wire.EditableOut(a), wire.EditableOut(b)
	return slices.EqualFunc(a.Faces, b.Faces, isSameFace) && reflect.DeepEqual(x, y) && a.Source == b.Source
}

// UndoImport takes a batch back.
func (h *Importer) UndoImport(ctx context.Context, req gen.UndoImportRequestObject) (gen.UndoImportResponseObject, error) {
	undo := command.BatchUndo{Batch: watchlist.BatchID(req.Batch), Reason: req.Body.Reason}
	request.CallOf(ctx).Event.Reason = undo.Reason
	superseded, err := h.listSuperseded(ctx, undo.Batch)
	if err != nil {
		return nil, err
	}
	hasSettings, err := h.hasSettingsOf(undo.Batch)
	if err != nil {
		return nil, err
	}
	var body command.Body = undo
	if len(superseded) > 0 {
		body = command.EditionUndo{Undo: undo, Superseded: superseded}
	}
	out, err := undoBatch(ctx, h.Env, request.NewIdempotency(req.Params.IdempotencyKey, req.Batch, req.Body), req.Batch, body)
	if hasSettings && out.Kept == 0 && request.HasCode(err, codeNothingUndone) {
		err = nil // The batch changed only the settings of its list, and these were taken back.
	}
	return gen.UndoImport200JSONResponse(out), err
}

// hasSettingsOf reports whether a named list has its present settings from a batch.
func (h *Importer) hasSettingsOf(batch watchlist.BatchID) (bool, error) {
	if h.Editions == nil {
		return false, nil
	}
	all, err := h.Editions.ListSources()
	return slices.ContainsFunc(all, func(s watchlist.ListSource) bool { return s.Batch == batch }), err
}

// measurePut returns the size of a write in a batch, and refuses one that no batch can hold. It reduces a large
// write to its terms if nothing else differs from old, the stored entry or nil.
func measurePut(put *command.EntryPut, old *watchlist.Entry) (int, error) {
	b, err := command.Marshal(put)
	if len(b) > batchRoom && differsInTermsOnly(&put.Entry, old) {
		*put = put.KeepTermsOnly()
		b, err = command.Marshal(put)
	}
	if err != nil {
		return 0, fmt.Errorf("measure an entry: %w", err)
	}
	if len(b) > batchRoom {
		return 0, watchlist.ErrTooLarge
	}
	return len(b) + itemOverhead, nil
}

// refuseStaleLine refuses a line that would undo what was changed after the export.
func refuseStaleLine(line *gen.ImportLine, old *watchlist.Entry) error {
	if old == nil || line.Revision == 0 || uint64(line.Revision) == old.Revision {
		return nil
	}
	return request.FailField("revision_conflict", "/revision", "changed_since_export",
		"the entry was changed after this export: export it again, and correct that file")
}

// hasSamePhotos reports whether a line brings exactly the photos that its entry has. Enrolling them again would only
// compress them a second time.
func hasSamePhotos(line *gen.ImportLine, old *watchlist.Entry) bool {
	stored := slices.DeleteFunc(slices.Clone(old.Faces), func(f watchlist.Face) bool { return f.Photo == "" })
	return slices.EqualFunc(stored, line.Entry.Faces, func(f watchlist.Face, in gen.FaceInput) bool {
		sum := sha256.Sum256(in.Photo.Image)
		return string(f.Photo) == hex.EncodeToString(sum[:])
	})
}

// findDuplicate returns, for a dry run, the refusal that the state machine would give an entry with the document of
// another entry of its owner. old is the entry's stored version, or nil.
func (h *Importer) findDuplicate(c *request.Call, e, old *watchlist.Entry) error {
	now := h.Now().UnixMilli()
	for i, d := range e.Documents {
		if h.Holders == nil || old != nil && !old.Ended(now) && slices.ContainsFunc(old.Documents, d.Same) {
			continue
		}
		for _, id := range h.Holders.DocumentHolders(e.Origin.Country, docnum.Normalise(d.Number)) {
			other, err := h.Entries.Entry(id)
			if err != nil || id == e.ID || !h.Access.SameOwner(other.Origin, e.Origin) || other.Ended(now) ||
				e.MayShareDocument(other, true) || !slices.ContainsFunc(other.Documents, d.Same) {
				continue
			}
			c.RecordDisclosed(id)
			return request.ConvertRefusal(command.Result{Code: command.Duplicate, Fields: watchlist.ValidationError{{
				Pointer: fmt.Sprintf("/documents/%d/number", i), Code: "duplicate",
				Detail: watchlist.DescribeSharedDocument(id),
			}}})
		}
	}
	return nil
}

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
	out := gen.SetChangeReport{Results: make([]gen.SetChangeResult, len(page)), Next: string(next)}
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
		items = append(items, &entryItem{result: gen.ImportResult{Line: i, Id: string(old.ID)}, put: put, size: size, named: true})
	}
	if !dry {
		if _, err := writeItems(ctx, h.Env, request.Idempotency{}, items, makeEntryBatch(req.Batch, "")); err != nil {
			return nil, err
		}
	}
	for _, it := range items {
		setOutcome(&out.Results[it.result.Line], it.result)
	}
	return gen.ChangeEntries200JSONResponse(out), nil
}

func checkSetChange(in *gen.SetChange) error {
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
func (h *Importer) findSet(c *request.Call, in *gen.SetChange) ([]*watchlist.Entry, watchlist.EntryID, error) {
	origin, err := h.Access.Owner(c)
	if err != nil {
		return nil, "", err
	}
	f, now := &in.Filter, h.Now().UnixMilli()
	keep, err := h.Reader.filterByDueDate(c, h.Reader.filterByKind(f.Status, f.Category), f.EndingWithin, f.ReviewWithin)
	if err != nil {
		return nil, "", err
	}
	filter := listFilter{f.Status, f.Category, f.EndingWithin, f.ReviewWithin}
	return h.Reader.readPage(watchlist.EntryID(in.After), setChangePage, filter, func(e *watchlist.Entry) bool {
		return h.Access.SameOwner(e.Origin, origin) && !e.Ended(now) && strings.HasPrefix(e.CaseReference, f.CaseReference) && keep(e)
	})
}

func applySetChange(old *watchlist.Entry, in *gen.SetChange) *watchlist.Entry {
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

func setOutcome(result *gen.SetChangeResult, written gen.ImportResult) {
	if result.Outcome = "changed"; written.Outcome == gen.ImportResultOutcomeRejected {
		result.Outcome, result.Code, result.Errors, result.After = "rejected", written.Code, written.Errors, result.Before
	}
}

func setFieldsOut(e *watchlist.Entry) gen.SetFields {
	return gen.SetFields{
		ReleasableTo: append([]gen.Country{}, wire.CastAll[gen.Country](e.ReleasableTo)...), ReviewBy: wire.TimeAt(e.ReviewBy),
	}
}
