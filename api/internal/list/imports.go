package list

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/listfile"
)

// Importer reads list files and writes entries in batches that can be undone.
type Importer struct {
	*request.Env
	Access  *access.Filter
	Reader  *Reader
	Editor  *Editor
	Senders *Senders
}

// ImportEntries writes the lines of one request of a batch.
func (h *Importer) ImportEntries(ctx context.Context, req gen.ImportEntriesRequestObject) (gen.ImportEntriesResponseObject, error) {
	c := request.CallOf(ctx)
	c.IsBulk = true
	c.KeepsPictures = req.Params.XKeepPictures
	c.RecordBatch(req.Batch, req.Params.DryRun)
	if err := h.CatchUp(ctx); err != nil && !req.Params.DryRun {
		return nil, err
	}
	origin := h.Access.Owner(c)
	batch, err := h.Senders.resolveBatch(c, "", req.Batch, false)
	if err != nil {
		return nil, err
	}
	idem := request.Idempotency{
		Key: req.Params.IdempotencyKey, Request: request.Target{Entry: req.Batch, Body: req.Body}, CachedHash: new([]byte),
	}
	w := &lineWriter{
		Importer: h, origin: origin, isDry: req.Params.DryRun, references: map[string]bool{},
		batch: batch, persons: map[int]*client.NamedPerson{},
	}
	items, err := prepareItems(len(req.Body.Lines), func(i int) (entryItem, error) {
		line := req.Body.Lines[i] // A copy is completed, so that the idempotency key stands for what was sent.
		it, err := w.prepareEntry(ctx, &line)
		it.result.Line = line.Line
		return it, err
	})
	if err != nil {
		return nil, err
	}
	report := client.ImportReport{Batch: req.Batch, DryRun: req.Params.DryRun}
	slices.SortStableFunc(items, compareWriteOrder)
	if !report.DryRun {
		if report.Index, err = writeItems(ctx, h.Env, idem, items, makeEntryBatch(batch, req.Body.Label)); err != nil {
			return nil, err
		}
		if err := h.Senders.storeSent(ctx, collectSent(items)); err != nil {
			return nil, err
		}
	}
	report.Results = wire.Map(c.RejectedLines, func(r request.RejectedLine) client.ImportResult { return rejectLine(r.Line, r.Err) })
	for _, it := range items {
		it.result.Person = w.persons[it.result.Line]
	}
	addResults(&report, items)
	slices.SortStableFunc(report.Results, func(a, b client.ImportResult) int { return a.Line - b.Line })
	report.Names = h.nameMentioned(c, report.Results)
	return gen.ImportEntries200JSONResponse(report), nil
}

// nameMentioned returns the names in the caller's entries whose ids stand in the results' errors and warnings, which never hold a name.
func (h *Importer) nameMentioned(c *request.Call, results []client.ImportResult) map[string]string {
	var details []string
	for _, r := range results {
		details = append(details, wire.Map(r.Errors, func(p client.FieldProblem) string { return p.Detail })...)
		details = append(details, wire.Map(r.Warnings, func(w client.Warning) string { return w.Detail })...)
	}
	names := map[string]string{}
	for _, id := range listfile.EntryIDPattern.FindAllString(strings.Join(details, " "), -1) {
		e, _ := h.Node.Registry.FindEntry(watchlist.EntryID(id)) // The lines are written, and count without the name.
		if e != nil && len(e.Names) > 0 && h.Access.CheckOwner(c, e.Origin) == nil {
			c.RecordDisclosed(e.ID)
			names[id] = e.Names[0].Full
		}
	}
	return names
}

// makeEntryBatch returns the function that puts writes of entries into one command of a batch.
func makeEntryBatch(batch watchlist.BatchID, label string) func([]command.EntryPut) command.Body {
	return func(puts []command.EntryPut) command.Body {
		return command.EntryBatch{Batch: batch, Label: label, Items: puts}
	}
}

// warnOfLine returns the warnings about a line that is written, with kept among them. old is nil for a new entry.
func (h *Importer) warnOfLine(
	ctx context.Context, line *client.ImportLine, e, old *watchlist.Entry, kept []client.Warning, dry bool,
) (out []client.Warning, _ error) {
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

// checkChange returns how a line changes its stored entry, and refuses in a dry run too what the real run would.
func checkChange(line *client.ImportLine, old, e *watchlist.Entry) ([]client.FieldChange, error) {
	if old == nil {
		return nil, nil
	}
	changes, err := wire.DiffEntries(old, e)
	if err := cmp.Or(err, refuseUpdate(line.Update, old)); err != nil {
		return changes, err
	}
	if errs := watchlist.CheckAssessment(line.Entry.ExtensionAssessment); e.Extends(old) && len(errs) > 0 {
		return changes, errs
	}
	return changes, nil
}

// maxSuperseded is the most entries that one command can keep withdrawn.
const maxSuperseded = 1000

// UndoImport takes a batch back.
func (h *Importer) UndoImport(ctx context.Context, req gen.UndoImportRequestObject) (gen.UndoImportResponseObject, error) {
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	batch, err := h.Senders.resolveBatch(request.CallOf(ctx), "", req.Batch, true)
	if err != nil {
		return nil, err
	}
	undo := command.BatchUndo{Batch: batch, Reason: req.Body.Reason}
	request.CallOf(ctx).Event.Reason = undo.Reason
	superseded, err := h.Node.Imports.ListSuperseded(ctx, undo.Batch)
	if err != nil {
		return nil, err
	}
	if len(superseded) > maxSuperseded {
		return nil, request.FailDetail("bad_transition", "Over 1,000 persons of this batch were listed anew since: undo that import first.")
	}
	hasSettings, err := h.Node.Imports.HasSettingsOf(undo.Batch)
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

// refuseDuplicate returns, for a dry run, the refusal that the state machine would give an entry with the document of another.
func (h *Importer) refuseDuplicate(c *request.Call, e, old *watchlist.Entry) error {
	document, holder := h.Node.Imports.FindDuplicate(e, old)
	if holder == "" {
		return nil
	}
	c.RecordDisclosed(holder)
	return request.ConvertRefusal(command.Result{Code: command.Duplicate, Fields: watchlist.ValidationError{{
		Pointer: fmt.Sprintf("/documents/%d/number", document), Code: "duplicate", Detail: watchlist.DescribeSharedDocument(holder),
	}}})
}
