package fsm

import (
	"errors"
	"iter"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// Reported is an Index that also follows the reported documents.
type Reported interface {
	// ApplyReports takes over changed reports, before Apply is called for the same
	// raft index. It comes from the goroutine of the other calls. An error stops
	// the node.
	ApplyReports(changes []watchlist.ReportChange, index uint64) error
	// RebuildReports takes all reports over in place of its own.
	RebuildReports(reports iter.Seq2[*watchlist.ReportedDocument, error], index uint64) error
}

// reportBatches sets the batches of reported documents apart from those of
// entries. No batch of entries has a slash in its id.
const reportBatches = "reports/"

// fillReports hands all reports to the indexes that follow them.
func (f *FSM) fillReports(index uint64) error {
	for _, ix := range f.indexes {
		if r, ok := ix.(Reported); ok {
			if err := r.RebuildReports(f.reg.EachReportAhead(), index); err != nil {
				return err
			}
		}
	}
	return nil
}

// reportPut writes reported documents: one, or the lines of an import.
func (s *step) reportPut(c *command.ReportPut) (command.Result, error) {
	if c.Batch == "" {
		if len(c.Items) != 1 {
			return invalid("/items", "required", "without a batch there is exactly one item")
		}
		return s.putReport(&c.Items[0], "")
	}
	return writeBatch(s, reportBatches, c.Batch, c.Label, c.Items, func(p *command.ReportItem, b *watchlist.Batch) (command.Result, error) {
		return s.putReport(p, b.ID)
	})
}

// putReport writes one report, or says why not. In a batch it also records what
// the report was before.
func (s *step) putReport(p *command.ReportItem, batch watchlist.BatchID) (command.Result, error) {
	old, _, err := optional(s.tx.Report(p.Report.ID))
	if err != nil {
		return command.Result{}, err
	}
	code := s.refuseReport(p, old)
	if theirs, err := s.foreign(p.Report.Origin); err != nil {
		return command.Result{}, err
	} else if theirs || old != nil && old.Origin != p.Report.Origin && s.reader >= command.ServicesLevel {
		code = command.ForeignOrigin
	}
	if code == command.OK && old == nil {
		code, err = s.refuseErased(string(p.Report.ID))
	}
	if err != nil {
		return command.Result{}, err
	}
	if code != command.OK {
		r := command.Result{Code: code, Report: p.Report.ID}
		if old != nil {
			r.Revision = old.Revision
		}
		return r, nil
	}
	var v watchlist.ValidationError
	if err := p.Report.Validate(); errors.As(err, &v) {
		return command.Result{Code: command.Invalid, Report: p.Report.ID, Fields: v[:min(len(v), maxFields)]}, nil
	}
	r := p.Report.Clone()
	r.Revision, r.CreatedAt, r.UpdatedAt = 1, s.now, s.now
	if old != nil {
		r.Revision, r.CreatedAt = old.Revision+1, old.CreatedAt
	}
	s.stampCorrectedReport(r, old)
	if batch != "" {
		err = s.noteReportUndo(batch, r, old)
	} else if old == nil {
		err = s.noteUnsentReport(r)
	}
	if err != nil {
		return command.Result{}, err
	}
	return command.Result{Code: command.OK, Report: r.ID, Revision: r.Revision}, s.writeReport(r)
}

// stampCorrectedReport sets Corrected in the version of a report that replaces old, which is nil for a new one.
func (s *step) stampCorrectedReport(r, old *watchlist.ReportedDocument) {
	switch {
	case old == nil || !s.hasReversals():
		r.Corrected = 0
	case lifecycle.CorrectsDocument(r, old):
		r.Corrected = r.Revision
	default:
		r.Corrected = old.Corrected
	}
}

// refuseReport checks owner, precondition and lifecycle, in this order.
func (s *step) refuseReport(p *command.ReportItem, old *watchlist.ReportedDocument) command.Code {
	r := &p.Report
	switch {
	case !s.setup.done || r.Origin.Country != s.setup.origin.Country || r.ID.Valid() && r.ID.Origin() != s.setup.origin.Country:
		return command.ForeignOrigin
	case old != nil && p.IfRevision == 0 && p.Op == command.OpCreate:
		return command.Exists
	case old != nil && p.IfRevision != old.Revision:
		return command.Conflict
	case old == nil && (p.IfRevision != 0 || p.Op == command.OpWithdraw):
		return command.NotFound
	case old != nil && old.Withdrawn, r.Withdrawn != (p.Op == command.OpWithdraw):
		return command.BadTransition
	}
	return command.OK
}

func (s *step) writeReport(r *watchlist.ReportedDocument) error {
	if err := s.tx.PutReport(r); err != nil {
		return err
	}
	s.reports = append(s.reports, watchlist.ReportChange{Report: r, Index: s.index})
	return s.publish(record{report: r})
}

// noteReportUndo records the version before the batch. A second write of the same
// batch keeps the first one's record, unless somebody else wrote in between.
func (s *step) noteReportUndo(batch watchlist.BatchID, r, old *watchlist.ReportedDocument) error {
	u := registry.ReportUndo{Report: r.ID, Prior: old, Revision: r.Revision}
	before, found, err := optional(s.tx.ReportUndo(batch, r.ID))
	if err != nil {
		return err
	}
	if found && old != nil && old.Revision == before.Revision {
		u.Prior = before.Prior
	}
	return s.tx.PutReportUndo(batch, u)
}

func (s *step) reportUndo(c *command.ReportUndo) (command.Result, error) {
	id := reportBatches + c.Batch
	return s.undoBatch(id, c.Reason, func() (command.Result, error) { return s.undoReports(id, c.Reason) })
}

// undoReports takes up to maxUndo reports of a batch back, in the order of ids.
func (s *step) undoReports(id watchlist.BatchID, reason string) (command.Result, error) {
	list, err := s.tx.ReportUndos(id, maxUndo+1)
	if err != nil {
		return command.Result{}, err
	}
	out := command.Result{Code: command.OK, More: len(list) > maxUndo}
	for _, u := range list[:min(len(list), maxUndo)] {
		r, err := s.undoReport(u, reason)
		if err != nil {
			return command.Result{}, err
		}
		out.Items = append(out.Items, r)
		if err := s.tx.DropReportUndo(id, u.Report); err != nil {
			return command.Result{}, err
		}
	}
	return out, nil
}

// undoReport puts the earlier version of a report back, or withdraws one that the
// batch created. One that was changed since stays, and so does a withdrawn one.
func (s *step) undoReport(u registry.ReportUndo, reason string) (command.Result, error) {
	now, found, err := optional(s.tx.Report(u.Report))
	if err != nil {
		return command.Result{}, err
	}
	switch {
	case !found:
		return command.Result{Code: command.NotFound, Report: u.Report}, nil
	case now.Revision != u.Revision:
		return command.Result{Code: command.Conflict, Report: u.Report, Revision: now.Revision}, nil
	case now.Withdrawn:
		return command.Result{Code: command.BadTransition, Report: u.Report, Revision: now.Revision}, nil
	}
	if err := s.undoSentReport(u); err != nil {
		return command.Result{}, err
	}
	r := u.Prior
	if r == nil {
		r = now.Clone()
		r.Withdrawn, r.WithdrawnReason = true, reason
	}
	r.Revision, r.CreatedAt, r.UpdatedAt = now.Revision+1, now.CreatedAt, s.now
	s.stampCorrectedReport(r, now)
	return command.Result{Code: command.OK, Report: r.ID, Revision: r.Revision}, s.writeReport(r)
}
