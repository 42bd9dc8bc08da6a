package api

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// batchRoom is how many bytes of a command the items of a batch may fill. The rest is for envelope, label and result.
const batchRoom = command.MaxEncoded - 4<<10

// itemOverhead is what an item of a batch takes in a command besides its own encoding, in bytes.
const itemOverhead = 16

// maxAudited is how many records one audit event names at most, because an event that is too large would not be written at all.
const maxAudited = 4096

// batchItem is one line of an import. T is the command that writes one entry or one reported document.
type batchItem[T any] struct {
	// result is the outcome of the line. Until the line is written, it is what a dry run answers.
	result gen.ImportResult
	put    T
	// size is what put takes in a command, and 0 if there is nothing to write.
	size int
	// named is true if the line came with an id.
	named bool
}

// entryItem is one line of an import of entries.
type entryItem = batchItem[command.EntryPut]

// compareWriteOrder sorts the lines that write nothing first, then those without an id, then those with one. See proposeLines.
func compareWriteOrder[T any](a, b *batchItem[T]) int {
	rank := func(it *batchItem[T]) int {
		if it.size > 0 && it.named {
			return 2
		}
		return min(it.size, 1)
	}
	return rank(a) - rank(b)
}

// prepareItems prepares every line of a request. A fault of one line rejects that line, and any other error the request.
func prepareItems[T any](count int, prepare func(i int) (batchItem[T], error)) ([]*batchItem[T], error) {
	items := make([]*batchItem[T], count)
	for i := range items {
		it, err := prepare(i)
		if err != nil && !isLineFault(err) {
			return nil, err
		} else if err != nil {
			it = batchItem[T]{result: rejectLine(it.result.Line, err)}
		}
		items[i] = &it
	}
	return items, nil
}

// writeItems proposes items in commands that fit the log, and sets the result of each. It returns the raft index of the
// last command, or 0 if there was none.
func writeItems[T any](
	ctx context.Context, s *service, idem idempotency, items []*batchItem[T], makeCommand func(puts []T) command.Body,
) (index int64, _ error) {
	c := callOf(ctx)
	items = slices.DeleteFunc(slices.SortedStableFunc(slices.Values(items), compareWriteOrder), func(it *batchItem[T]) bool {
		return it.size == 0
	})
	for n := 0; len(items) > 0; n++ {
		puts, ids := takeChunk(items)
		body := makeCommand(puts)
		r, err := proposeLines(ctx, s, idem.forPart(n), body, ids)
		if b, ok := body.(command.EntryBatch); ok && slices.ContainsFunc(b.Items, func(p command.EntryPut) bool { return p.TermsOnly }) {
			err = explainTermsWait(err)
		}
		if err != nil {
			return 0, err
		}
		if len(r.Items) != len(puts) {
			return 0, errors.New("a batch's result has another length than the batch")
		}
		for i, one := range r.Items {
			c.recordDisclosed(one.Twin)
			result := &items[i].result
			if one.Code != command.OK {
				*result = rejectLine(result.Line, convertRefusal(one))
				continue
			}
			// A replay names the record that the first try made.
			result.Id, result.Revision = cmp.Or(string(one.Report), string(one.Entry)), int64(one.Revision)
			c.recordSubject(watchlist.EntryID(result.Id), body.Kind() == command.KindReportPut)
		}
		index, items = int64(r.Index), items[len(puts):]
	}
	return index, nil
}

// takeChunk returns the first writes that fit one command, at least one, and their ids if the lines came with ids.
func takeChunk[T any](items []*batchItem[T]) (puts []T, ids []string) {
	size := 0
	for i, it := range items {
		if size += it.size; i > 0 && (size > batchRoom || it.named != items[0].named) {
			break
		}
		if puts = append(puts, it.put); it.named {
			ids = append(ids, it.result.Id)
		}
	}
	return puts, ids
}

// ImportEntries writes the lines of one request of a batch.
func (s *service) ImportEntries(ctx context.Context, req gen.ImportEntriesRequestObject) (gen.ImportEntriesResponseObject, error) {
	c := callOf(ctx)
	c.recordBatch(req.Batch, req.Params.DryRun)
	if err := s.catchUp(ctx); err != nil && !req.Params.DryRun {
		return nil, err
	}
	origin, err := s.owner(c)
	if err != nil {
		return nil, err
	}
	idem := idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Batch, Body: req.Body}, cachedHash: new([]byte)}
	items, err := prepareItems(len(req.Body.Lines), func(i int) (entryItem, error) {
		it, err := s.prepareEntry(ctx, &req.Body.Lines[i], i, origin, idem, req.Params.DryRun)
		it.result.Line = req.Body.Lines[i].Line
		return it, err
	})
	if err != nil {
		return nil, err
	}
	report := gen.ImportReport{Batch: req.Batch, DryRun: req.Params.DryRun}
	slices.SortStableFunc(items, compareWriteOrder)
	if !report.DryRun {
		if report.Index, err = writeItems(ctx, s, idem, items, makeEntryBatch(req.Batch, req.Body.Label)); err != nil {
			return nil, err
		}
	}
	report.Results = mapAll(c.rejectedLines, func(r rejectedLine) gen.ImportResult { return rejectLine(r.line, r.err) })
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

// recordBatch names the imported batch in the audit event, and notes a dry run.
func (c *call) recordBatch(batch string, dry bool) {
	c.event.Subject = batch
	if dry {
		c.event.Changes = []string{"dry_run"}
	}
}

// isLineFault reports whether an error is the fault of one line, and not of the node.
func isLineFault(err error) bool {
	status := asAPIError(err).status()
	return status >= 400 && status < 500 && status != 499
}

func rejectLine(line int, err error) gen.ImportResult {
	e := asAPIError(err)
	return gen.ImportResult{Line: line, Outcome: gen.ImportResultOutcomeRejected, Code: e.code, Errors: e.fields}
}

// addResults appends the results of items to a report, and counts the report's outcomes.
func addResults[T any](r *gen.ImportReport, items []*batchItem[T]) {
	for _, it := range items {
		r.Results = append(r.Results, it.result)
	}
	for _, x := range r.Results {
		switch x.Outcome {
		case gen.ImportResultOutcomeCreated:
			r.Created++
		case gen.ImportResultOutcomeReplaced:
			r.Replaced++
		case gen.ImportResultOutcomeUnchanged:
			r.Unchanged++
		case gen.ImportResultOutcomeRejected:
			r.Rejected++
		}
	}
}

// prepareEntry makes the write of one line, or only its result if there is nothing to write.
func (s *service) prepareEntry(ctx context.Context, line *gen.ImportLine, n int, origin watchlist.Origin, idem idempotency, dry bool) (it entryItem, _ error) {
	id, err := resolveID(s, line.Id, origin)
	if err != nil {
		return it, err
	}
	put := command.EntryPut{Op: command.OpCreate}
	var old *watchlist.Entry
	err = watchlist.ErrNotFound
	if line.Id != "" { // the id was not drawn just now
		old, err = s.deps.Entries.Entry(id)
	}
	switch {
	case err == nil && old.Origin != origin:
		return it, s.checkOwner(callOf(ctx), old.Origin)
	case err == nil && old.Status == watchlist.StatusWithdrawn: // not "unchanged": nobody is found by it
		return it, fail("bad_transition")
	case err == nil:
		put.Op, put.IfRevision = command.OpReplace, old.Revision
	case !errors.Is(err, watchlist.ErrNotFound):
		return it, err
	}
	e := &watchlist.Entry{ID: id, Origin: origin, Status: watchlist.StatusActive}
	isExported := line.Revision > 0
	if old != nil && line.Source.Id != "" && !isExported {
		line.Entry = updateIdentity(old, &line.Entry)
	}
	if old != nil && isExported && hasSamePhotos(line, old) {
		line.Entry.Faces = nil
	}
	if old != nil {
		e = old.Clone()
		if len(line.Entry.Faces) > 0 {
			e.Faces = nil
		}
	}
	if err := checkTexts("/source", &line.Source, old); err != nil {
		return it, err
	}
	if line.Source.Id != "" || isExported {
		e.Source = watchlist.Source{Format: string(line.Source.Format), List: line.Source.List, ID: line.Source.Id}
	}
	part := idem
	if part.key != "" {
		part.key += "/" + strconv.Itoa(n)
	}
	keep := s.deps.Blobs.Put
	if dry {
		keep = nil
	}
	if err := s.fillEntry(ctx, e, &line.Entry, part, keep); err != nil {
		return it, err
	}
	if old != nil && isSameEntry(old, e) {
		return entryItem{result: unchangedResult(string(id), old.Revision)}, nil
	}
	if err := refuseStaleLine(line, old); err != nil {
		return it, err
	}
	if dry {
		if err := s.findDuplicate(callOf(ctx), e, old); err != nil {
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
	if len(line.Entry.Faces) > 0 {
		it.result.Warnings = s.warnOfFaces(e)
	}
	it.result.Warnings = slices.Concat(it.result.Warnings, warnOfWords(e, old), s.warnOfIndistinct(e))
	if dry && old == nil { // a search for each line would hold up the import itself
		it.result.Warnings = append(it.result.Warnings, s.warnOfPerson(ctx, e)...)
	}
	return it, nil
}

// isSameEntry compares two versions of an entry by what an import can set. Faces are compared by template and photo, because their
// ids are drawn anew.
func isSameEntry(a, b *watchlist.Entry) bool {
	if len(a.Faces) != len(b.Faces) {
		return false
	}
	for i := range a.Faces {
		if !slices.Equal(a.Faces[i].Template, b.Faces[i].Template) || a.Faces[i].Photo != b.Faces[i].Photo {
			return false
		}
	}
	x, y := editableOut(a), editableOut(b)
	return reflect.DeepEqual(x, y) && a.Source == b.Source
}

// proposeLines proposes one command of an import. ids are the ids that its lines came with, and lines with and without ids never
// share a command. Lines without ids fall into the same commands on every try. Lines with ids do not, because those that an
// interrupted try wrote are unchanged by now. If the replayed result is about other ids, the command is proposed again under a key
// of its own.
func proposeLines(ctx context.Context, s *service, idem idempotency, body command.Body, ids []string) (command.Result, error) {
	r, err := s.propose(ctx, idem, body)
	if err != nil || !r.Replayed || len(ids) == 0 || slices.EqualFunc(r.Items, ids, func(one command.Result, id string) bool {
		return string(one.Entry) == id || string(one.Report) == id
	}) {
		return r, err
	}
	idem.key += "#" + hashStrings(ids)
	return s.propose(ctx, idem, body)
}

// previewResult returns the result of a write over a record at a revision, which is 0 for a new record.
func previewResult(id string, revision uint64) gen.ImportResult {
	if revision == 0 {
		return gen.ImportResult{Outcome: gen.ImportResultOutcomeCreated, Id: id, Revision: 1}
	}
	return gen.ImportResult{Outcome: gen.ImportResultOutcomeReplaced, Id: id, Revision: int64(revision) + 1}
}

func unchangedResult(id string, revision uint64) gen.ImportResult {
	return gen.ImportResult{Outcome: gen.ImportResultOutcomeUnchanged, Id: id, Revision: int64(revision)}
}

// UndoImport takes a batch back.
func (s *service) UndoImport(ctx context.Context, req gen.UndoImportRequestObject) (gen.UndoImportResponseObject, error) {
	undo := command.BatchUndo{Batch: watchlist.BatchID(req.Batch), Reason: req.Body.Reason}
	callOf(ctx).event.Reason = undo.Reason
	out, err := undoBatch(ctx, s, newIdempotency(req.Params.IdempotencyKey, req.Batch, req.Body), req.Batch, undo)
	return gen.UndoImport200JSONResponse(out), err
}

// undoBatch proposes the undoing of a batch of entries or of reports until nothing of it is left.
func undoBatch(ctx context.Context, s *service, idem idempotency, batch string, undo command.Body) (gen.UndoReport, error) {
	c := callOf(ctx)
	c.event.Subject = batch
	out := gen.UndoReport{Batch: batch}
	for n := 0; ; n++ {
		r, err := s.propose(ctx, idem.forPart(n), undo)
		if err != nil {
			return out, err
		}
		out.Index, out.Replayed = int64(r.Index), r.Replayed
		for _, one := range r.Items {
			if one.Code != command.OK {
				out.Kept++
				continue
			}
			out.Undone++
			switch kind := undo.Kind(); {
			case kind == command.KindBatchUndo && len(c.event.Entries) < maxAudited:
				c.event.Entries = append(c.event.Entries, one.Entry)
			case kind == command.KindReportUndo && len(c.event.Reports) < maxAudited:
				c.event.Reports = append(c.event.Reports, one.Report)
			}
		}
		c.event.Changes = []string{"undone=" + strconv.Itoa(out.Undone), "kept=" + strconv.Itoa(out.Kept)}
		if !r.More {
			return out, nil
		}
	}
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

// resolveID returns the id that a line came with, or draws one if it is "". It refuses an id of another country.
func resolveID(s *service, given string, origin watchlist.Origin) (watchlist.EntryID, error) {
	if given == "" {
		id, err := s.opt.NewID()
		return watchlist.NewEntryID(origin.Country, id), err
	}
	if watchlist.EntryID(given).Origin() != origin.Country {
		return "", failField("foreign_origin", "/id", "foreign_origin", "the id must begin with this cluster's country")
	}
	return watchlist.EntryID(given), nil
}
