package fsm

import (
	"errors"
	"fmt"
	"unicode/utf8"

	"vigie/cluster/planted"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// entryPut writes one entry, or says why not. In a batch, nil for none, it also records what
// the entry was before.
func (s *step) entryPut(p *command.EntryPut, batch *watchlist.Batch) (command.Result, error) {
	old, found, err := optional(s.tx.Entry(p.Entry.ID))
	if err != nil {
		return command.Result{}, err
	}
	if found && (p.TermsOnly || s.correctsEnding(p, old)) {
		whole := *p
		whole.Entry = *old.WithTerms(&p.Entry)
		p = &whole
	}
	code := s.refuseEntry(p, old)
	if theirs, err := s.foreign(p.Entry.Origin); err != nil {
		return command.Result{}, err
	} else if theirs || old != nil && old.Origin != p.Entry.Origin && s.reader >= command.ServicesLevel {
		code = command.ForeignOrigin
	}
	if code == command.OK && old == nil {
		code, err = s.refuseErased(string(p.Entry.ID))
	}
	if err != nil {
		return command.Result{}, err
	}
	if code != command.OK {
		r := command.Result{Code: code, Entry: p.Entry.ID}
		if old != nil {
			r.Revision = old.Revision
		}
		return r, nil
	}
	if v := checkEntry(p); len(v) > 0 {
		return command.Result{Code: command.Invalid, Entry: p.Entry.ID, Fields: v[:min(len(v), maxFields)]}, nil
	}
	e := p.Entry.Clone()
	if v := s.extend(e, old, p.Assessment); len(v) > 0 {
		return command.Result{Code: command.Invalid, Entry: e.ID, Fields: v}, nil
	}
	if batch != nil && old == nil {
		if err := s.linkImported(e); err != nil {
			return command.Result{}, err
		}
	}
	if twin, v, err := s.twice(e, old, batch != nil); len(v) > 0 || err != nil {
		if !s.guarded() {
			twin = "" // results under an idempotency key are part of the state
		}
		return command.Result{Code: command.Duplicate, Entry: e.ID, Twin: twin, Fields: v}, err
	}
	s.stamp(e, old)
	e.InheritOverride(old)
	var id watchlist.BatchID
	if batch != nil {
		id = batch.ID
		if err := s.noteUndo(batch, e, old); err != nil {
			return command.Result{}, err
		}
	}
	reason := p.Reason
	if e.Status == watchlist.StatusWithdrawn {
		reason = e.WithdrawnReason
	}
	if err := s.keepChange(string(p.Op), e, old, reason, id); err != nil {
		return command.Result{}, err
	}
	if err := s.noteMeantArrest(e, old); err != nil {
		return command.Result{}, err
	}
	if err := s.writeEntry(e); err != nil {
		return command.Result{}, err
	}
	if err := s.moveReportedHolds(e, old); err != nil {
		return command.Result{}, err
	}
	if err := s.journalEnding(e, batch); err != nil {
		return command.Result{}, err
	}
	// A look at the tasks for each row would hold an import up.
	if batch == nil || s.hasReversals() && s.correctsEnding(p, old) {
		err = s.settleRelistings(e, old)
	}
	return command.Result{Code: command.OK, Entry: e.ID, Revision: e.Revision}, err
}

// refuseEntry checks owner, precondition and lifecycle, in this order.
func (s *step) refuseEntry(p *command.EntryPut, old *watchlist.Entry) command.Code {
	e := &p.Entry
	switch {
	case !s.setup.done || e.Origin.Country != s.setup.origin.Country || e.ID.Valid() && e.ID.Origin() != s.setup.origin.Country:
		return command.ForeignOrigin
	case old != nil && p.IfRevision == 0 && p.Op == command.OpCreate:
		return command.Exists
	case old != nil && p.IfRevision != old.Revision:
		return command.Conflict
	case old == nil && (p.IfRevision != 0 || p.Op != command.OpCreate && p.Op != command.OpReplace):
		return command.NotFound
	}
	before := watchlist.StatusDraft
	if old != nil {
		before = old.Status
	}
	switch {
	case e.Status == watchlist.StatusWithdrawn && old == nil,
		p.Op == command.OpWithdraw && e.Status != watchlist.StatusWithdrawn,
		validStatus(e.Status) && !before.CanBecome(e.Status) && !s.correctsEnding(p, old):
		return command.BadTransition
	}
	return command.OK
}

// correctsEnding reports whether a write corrects the ending of old, which is nil for a new entry.
func (s *step) correctsEnding(p *command.EntryPut, old *watchlist.Entry) bool {
	return s.reader >= command.StopsLevel && p.Op == command.OpWithdraw && old != nil && lifecycle.CorrectsEnding(&p.Entry, old)
}

// validStatus leaves unknown statuses to the validation, which names the field.
func validStatus(s watchlist.Status) bool {
	switch s {
	case watchlist.StatusDraft, watchlist.StatusActive, watchlist.StatusSuspended, watchlist.StatusWithdrawn:
		return true
	}
	return false
}

// checkEntry lists what is wrong with the entry of a command.
func checkEntry(p *command.EntryPut) watchlist.ValidationError {
	var v watchlist.ValidationError
	if err := p.Entry.Validate(); err != nil && !errors.As(err, &v) {
		v = append(v, watchlist.FieldError{Pointer: "", Code: "invalid", Detail: "the entry is not valid"})
	}
	e := &p.Entry
	switch withdrawn := e.Status == watchlist.StatusWithdrawn; {
	case withdrawn && e.WithdrawnReason == "":
		v = append(v, watchlist.FieldError{Pointer: "/withdrawn_reason", Code: "required", Detail: "a withdrawal needs a reason"})
	case !withdrawn && e.WithdrawnReason != "":
		v = append(v, watchlist.FieldError{Pointer: "/withdrawn_reason", Code: "not_allowed", Detail: "only a withdrawn entry has this reason"})
	}
	if utf8.RuneCountInString(p.Reason) > watchlist.MaxText {
		v = append(v, watchlist.FieldError{Pointer: "/reason", Code: "too_long", Detail: "at most 4000 characters"})
	}
	for i := range e.Faces {
		for j := range i {
			if e.Faces[i].ID == e.Faces[j].ID {
				v = append(v, watchlist.FieldError{Pointer: fmt.Sprintf("/faces/%d/id", i), Code: "duplicate", Detail: "another face of the entry has this id"})
				break
			}
		}
	}
	return v
}

// stamp sets what only the state machine sets: revision and times.
func (s *step) stamp(e, old *watchlist.Entry) {
	e.Revision, e.CreatedAt, e.UpdatedAt, e.Creation = 1, s.now, s.now, nil
	added := map[string]int64{}
	if old != nil {
		e.Revision, e.CreatedAt, e.Creation = old.Revision+1, old.CreatedAt, old.Creation
		for _, f := range old.Faces {
			added[f.ID] = f.AddedAt
		}
	}
	for i := range e.Faces {
		at, known := added[e.Faces[i].ID]
		if !known {
			at = s.now
		}
		e.Faces[i].AddedAt = at
	}
}

func (s *step) writeEntry(e *watchlist.Entry) error { return s.write(record{entry: e}) }

func (s *step) write(r record) error {
	e := r.entry
	s.tx.At(s.index)
	if err := s.putEntry(e); err != nil {
		return err
	}
	if planted.Alive(planted.DroppedTombstone) && e.Status == watchlist.StatusWithdrawn {
		return nil
	}
	s.changes = append(s.changes, watchlist.Change{ID: e.ID, Entry: e, Index: s.index})
	s.written.put(e)
	return s.publish(r)
}

// noteUndo records the version before the batch. A second write of the same
// batch keeps the first one's record, unless somebody else wrote in between.
func (s *step) noteUndo(batch *watchlist.Batch, e, old *watchlist.Entry) error {
	if old == nil && s.reader >= command.CreationsLevel {
		return nil // entryBatch lists what it creates
	}
	u := registry.Undo{Entry: e.ID, Prior: old, Revision: e.Revision}
	if old != nil {
		before, found, err := optional(s.tx.Undo(batch.ID, e.ID))
		if err != nil {
			return err
		}
		switch {
		case found && old.Revision == before.Revision:
			u.Prior = before.Prior
		case !found && old.Revision == 1 && old.Creation != nil && old.Creation.Batch == batch.ID && old.CreatedAt >= batch.CreatedAt:
			u.Prior = nil // an id can be used again once an import is forgotten
		}
	}
	return s.tx.PutUndo(batch.ID, u)
}
