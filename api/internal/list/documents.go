package list

import (
	"cmp"
	"context"
	"strings"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// Documents serves the lost, stolen and revoked documents that are reported.
type Documents struct {
	*request.Env
	Access  *access.Filter
	Senders *Senders
}

// reportOut converts a reported document as it stands at now.
func reportOut(r *watchlist.ReportedDocument, now int64) client.Report {
	return client.Report{
		Id: string(r.ID), Origin: wire.OriginOut(r.Origin), Revision: int64(r.Revision),
		Counts: r.Counts(now), Type: client.DocumentType(r.Type), Number: r.Number, NumberTo: r.NumberTo, Issuer: string(r.Issuer),
		Status: client.ReportStatus(r.Status), Reported: r.Reported.String(), Expiry: r.Expiry.String(), Reference: r.Reference,
		KeepUntil: wire.TimeAt(r.KeepUntil), ReleasableTo: wire.CastAll[client.Country](r.ReleasableTo), Specimen: r.Specimen,
		Withdrawn: r.Withdrawn, WithdrawnReason: r.WithdrawnReason,
		CreatedAt: wire.TimeAt(r.CreatedAt), UpdatedAt: wire.TimeAt(r.UpdatedAt),
	}
}

// applyReport writes a client's fields over r and leaves id, origin, stamps and withdrawal alone. The result is validated.
func applyReport(r *watchlist.ReportedDocument, in *client.ReportInput) error {
	if err := request.CheckTexts("", in, r); err != nil {
		return err
	}
	var errs watchlist.ValidationError
	r.Type, r.Number, r.NumberTo = string(in.Type), wire.NumberIn(in.Number), wire.NumberIn(in.NumberTo)
	r.Issuer = wire.CountryIn(in.Issuer, "/issuer", &errs)
	r.Status = watchlist.ReportStatus(in.Status)
	r.Reported, r.Expiry = wire.DateIn(in.Reported, "/reported", &errs), wire.DateIn(in.Expiry, "/expiry", &errs)
	r.Reference, r.KeepUntil = strings.TrimSpace(in.Reference), in.KeepUntil.UnixMilli()
	r.ReleasableTo = wire.CountriesIn(in.ReleasableTo, "/releasable_to", &errs)
	r.Specimen = in.Specimen
	if len(errs) > 0 {
		return errs
	}
	return r.Validate()
}

// ListReports lists reported documents page by page.
func (h *Documents) ListReports(ctx context.Context, req gen.ListReportsRequestObject) (gen.ListReportsResponseObject, error) {
	c, p := request.CallOf(ctx), req.Params
	cur, err := request.ParseCursor(p.Cursor, "reports", string(p.Status), p.Issuer)
	if err != nil {
		return nil, err
	}
	v, err := h.Access.BeginRead(ctx, p.Consistency != request.LocalRead, p.MinIndex)
	if err != nil {
		return nil, err
	}
	keep := func(r *watchlist.ReportedDocument) bool {
		return v.SeesReport(r) && (p.Status == "" || r.Status == watchlist.ReportStatus(p.Status)) &&
			(p.Issuer == "" || r.Issuer == watchlist.Country(p.Issuer))
	}
	if p.Sort != "" || p.Offset > 0 || p.XVigieSearch != "" {
		page, err := h.listSorted(ctx, &p, keep)
		return gen.ListReports200JSONResponse(page), err
	}
	found, next, err := h.Node.Registry.Reports(watchlist.ReportID(cur.After), cmp.Or(p.Limit, request.DefaultPage), keep)
	if err != nil {
		return nil, err
	}
	now := h.Now().UnixMilli()
	out := gen.ListReports200JSONResponse{Items: wire.Map(found, func(r *watchlist.ReportedDocument) client.Report {
		c.Event.Reports = append(c.Event.Reports, r.ID)
		return reportOut(r, now)
	})}
	out.Next = cur.Next(string(next))
	return out, nil
}

// GetReport reads one reported document.
func (h *Documents) GetReport(ctx context.Context, req gen.GetReportRequestObject) (gen.GetReportResponseObject, error) {
	c := request.CallOf(ctx)
	c.Event.Reports = []watchlist.ReportID{watchlist.ReportID(req.Report)}
	v, err := h.Access.BeginRead(ctx, req.Params.Consistency != request.LocalRead, req.Params.MinIndex)
	if err != nil {
		return nil, err
	}
	r, err := h.Node.Registry.Report(watchlist.ReportID(req.Report))
	if err != nil {
		return nil, err
	}
	if !v.SeesReport(r) {
		return nil, access.FailNotShared(r.Origin)
	}
	c.Headers["ETag"] = request.FormatETag(r.Revision)
	return gen.GetReport200JSONResponse(reportOut(r, h.Now().UnixMilli())), nil
}

// CreateReport reports a document.
func (h *Documents) CreateReport(ctx context.Context, req gen.CreateReportRequestObject) (gen.CreateReportResponseObject, error) {
	c := request.CallOf(ctx)
	r, err := h.newReport(c, "")
	if err != nil {
		return nil, err
	}
	if err := applyReport(r, req.Body); err != nil {
		return nil, err
	}
	w, err := h.putReport(ctx, request.Idempotency{Key: req.Params.IdempotencyKey, Request: req.Body},
		command.ReportItem{Op: command.OpCreate, Report: *r})
	if err != nil {
		return nil, err
	}
	h.warnOfOthers(ctx, r, &w)
	c.Headers["Location"] = "/v1/documents/" + w.Id
	return gen.CreateReport201JSONResponse{ReportWrittenJSONResponse: gen.ReportWrittenJSONResponse(w)}, nil
}

// newReport returns an empty report of the caller's service. It draws an id unless one is given.
func (h *Documents) newReport(c *request.Call, given string) (*watchlist.ReportedDocument, error) {
	origin := h.Access.Owner(c)
	id, err := resolveID(h.Env, given, origin)
	return &watchlist.ReportedDocument{ID: watchlist.ReportID(id), Origin: origin}, err
}

// putReport proposes one report and converts the result.
func (h *Documents) putReport(ctx context.Context, idem request.Idempotency, it command.ReportItem) (client.ReportWritten, error) {
	c := request.CallOf(ctx)
	c.Event.Reports = []watchlist.ReportID{it.Report.ID}
	r, err := h.Propose(ctx, idem, command.ReportPut{Items: []command.ReportItem{it}})
	if err != nil {
		return client.ReportWritten{}, err
	}
	r.Report = cmp.Or(r.Report, it.Report.ID)
	c.Event.Reports = []watchlist.ReportID{r.Report}
	c.Headers["ETag"] = request.FormatETag(r.Revision)
	out := client.ReportWritten{Id: string(r.Report), Revision: int64(r.Revision), Index: int64(r.Index), Replayed: r.Replayed}
	if warnings := warnOfEnd(h.Env, "/keep_until", it.Report.KeepUntil); warnings != nil && !it.Report.Withdrawn {
		out.Warnings = &warnings
	}
	return out, nil
}

// loadReport returns a copy of the report that a change starts from, at the revision in If-Match.
func (h *Documents) loadReport(ctx context.Context, id, ifMatch string, required, replayable bool) (*watchlist.ReportedDocument, error) {
	request.CallOf(ctx).Event.Reports = []watchlist.ReportID{watchlist.ReportID(id)}
	want, err := beginChange(ctx, h.Env, ifMatch, required)
	if err != nil {
		return nil, err
	}
	r, err := h.Node.Registry.Report(watchlist.ReportID(id))
	if err == nil {
		err = h.Access.CheckOwner(request.CallOf(ctx), r.Origin)
	}
	if err != nil {
		return nil, err
	}
	r = r.Clone()
	if r.Revision, err = pickRevision(r.Revision, want, replayable); err != nil {
		return nil, err
	}
	if r.Withdrawn && !replayable {
		return nil, request.Fail("bad_transition")
	}
	return r, nil
}

// ReplaceReport replaces what a client sets of a report.
func (h *Documents) ReplaceReport(ctx context.Context, req gen.ReplaceReportRequestObject) (gen.ReplaceReportResponseObject, error) {
	idem := newConditionalIdempotency(req.Params.IdempotencyKey, req.Report, req.Params.IfMatch, req.Body)
	r, err := h.loadReport(ctx, req.Report, req.Params.IfMatch, true, idem.Key != "")
	if err != nil {
		return nil, err
	}
	before := *r
	r.Withdrawn, r.WithdrawnReason = false, ""
	if err := applyReport(r, req.Body); err != nil {
		return nil, err
	}
	if err := h.keepFirstVersion(ctx, watchlist.ReportID(req.Report)); err != nil {
		return nil, err
	}
	w, err := h.putReport(ctx, idem, command.ReportItem{Op: command.OpReplace, Report: *r, IfRevision: r.Revision})
	if lifecycle.CorrectsDocument(r, &before) {
		w.Warnings = cmp.Or(w.Warnings, new([]client.Warning))
		*w.Warnings = append(*w.Warnings, client.Warning{
			Pointer: "/number", Code: "document_corrected",
			Detail: "the report now means another document: a post that has kept the former one must examine it again",
		})
	}
	return gen.ReplaceReport200JSONResponse{ReportWrittenJSONResponse: gen.ReportWrittenJSONResponse(w)}, err
}

// WithdrawReport ends a report.
func (h *Documents) WithdrawReport(ctx context.Context, req gen.WithdrawReportRequestObject) (gen.WithdrawReportResponseObject, error) {
	request.CallOf(ctx).Event.Reason = req.Body.Reason
	idem := newConditionalIdempotency(req.Params.IdempotencyKey, req.Report, req.Params.IfMatch, req.Body)
	for try := 0; ; try++ {
		r, err := h.loadReport(ctx, req.Report, req.Params.IfMatch, false, idem.Key != "")
		if err != nil {
			return nil, err
		}
		r.Withdrawn, r.WithdrawnReason = true, req.Body.Reason
		w, err := h.putReport(ctx, idem.ForPart(try), command.ReportItem{Op: command.OpWithdraw, Report: *r, IfRevision: r.Revision})
		if shouldRetry(err, req.Params.IfMatch, try) {
			continue
		}
		if err == nil {
			h.warnOfOthers(ctx, r, &w)
		}
		return gen.WithdrawReport200JSONResponse{ReportWrittenJSONResponse: gen.ReportWrittenJSONResponse(w)}, err
	}
}

// UndoReports takes a batch of reported documents back.
func (h *Documents) UndoReports(ctx context.Context, req gen.UndoReportsRequestObject) (gen.UndoReportsResponseObject, error) {
	if err := h.CatchUp(ctx); err != nil {
		return nil, err
	}
	batch, err := h.Senders.resolveBatch(request.CallOf(ctx), reportBatchPrefix, req.Batch, true)
	if err != nil {
		return nil, err
	}
	undo := command.ReportUndo{Batch: batch, Reason: req.Body.Reason}
	request.CallOf(ctx).Event.Reason = undo.Reason
	out, err := undoBatch(ctx, h.Env, request.NewIdempotency(req.Params.IdempotencyKey, req.Batch, req.Body), req.Batch, undo)
	return gen.UndoReports200JSONResponse(out), err
}
