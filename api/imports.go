package api

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// room is how much of a command the items of a batch may fill: the rest is the
// envelope, the label and the result.
const room = command.MaxEncoded - 4<<10

// maxAudited is how many entries the event of an undone batch names: an event
// that is too large would not be written at all. The events of the import name
// the others.
const maxAudited = 4096

// item is one line of an import on its way into the log.
type item struct {
	line int
	// named tells that the line came with an id.
	named bool
	put   command.EntryPut
	size  int
	// warnings are about what the line gives.
	warnings []gen.Warning
}

// ImportEntries writes the lines of one request of a batch.
func (s *service) ImportEntries(ctx context.Context, req gen.ImportEntriesRequestObject) (gen.ImportEntriesResponseObject, error) {
	c := callOf(ctx)
	c.imports(req.Batch, req.Params.DryRun)
	if err := s.catchUp(ctx); err != nil && !req.Params.DryRun {
		return nil, err
	}
	origin, err := s.owner(c)
	if err != nil {
		return nil, err
	}
	idem := idempotent{key: req.Params.IdempotencyKey, request: target{Entry: req.Batch, Body: req.Body}, once: new([]byte)}
	report := gen.ImportReport{Batch: req.Batch, DryRun: req.Params.DryRun, Results: []gen.ImportResult{}}
	for _, r := range c.rejected {
		report.Results = append(report.Results, rejection(r.line, r.err))
	}
	items := make([]item, 0, len(req.Body.Lines))
	var named []item // they come last, see proposeLines
	for i := range req.Body.Lines {
		line := &req.Body.Lines[i]
		it, done, err := s.prepare(ctx, line, i, origin, idem, req.Params.DryRun)
		switch {
		case err != nil && !lineFault(err):
			return nil, err
		case err != nil:
			report.Results = append(report.Results, rejection(line.Line, err))
		case done != nil:
			report.Results = append(report.Results, *done)
		case it.named:
			named = append(named, it)
		default:
			items = append(items, it)
		}
	}
	if err := s.writeItems(ctx, req, idem, append(items, named...), &report); err != nil {
		return nil, err
	}
	slices.SortStableFunc(report.Results, func(a, b gen.ImportResult) int { return a.Line - b.Line })
	count(&report)
	return gen.ImportEntries200JSONResponse(report), nil
}

// imports says in the audit event which batch is imported. One that is only checked writes
// nothing, but the event names the entries that its lines are like.
func (c *call) imports(batch string, dry bool) {
	c.event.Subject = batch
	if dry {
		c.event.Changes = []string{"dry_run"}
	}
}

// lineFault tells an error that is one line's own from one of the node's.
func lineFault(err error) bool {
	status := problemKinds[asAPIError(err).code].status
	return status >= 400 && status < 500 && status != 499
}

func rejection(line int, err error) gen.ImportResult {
	e := asAPIError(err)
	return gen.ImportResult{Line: line, Outcome: gen.ImportResultOutcomeRejected, Code: e.code, Errors: e.fields}
}

func count(r *gen.ImportReport) {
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

// prepare makes one line's write, or its result when there is nothing to write.
func (s *service) prepare(ctx context.Context, line *gen.ImportLine, n int, origin watchlist.Origin, idem idempotent, dry bool) (item, *gen.ImportResult, error) {
	id := watchlist.EntryID(line.Id)
	if id == "" {
		u, err := s.opt.NewID()
		if err != nil {
			return item{}, nil, fmt.Errorf("draw an id: %w", err)
		}
		id = watchlist.NewEntryID(origin.Country, u)
	}
	if id.Origin() != origin.Country {
		return item{}, nil, &apiError{code: "foreign_origin", fields: []gen.FieldProblem{{Pointer: "/id", Code: "foreign_origin", Detail: "the id must begin with this cluster's country"}}}
	}
	put := command.EntryPut{Op: command.OpCreate}
	var old *watchlist.Entry
	err := watchlist.ErrNotFound
	if line.Id != "" { // the id was not drawn just now
		old, err = s.deps.Entries.Entry(id)
	}
	switch {
	case err == nil && old.Origin != origin:
		return item{}, nil, s.ours(callOf(ctx), old.Origin)
	case err == nil && old.Status == watchlist.StatusWithdrawn: // not "unchanged": nobody is found by it
		return item{}, nil, fail("bad_transition")
	case err == nil:
		put.Op, put.IfRevision = command.OpReplace, old.Revision
	case !errors.Is(err, watchlist.ErrNotFound):
		return item{}, nil, err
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
		return item{}, nil, err
	}
	if line.Source.Id != "" || isExported {
		e.Source = watchlist.Source{Format: string(line.Source.Format), List: line.Source.List, ID: line.Source.Id}
	}
	part := idem
	if part.key != "" {
		part.key += "/" + itoa(n)
	}
	keep := s.deps.Blobs.Put
	if dry {
		keep = nil
	}
	if err := s.fill(ctx, e, &line.Entry, part, keep); err != nil {
		return item{}, nil, err
	}
	if old != nil && same(old, e) {
		return item{}, &gen.ImportResult{Line: line.Line, Outcome: gen.ImportResultOutcomeUnchanged, Id: string(id), Revision: int64(old.Revision)}, nil
	}
	if err := refuseStaleLine(line, old); err != nil {
		return item{}, nil, err
	}
	if dry {
		if err := s.findDuplicate(callOf(ctx), e, old); err != nil {
			return item{}, nil, err
		}
	}
	put.Entry, put.Assessment = *e, assessed(e, old, &line.Entry)
	put.Entry.Extensions, put.Entry.Creation = nil, nil // the state machine keeps them
	size, err := measurePut(&put, old)
	if err != nil {
		return item{}, nil, err
	}
	it := item{line: line.Line, named: line.Id != "", put: put, size: size}
	if len(line.Entry.Faces) > 0 {
		it.warnings = s.warnOfFaces(e)
	}
	it.warnings = append(it.warnings, warnOfWords(e, old)...)
	it.warnings = append(it.warnings, s.warnOfIndistinct(e)...)
	if dry && old == nil { // a search for each line would hold up the import itself
		it.warnings = append(it.warnings, s.warnOfPerson(ctx, e)...)
	}
	return it, nil, nil
}

// same compares two versions of an entry by what an import can set; faces by
// template and photo, since their ids are drawn anew.
func same(a, b *watchlist.Entry) bool {
	if len(a.Faces) != len(b.Faces) {
		return false
	}
	for i := range a.Faces {
		if !slices.Equal(a.Faces[i].Template, b.Faces[i].Template) || a.Faces[i].Photo != b.Faces[i].Photo {
			return false
		}
	}
	x, y := inputOf(a), inputOf(b)
	return reflect.DeepEqual(x, y) && a.Source == b.Source
}

// writeItems proposes the items in commands that fit the log.
func (s *service) writeItems(ctx context.Context, req gen.ImportEntriesRequestObject, idem idempotent, items []item, report *gen.ImportReport) error {
	c := callOf(ctx)
	if req.Params.DryRun {
		for _, it := range items {
			report.Results = append(report.Results, written(it, it.put.Entry.ID, it.put.IfRevision+1))
		}
		return nil
	}
	for n := 0; len(items) > 0; n++ {
		k, size := 0, 0
		for k < len(items) && items[k].named == items[0].named && (k == 0 || size+items[k].size <= room) {
			size += items[k].size
			k++
		}
		chunk := items[:k]
		items = items[k:]
		body := command.EntryBatch{Batch: watchlist.BatchID(req.Batch), Label: req.Body.Label, Items: make([]command.EntryPut, 0, k)}
		var ids []string
		for _, it := range chunk {
			body.Items = append(body.Items, it.put)
			if it.named {
				ids = append(ids, string(it.put.Entry.ID))
			}
		}
		r, err := s.proposeLines(ctx, idem.part(n), body, ids)
		if slices.ContainsFunc(body.Items, func(p command.EntryPut) bool { return p.TermsOnly }) {
			err = explainTermsWait(err)
		}
		if err != nil {
			return err
		}
		if len(r.Items) != len(chunk) {
			return &apiError{code: "internal", cause: errors.New("a batch's result has another length than the batch")}
		}
		report.Index = int64(r.Index)
		for i, one := range r.Items {
			c.names(one.Twin)
			report.Results = append(report.Results, batchResult(chunk[i], one))
			if one.Code == command.OK {
				c.event.Entries = append(c.event.Entries, one.Entry)
			}
		}
	}
	return nil
}

// proposeLines proposes one command of an import. ids are those that its lines came with,
// none for lines without; the two never share a command. Lines without an id are cut into
// the same commands whenever the request is sent again. Of the others, those that a
// broken-off try has written are unchanged by then, and the rest moves up: what the try
// left under the key is no answer to them, so they go under a key of their own.
func (s *service) proposeLines(ctx context.Context, idem idempotent, body command.Body, ids []string) (command.Result, error) {
	r, err := s.propose(ctx, idem, body)
	if err != nil || !r.Replayed || len(ids) == 0 || slices.EqualFunc(r.Items, ids, func(one command.Result, id string) bool {
		return string(one.Entry) == id || string(one.Report) == id
	}) {
		return r, err
	}
	idem.key += "#" + filterHash(ids)
	return s.propose(ctx, idem, body)
}

func batchResult(it item, r command.Result) gen.ImportResult {
	if r.Code != command.OK {
		return rejection(it.line, refusal(r))
	}
	return written(it, r.Entry, r.Revision)
}

func written(it item, id watchlist.EntryID, revision uint64) gen.ImportResult {
	out := gen.ImportResult{Line: it.line, Outcome: gen.ImportResultOutcomeCreated, Id: string(id), Revision: int64(revision), Warnings: it.warnings}
	if it.put.Op == command.OpReplace {
		out.Outcome = gen.ImportResultOutcomeReplaced
	}
	return out
}

// UndoImport takes a batch back.
func (s *service) UndoImport(ctx context.Context, req gen.UndoImportRequestObject) (gen.UndoImportResponseObject, error) {
	c := callOf(ctx)
	c.event.Reason, c.event.Subject = req.Body.Reason, req.Batch
	idem := idempotent{key: req.Params.IdempotencyKey, request: target{Entry: req.Batch, Body: req.Body}}
	out, err := s.undoBatch(ctx, idem, req.Batch, command.BatchUndo{Batch: watchlist.BatchID(req.Batch), Reason: req.Body.Reason})
	if err != nil {
		return nil, err
	}
	return gen.UndoImport200JSONResponse(out), nil
}

// undoBatch proposes the undoing of a batch of entries or of reports until nothing of it is left.
func (s *service) undoBatch(ctx context.Context, idem idempotent, batch string, undo command.Body) (gen.UndoReport, error) {
	c := callOf(ctx)
	out := gen.UndoReport{Batch: batch}
	for n := 0; ; n++ {
		r, err := s.propose(ctx, idem.part(n), undo)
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
		c.event.Changes = []string{"undone=" + itoa(out.Undone), "kept=" + itoa(out.Kept)}
		if !r.More {
			return out, nil
		}
	}
}

// measurePut returns the size of a write in a batch, and refuses one that no batch can hold. It reduces a large
// write to its terms if nothing else differs from old, the stored entry or nil.
func measurePut(put *command.EntryPut, old *watchlist.Entry) (int, error) {
	b, err := command.Marshal(put)
	if len(b) > room && differsInTermsOnly(&put.Entry, old) {
		*put = put.KeepTermsOnly()
		b, err = command.Marshal(put)
	}
	if err != nil {
		return 0, fmt.Errorf("measure an entry: %w", err)
	}
	if len(b) > room {
		return 0, watchlist.ErrTooLarge
	}
	return len(b) + 16, nil
}
