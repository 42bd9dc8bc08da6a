package api

import (
	"cmp"
	"context"
	"errors"
	"reflect"
	"strings"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// reportOut converts a reported document as it stands at now.
func reportOut(r *watchlist.ReportedDocument, now int64) gen.Report {
	return gen.Report{
		Id: string(r.ID), Origin: originOut(r.Origin), Revision: int64(r.Revision),
		Counts: r.Counts(now), Type: gen.DocumentType(r.Type), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer),
		Status: gen.ReportStatus(r.Status), Reported: r.Reported.String(), Expiry: r.Expiry.String(), Reference: r.Reference,
		KeepUntil: timeAt(r.KeepUntil), ReleasableTo: castAll[gen.Country](r.ReleasableTo), Specimen: r.Specimen,
		Withdrawn: r.Withdrawn, WithdrawnReason: r.WithdrawnReason, CreatedAt: timeAt(r.CreatedAt), UpdatedAt: timeAt(r.UpdatedAt),
	}
}

// applyReport writes a client's fields over r and leaves id, origin, stamps and
// withdrawal alone. The result is validated.
func applyReport(r *watchlist.ReportedDocument, in *gen.ReportInput) error {
	if err := checkTexts("", in, r); err != nil {
		return err
	}
	var errs watchlist.ValidationError
	r.Type, r.Number, r.NumberTo = string(in.Type), numberIn(in.Number), numberIn(in.NumberTo)
	r.Issuer = countryIn(in.Issuer, "/issuer", &errs)
	r.Status = watchlist.ReportStatus(in.Status)
	r.Reported, r.Expiry = dateIn(in.Reported, "/reported", &errs), dateIn(in.Expiry, "/expiry", &errs)
	r.Reference, r.KeepUntil = strings.TrimSpace(in.Reference), in.KeepUntil.UnixMilli()
	r.ReleasableTo = countriesIn(in.ReleasableTo, "/releasable_to", &errs)
	r.Specimen = in.Specimen
	if len(errs) > 0 {
		return errs
	}
	return r.Validate()
}

// findingOut converts what a lead says of a reported document.
func findingOut(f watchlist.DocumentFinding) gen.DocumentFinding {
	r := f.Report
	return gen.DocumentFinding{
		Document: f.Document, Kind: gen.DocumentFindingKind(f.Kind), ReportId: string(r.ID), Origin: originOut(r.Origin), Status: gen.ReportStatus(r.Status),
		Type: gen.DocumentType(r.Type), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer), Reported: r.Reported.String(),
		Reference: r.Reference, OtherType: f.OtherType, IssuerUnknown: f.IssuerUnknown, Specimen: r.Specimen, Notice: adviceOut(f.Notice()),
	}
}

// ListReports lists reported documents page by page.
func (s *service) ListReports(ctx context.Context, req gen.ListReportsRequestObject) (gen.ListReportsResponseObject, error) {
	c, p := callOf(ctx), req.Params
	cur, err := parseCursor(p.Cursor, "reports", string(p.Status), p.Issuer)
	if err != nil {
		return nil, err
	}
	if err := s.prepareRead(ctx, p.Consistency != gen.ListReportsParamsConsistencyLocal, p.MinIndex); err != nil {
		return nil, err
	}
	limit := cmp.Or(p.Limit, defaultPage)
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	found, next, err := s.deps.Reports.Reports(watchlist.ReportID(cur.After), limit, func(r *watchlist.ReportedDocument) bool {
		return v.seesReport(r) && (p.Status == "" || r.Status == watchlist.ReportStatus(p.Status)) && (p.Issuer == "" || r.Issuer == watchlist.Country(p.Issuer))
	})
	if err != nil {
		return nil, err
	}
	now := s.opt.Now().UnixMilli()
	out := gen.ListReports200JSONResponse{Items: mapAll(found, func(r *watchlist.ReportedDocument) gen.Report {
		c.event.Reports = append(c.event.Reports, r.ID)
		return reportOut(r, now)
	})}
	out.Next = cur.next(string(next))
	return out, nil
}

// GetReport reads one reported document.
func (s *service) GetReport(ctx context.Context, req gen.GetReportRequestObject) (gen.GetReportResponseObject, error) {
	c := callOf(ctx)
	c.event.Reports = []watchlist.ReportID{watchlist.ReportID(req.Report)}
	if err := s.prepareRead(ctx, req.Params.Consistency != gen.GetReportParamsConsistencyLocal, req.Params.MinIndex); err != nil {
		return nil, err
	}
	r, err := s.deps.Reports.Report(watchlist.ReportID(req.Report))
	if err != nil {
		return nil, err
	}
	v, err := s.visibilityOf(c)
	if err != nil {
		return nil, err
	}
	if !v.seesReport(r) {
		return nil, failNotShared(r.Origin)
	}
	c.headers["ETag"] = formatETag(r.Revision)
	return gen.GetReport200JSONResponse(reportOut(r, s.opt.Now().UnixMilli())), nil
}

// CreateReport reports a document.
func (s *service) CreateReport(ctx context.Context, req gen.CreateReportRequestObject) (gen.CreateReportResponseObject, error) {
	c := callOf(ctx)
	r, err := s.newReport(c, "")
	if err != nil {
		return nil, err
	}
	if err := applyReport(r, req.Body); err != nil {
		return nil, err
	}
	w, err := s.putReport(ctx, idempotency{key: req.Params.IdempotencyKey, request: req.Body}, command.ReportItem{Op: command.OpCreate, Report: *r})
	if err != nil {
		return nil, err
	}
	c.headers["Location"] = "/v1/documents/" + w.Id
	return gen.CreateReport201JSONResponse{ReportWrittenJSONResponse: gen.ReportWrittenJSONResponse(w)}, nil
}

// newReport returns an empty report of the caller's service. It draws an id unless one is given.
func (s *service) newReport(c *call, given string) (*watchlist.ReportedDocument, error) {
	origin, err := s.owner(c)
	if err != nil {
		return nil, err
	}
	id, err := resolveID(s, given, origin)
	return &watchlist.ReportedDocument{ID: watchlist.ReportID(id), Origin: origin}, err
}

// putReport proposes one report and converts the result.
func (s *service) putReport(ctx context.Context, idem idempotency, it command.ReportItem) (gen.ReportWritten, error) {
	c := callOf(ctx)
	c.event.Reports = []watchlist.ReportID{it.Report.ID}
	r, err := s.propose(ctx, idem, command.ReportPut{Items: []command.ReportItem{it}})
	if err != nil {
		return gen.ReportWritten{}, err
	}
	r.Report = cmp.Or(r.Report, it.Report.ID)
	c.event.Reports = []watchlist.ReportID{r.Report}
	c.headers["ETag"] = formatETag(r.Revision)
	return gen.ReportWritten{Id: string(r.Report), Revision: int64(r.Revision), Index: int64(r.Index), Replayed: r.Replayed}, nil
}

// loadReport returns a copy of the report that a change starts from, at the revision in If-Match.
func (s *service) loadReport(ctx context.Context, id, ifMatch string, required, replayable bool) (*watchlist.ReportedDocument, error) {
	callOf(ctx).event.Reports = []watchlist.ReportID{watchlist.ReportID(id)}
	want, err := beginChange(ctx, s, ifMatch, required)
	if err != nil {
		return nil, err
	}
	r, err := s.deps.Reports.Report(watchlist.ReportID(id))
	if err == nil {
		err = s.checkOwner(callOf(ctx), r.Origin)
	}
	if err != nil {
		return nil, err
	}
	r = r.Clone()
	if r.Revision, err = pickRevision(r.Revision, want, replayable); err != nil {
		return nil, err
	}
	if r.Withdrawn && !replayable {
		return nil, fail("bad_transition")
	}
	return r, nil
}

// ReplaceReport replaces what a client sets of a report.
func (s *service) ReplaceReport(ctx context.Context, req gen.ReplaceReportRequestObject) (gen.ReplaceReportResponseObject, error) {
	idem := idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Report, IfMatch: req.Params.IfMatch, Body: req.Body}}
	r, err := s.loadReport(ctx, req.Report, req.Params.IfMatch, true, idem.key != "")
	if err != nil {
		return nil, err
	}
	r.Withdrawn, r.WithdrawnReason = false, ""
	if err := applyReport(r, req.Body); err != nil {
		return nil, err
	}
	w, err := s.putReport(ctx, idem, command.ReportItem{Op: command.OpReplace, Report: *r, IfRevision: r.Revision})
	return gen.ReplaceReport200JSONResponse{ReportWrittenJSONResponse: gen.ReportWrittenJSONResponse(w)}, err
}

// WithdrawReport ends a report.
func (s *service) WithdrawReport(ctx context.Context, req gen.WithdrawReportRequestObject) (gen.WithdrawReportResponseObject, error) {
	callOf(ctx).event.Reason = req.Body.Reason
	idem := idempotency{key: req.Params.IdempotencyKey, request: target{Entry: req.Report, IfMatch: req.Params.IfMatch, Body: req.Body}}
	for try := 0; ; try++ {
		r, err := s.loadReport(ctx, req.Report, req.Params.IfMatch, false, idem.key != "")
		if err != nil {
			return nil, err
		}
		r.Withdrawn, r.WithdrawnReason = true, req.Body.Reason
		w, err := s.putReport(ctx, idem.forPart(try), command.ReportItem{Op: command.OpWithdraw, Report: *r, IfRevision: r.Revision})
		if shouldRetry(err, req.Params.IfMatch, try) {
			continue
		}
		return gen.WithdrawReport200JSONResponse{ReportWrittenJSONResponse: gen.ReportWrittenJSONResponse(w)}, err
	}
}

// ImportReports writes the lines of one request of a batch.
func (s *service) ImportReports(ctx context.Context, req gen.ImportReportsRequestObject) (gen.ImportReportsResponseObject, error) {
	callOf(ctx).recordBatch(req.Batch, req.Params.DryRun)
	if err := s.catchUp(ctx); err != nil && !req.Params.DryRun {
		return nil, err
	}
	items, err := prepareItems(len(req.Body.Lines), func(i int) (batchItem[command.ReportItem], error) {
		it, err := s.prepareReport(callOf(ctx), &req.Body.Lines[i])
		it.result.Line = req.Body.Lines[i].Line
		return it, err
	})
	report := gen.ImportReport{Batch: req.Batch, DryRun: req.Params.DryRun}
	if err == nil && !report.DryRun {
		idem := newIdempotency(req.Params.IdempotencyKey, req.Batch, req.Body)
		report.Index, err = writeItems(ctx, s, idem, items, func(puts []command.ReportItem) command.Body {
			return command.ReportPut{Batch: watchlist.BatchID(req.Batch), Label: req.Body.Label, Items: puts}
		})
	}
	addResults(&report, items)
	return gen.ImportReports200JSONResponse(report), err
}

// prepareReport makes the write of one line, or only its result if there is nothing to write.
func (s *service) prepareReport(c *call, line *gen.ReportImportLine) (it batchItem[command.ReportItem], _ error) {
	r, err := s.newReport(c, line.Id)
	if err != nil {
		return it, err
	}
	it.put.Op = command.OpCreate
	old, err := s.deps.Reports.Report(r.ID)
	switch {
	case err == nil && old.Origin != r.Origin:
		return it, s.checkOwner(c, old.Origin)
	case err == nil && old.Withdrawn:
		return it, fail("bad_transition")
	case err == nil:
		it.put.Op, it.put.IfRevision, r = command.OpReplace, old.Revision, old.Clone()
	case !errors.Is(err, watchlist.ErrNotFound):
		return it, err
	}
	if err := applyReport(r, &line.Report); err != nil {
		return it, err
	}
	if old != nil && reflect.DeepEqual(old.Clone(), r.Clone()) {
		it.result = unchangedResult(string(r.ID), old.Revision)
		return it, nil
	}
	it.put.Report = *r
	b, err := command.Marshal(it.put)
	it.result, it.size, it.named = previewResult(string(r.ID), it.put.IfRevision), len(b)+itemOverhead, line.Id != ""
	return it, err
}

// UndoReports takes a batch of reported documents back.
func (s *service) UndoReports(ctx context.Context, req gen.UndoReportsRequestObject) (gen.UndoReportsResponseObject, error) {
	undo := command.ReportUndo{Batch: watchlist.BatchID(req.Batch), Reason: req.Body.Reason}
	callOf(ctx).event.Reason = undo.Reason
	out, err := undoBatch(ctx, s, newIdempotency(req.Params.IdempotencyKey, req.Batch, req.Body), req.Batch, undo)
	return gen.UndoReports200JSONResponse(out), err
}

// ReportReader reads this node's copy of the reported documents. Reports are
// shared: they are not changed.
type ReportReader interface {
	// Report returns watchlist.ErrNotFound for an unknown id.
	Report(id watchlist.ReportID) (*watchlist.ReportedDocument, error)
	// Reports lists as EntryReader.Entries does.
	Reports(
		after watchlist.ReportID, limit int, keep func(*watchlist.ReportedDocument) bool,
	) ([]*watchlist.ReportedDocument, watchlist.ReportID, error)
}
