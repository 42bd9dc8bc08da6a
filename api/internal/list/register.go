package list

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/takenoff"
)

// reportItem is one line of an import of reported documents.
type reportItem = batchItem[command.ReportItem]

// ImportReports writes the lines of one request of a batch.
func (h *Documents) ImportReports(ctx context.Context, req gen.ImportReportsRequestObject) (gen.ImportReportsResponseObject, error) {
	request.CallOf(ctx).RecordBatch(req.Batch, req.Params.DryRun)
	if err := h.CatchUp(ctx); err != nil && !req.Params.DryRun {
		return nil, err
	}
	batch, err := h.Senders.resolveBatch(request.CallOf(ctx), reportBatchPrefix, req.Batch, false)
	if err != nil {
		return nil, err
	}
	w := &registerWriter{Documents: h, isSeen: map[string]bool{}}
	if w.corrected, err = h.indexCorrected(); err != nil {
		return nil, err
	}
	items, err := prepareItems(len(req.Body.Lines), func(i int) (reportItem, error) {
		it, err := w.prepareReport(ctx, &req.Body.Lines[i])
		it.result.Line = req.Body.Lines[i].Line
		return it, err
	})
	report := client.ImportReport{Batch: req.Batch, DryRun: req.Params.DryRun}
	if err == nil && !report.DryRun {
		idem := request.NewIdempotency(req.Params.IdempotencyKey, req.Batch, req.Body)
		report.Index, err = writeItems(ctx, h.Env, idem, items, func(puts []command.ReportItem) command.Body {
			return command.ReportPut{Batch: batch, Label: req.Body.Label, Items: puts}
		})
		if err == nil {
			err = h.Senders.storeSent(ctx, collectSent(items))
		}
	}
	addResults(&report, items)
	return gen.ImportReports200JSONResponse(report), err
}

// registerWriter prepares the lines of one request of an import of reported documents. Its keys are those of IdentifyDocument.
type registerWriter struct {
	*Documents
	isSeen map[string]bool
	// corrected has the reports whose document a person has corrected, by the one that was sent.
	corrected map[string][]watchlist.ReportID
	// found has the documents whose withdrawn reports were erased. It is nil until a line needs it.
	found *takenoff.Index
}

// prepareReport makes the write of one line, or only its result if there is nothing to write.
func (w *registerWriter) prepareReport(ctx context.Context, line *client.ReportImportLine) (it reportItem, _ error) {
	sent, err := w.newReport(request.CallOf(ctx), line.Id)
	if err != nil {
		return it, err
	}
	old, err := w.Node.Registry.Report(sent.ID)
	switch {
	case err == nil && !w.Access.SameOwner(old.Origin, sent.Origin):
		return it, w.Access.CheckOwner(request.CallOf(ctx), old.Origin)
	case err == nil && old.Withdrawn:
		return it, request.Fail("bad_transition")
	case err == nil:
		sent = old.Clone()
	case !errors.Is(err, watchlist.ErrNotFound):
		return it, err
	}
	if err := applyReport(sent, &line.Report); err != nil {
		return it, err
	}
	if old == nil {
		if old, err = w.recognise(ctx, sent); err != nil {
			return it, err
		}
	}
	it.put = command.ReportItem{Op: command.OpCreate, Report: *sent}
	it.result = previewResult(string(sent.ID), 0)
	if old != nil {
		if it, err = w.mergeReport(sent, old, w.listUnstated(line)); err != nil {
			return it, err
		}
	}
	it.result.Warnings = append(it.result.Warnings, warnOfEnd(w.Env, "/keep_until", it.put.Report.KeepUntil)...)
	if it.result.Outcome == client.ImportResultOutcomeUnchanged {
		return it, nil
	}
	b, err := command.Marshal(it.put)
	// A line without an id is unchanged on a second try too, because its document is recognised.
	it.size, it.named = len(b)+itemOverhead, true
	return it, err
}

// recognise returns the owner's report of a line's document, or nil. It refuses a document whose report a person has withdrawn.
func (w *registerWriter) recognise(ctx context.Context, sent *watchlist.ReportedDocument) (*watchlist.ReportedDocument, error) {
	key := sent.IdentifyDocument()
	if w.isSeen[key] {
		return nil, request.FailField("invalid", "/number", "duplicate", "an earlier line has this document: keep one of the two")
	}
	w.isSeen[key] = true
	reports, err := w.findReports(ctx, sent, w.corrected[key])
	if err != nil {
		return nil, err
	}
	var withdrawn watchlist.ReportID
	for _, r := range reports {
		isSame := r.IdentifyDocument() == key || slices.Contains(w.corrected[key], r.ID) && r.Reference == sent.Reference
		if !isSame || !w.Access.SameOwner(r.Origin, sent.Origin) {
			continue
		}
		if !r.Withdrawn {
			return r, nil
		}
		last, err := w.findLastSent(r.ID)
		if err != nil {
			return nil, err
		}
		if !last.IsUndoneReport() {
			withdrawn = r.ID
		}
	}
	if withdrawn == "" {
		if withdrawn, err = w.findErased(sent); withdrawn == "" {
			return nil, err
		}
	}
	return nil, request.FailField("invalid", "/number", "report_withdrawn", "report "+string(withdrawn)+" of this document was withdrawn: "+
		"if it is missing again, report it by hand ('vigie document add'), and otherwise delete the row")
}

// findErased returns the erased report of a document that was found, or "".
func (w *registerWriter) findErased(sent *watchlist.ReportedDocument) (watchlist.ReportID, error) {
	if w.found == nil {
		erased, key, err := w.Senders.Node.Registry.TakenOff()
		if err != nil {
			return "", err
		}
		w.found = takenoff.NewIndex(key, sent.Origin, watchlist.Source{})
		for _, x := range erased {
			w.found.Add(x.Entry, x.Digests)
		}
	}
	return w.found.FindDocument(sent), nil
}

// listUnstated names the fields whose values in a line are only defaults for a new report.
func (w *registerWriter) listUnstated(line *client.ReportImportLine) []string {
	in := &line.Report
	// A row without an end gets the usual one, counted from the day of each import.
	hasUsualEnd := in.KeepUntil.Sub(w.Now().AddDate(reportYears, 0, 0)).Abs() < 48*time.Hour
	isLeftOut := map[string]bool{"expiry": in.Expiry == "", "releasable_to": in.ReleasableTo == nil, "keep_until": hasUsualEnd}
	fields := []string{"status", "reported", "expiry", "reference", "keep_until", "releasable_to", "specimen"}
	return slices.DeleteFunc(fields, func(field string) bool {
		if len(line.Fields) > 0 {
			return slices.Contains(line.Fields, field)
		}
		return !isLeftOut[field]
	})
}

// mergeReport makes the write of what a register has changed in a report since it last sent it. row is the line with its defaults.
func (w *registerWriter) mergeReport(row, old *watchlist.ReportedDocument, unstated []string) (it reportItem, _ error) {
	version, err := w.findLastSent(old.ID)
	if err != nil {
		return it, err
	}
	last := cmp.Or(version.Report, old)
	// A line that names a report by its id means to change it, whoever has made it.
	if version.IsUnsentReport() && old.ID == row.ID {
		version, last = watchlist.SentVersion{}, old
	}
	sent := row.Clone()
	damaged := edition.Repair(sent, last, edition.ReportFields, true)
	if version.IsUnsentReport() {
		last = &watchlist.ReportedDocument{}
	}
	edition.Copy(sent, last, edition.ReportFields, unstated...)
	if len(edition.Diff(last, sent, edition.ReportFields)) > 0 {
		it.sent = &watchlist.SentVersion{Report: sent}
	}
	if version.Report == nil && old.Revision > 1 && old.ID != sent.ID {
		last = sent // An earlier release has not noted who changed the report, so it may have been a person.
	}
	merged, conflicts := edition.Merge(last, sent, old, edition.ReportFields)
	switch {
	case version.IsUnsentReport():
		merged, conflicts = edition.Complete(version.Report, sent, old, edition.ReportFields), nil
		merged.Specimen = old.Specimen
	case merged.Number != old.Number || merged.NumberTo != old.NumberTo:
		merged.Number, merged.NumberTo = sent.Number, sent.NumberTo // Both ends of a run come from one side.
	}
	// A document that is reported anew counts again, although the register gives no end.
	isAnew := sent.Reported != last.Reported && sent.Reported != old.Reported
	if isAnew && merged.Ended(w.Now().UnixMilli()) {
		merged.KeepUntil = row.KeepUntil
	}
	it.put = command.ReportItem{Op: command.OpReplace, Report: *merged, IfRevision: old.Revision}
	it.result = previewResult(string(old.ID), old.Revision)
	if len(edition.Diff(merged, old, edition.ReportFields)) == 0 {
		it.result = unchangedResult(string(old.ID), old.Revision)
	}
	isUnstated := func(field string) bool { return slices.Contains(unstated, field) }
	kept := slices.DeleteFunc(edition.Diff(merged, sent, edition.ReportFields), isUnstated)
	warnings := warnOfResent(damaged, conflicts, kept)
	if version.IsUnsentReport() {
		warnings = warnOfEntered(damaged, kept)
	}
	it.result.Warnings = append(warnings, warnOfUnshared(row, merged, unstated)...)
	return it, merged.Validate()
}

// warnOfUnshared says that the default recipients of an import do not reach a report that exists already.
func warnOfUnshared(row, merged *watchlist.ReportedDocument, unstated []string) []client.Warning {
	isLacking := func(c watchlist.Country) bool { return !slices.Contains(merged.ReleasableTo, c) }
	if !slices.Contains(unstated, "releasable_to") || !slices.ContainsFunc(row.ReleasableTo, isLacking) {
		return nil
	}
	const detail = "a default holds for new reports only, so this one keeps its recipients: give the file a column for them"
	return []client.Warning{{Pointer: "/releasable_to", Code: "stored_value_kept", Detail: detail}}
}
