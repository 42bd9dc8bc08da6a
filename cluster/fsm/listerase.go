package fsm

import (
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// erase deletes records that have ended, with the earlier versions that imports keep,
// and notes each.
func (s *step) erase(c *command.Erase) (command.Result, error) {
	switch n := len(c.Entries) + len(c.Reports); {
	case n == 0 || n > watchlist.MaxErase:
		return invalid("/entries", "count", "1 to 256 records at once")
	case c.Reason == "" || s.exceedsShort(c.Reason):
		return invalid("/reason", "required", "1 to 200 bytes")
	}
	guest, err := s.guest()
	if err != nil {
		return command.Result{}, err
	}
	if guest {
		return refused(command.ForeignOrigin)
	}
	withdrawals, err := s.listUndoableWithdrawals(c.Entries)
	if err != nil {
		return command.Result{}, err
	}
	out := command.Result{Code: command.OK}
	gone := map[string]bool{}
	for _, id := range c.Entries {
		r, err := s.eraseEntry(id, c.Reason)
		if err != nil {
			return command.Result{}, err
		}
		gone[string(id)] = gone[string(id)] || r.Code == command.OK // it may be named twice
		out.Items = append(out.Items, r)
	}
	for _, id := range c.Reports {
		r, err := s.eraseReport(id, c.Reason)
		if err != nil {
			return command.Result{}, err
		}
		gone[string(id)] = gone[string(id)] || r.Code == command.OK // it may be named twice
		out.Items = append(out.Items, r)
	}
	if err := s.dropDisclosures(func(d registry.Disclosure) bool { return s.hasRoutes() && gone[string(d.Entry)] }); err != nil {
		return command.Result{}, err
	}
	if err := s.tx.DropVersions(gone); err != nil {
		return command.Result{}, err
	}
	// A batch keeps the bare id of an entry that it withdrew, so that its undo can say that this entry does not come back.
	for _, w := range withdrawals {
		if err := s.tx.PutUndo(w.Batch, registry.Undo{Entry: w.Entry, Revision: w.Revision}); err != nil {
			return command.Result{}, err
		}
	}
	return out, nil
}

func (s *step) eraseEntry(id watchlist.EntryID, reason string) (command.Result, error) {
	e, found, err := optional(s.tx.Entry(id))
	if err != nil {
		return command.Result{}, err
	}
	r := command.Result{Entry: id, Code: s.refuseErasure(found, string(id), func() bool { return e.Ended(s.now) })}
	if r.Code != command.OK {
		return r, nil
	}
	r.Revision = e.Revision
	// The partners are told before the record is gone: its end may not have been yet.
	if err := s.publish(record{entry: e}); err != nil {
		return r, err
	}
	if err := s.forgetAnswers(e); err != nil {
		return r, err
	}
	if s.hasLifecycle() {
		if err := s.keepDigests(e); err != nil {
			return r, err
		}
		end, err := s.completeEnd(e)
		if err != nil {
			return r, err
		}
		if err := s.tx.PutAlertEnd(id, end); err != nil {
			return r, err
		}
	}
	if s.reader >= command.StopsLevel {
		if err := s.tx.PutErasedOwner(e); err != nil {
			return r, err
		}
	}
	s.tx.At(s.index)
	if err := s.tx.DropEntry(id); err != nil {
		return r, err
	}
	s.changes = append(s.changes, watchlist.Change{ID: id, Index: s.index})
	return r, s.note(watchlist.Erasure{Record: string(id), Revision: e.Revision, Reason: reason})
}

func (s *step) eraseReport(id watchlist.ReportID, reason string) (command.Result, error) {
	d, found, err := optional(s.tx.Report(id))
	if err != nil {
		return command.Result{}, err
	}
	r := command.Result{Report: id, Code: s.refuseErasure(found, string(id), func() bool { return d.Ended(s.now) })}
	if r.Code != command.OK {
		return r, nil
	}
	r.Revision = d.Revision
	if err := s.publish(record{report: d}); err != nil {
		return r, err
	}
	if err := s.keepReportDigests(d); err != nil {
		return r, err
	}
	if err := s.tx.DropReport(id); err != nil {
		return r, err
	}
	s.reports = append(s.reports, watchlist.ReportChange{Report: &watchlist.ReportedDocument{ID: id, Withdrawn: true}, Index: s.index})
	return r, s.note(watchlist.Erasure{Record: string(id), Report: true, Revision: d.Revision, Reason: reason})
}

// refuseErasure checks that there is such a record, that it is ours, and that it has
// ended. Copies of partners' records go as their owners say.
func (s *step) refuseErasure(found bool, id string, ended func() bool) command.Code {
	switch {
	case !found:
		return command.NotFound
	case watchlist.EntryID(id).Origin() != s.setup.origin.Country:
		return command.ForeignOrigin
	case !ended():
		return command.BadTransition
	}
	return command.OK
}

func (s *step) note(e watchlist.Erasure) error {
	e.At, e.Index, e.By = s.now, s.index, s.env.Actor
	if err := s.journalErasure(e.Record); err != nil {
		return err
	}
	return registry.Erasures.Put(s.tx, e)
}

// refuseErased refuses a record under the id of one that was erased: an import that is
// repeated must not make somebody wanted again, and partners know the id's revisions.
func (s *step) refuseErased(id string) (command.Code, error) {
	erased, err := registry.Erasures.Has(s.tx, id)
	if err != nil || !erased {
		return command.OK, err
	}
	return command.BadTransition, nil
}
