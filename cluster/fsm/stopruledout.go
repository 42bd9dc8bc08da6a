package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// noteRuledOutHere keeps or drops the note of a record on an own entry, before the record is stored.
func (s *step) noteRuledOutHere(a *watchlist.Adjudication) error {
	if s.reader < command.StopsLevel || a.Document {
		return nil
	}
	if s.reader >= command.CustodyLevel && lifecycle.IsFreeAgain(a) {
		return s.noteFreeHere(a)
	}
	if a.Status == watchlist.VerdictConfirmed {
		return registry.RuledOut.Drop(s.tx, a.ID)
	}
	if !lifecycle.IsRuledOut(a) {
		return nil
	}
	old, err := s.readAnnounced(a.ID)
	if err != nil || lifecycle.IsRuledOut(&old) {
		return err
	}
	wasConfirmed := slices.ContainsFunc(a.Steps, func(v watchlist.VerdictStep) bool { return v.Verdict == watchlist.VerdictConfirmed })
	note := lifecycle.RuledOut{Entry: a.EntryID(), Record: a.ID, Post: a.Encounter.Post, Ticket: a.Ticket(), HadCustody: a.HadCustody()}
	return s.putRuledOut(note, wasConfirmed)
}

// noteRuledOutAbroad keeps or drops the note of a partner's report. old is the report before, or zero.
func (s *step) noteRuledOutAbroad(old, h *watchlist.HitReport) error {
	switch {
	case s.reader < command.StopsLevel, h.Stop.OnDocument, h.Stop.Object != "":
		return nil
	case s.reader >= command.CustodyLevel && reportsFreedom(h):
		return s.noteFreeAbroad(old, h)
	case h.Verdict == watchlist.VerdictConfirmed:
		return registry.RuledOut.Drop(s.tx, h.ID)
	case !lifecycle.IsNoHit(h.Verdict), lifecycle.IsNoHit(old.Verdict):
		return nil
	}
	// After an outage only the last report arrives. From an older partner, its release is then the only trace of an arrest.
	hasTrace := h.Stop.Ticket == "" && h.Measure != ""
	hadCustody := h.Stop.HadCustody || lifecycle.IsCustody(old.Measure) || hasTrace
	note := lifecycle.RuledOut{Entry: h.Entry, Record: h.ID, Post: h.Post, Ticket: h.Stop.Ticket, HadCustody: hadCustody}
	return s.putRuledOut(note, hadCustody || old.Verdict == watchlist.VerdictConfirmed)
}

// noteFreeHere notes that the person of a hit is free. It does so once, so that a task that the owner has settled does not return.
func (s *step) noteFreeHere(a *watchlist.Adjudication) error {
	old, err := s.readAnnounced(a.ID)
	if err != nil || (lifecycle.IsFreeAgain(&old) && old.HasEscaped() == a.HasEscaped()) {
		return err
	}
	return s.putRuledOut(lifecycle.RuledOut{
		Entry: a.EntryID(), Record: a.ID, Post: a.Encounter.Post, Ticket: a.Ticket(),
		HadCustody: a.HadCustody(), IsFree: true, Escaped: a.HasEscaped(),
	}, true)
}

func reportsFreedom(h *watchlist.HitReport) bool {
	return h.Verdict == watchlist.VerdictConfirmed && h.Measure == watchlist.MeasureReleased
}

// noteFreeAbroad is noteFreeHere for a partner's report.
func (s *step) noteFreeAbroad(old, h *watchlist.HitReport) error {
	if reportsFreedom(old) && old.Stop.Escaped == h.Stop.Escaped {
		return nil
	}
	return s.putRuledOut(lifecycle.RuledOut{
		Entry: h.Entry, Record: h.ID, Post: h.Post, Ticket: h.Stop.Ticket,
		HadCustody: h.Stop.HadCustody || lifecycle.IsCustody(old.Measure), IsFree: true, Escaped: h.Stop.Escaped,
	}, true)
}

// putRuledOut stores a note if the owner may take its traveller for the wanted person, and drops the obsolete notes.
func (s *step) putRuledOut(note lifecycle.RuledOut, wasConfirmed bool) error {
	alert, err := s.tx.AlertOfRuledOut(&note, s.now)
	if err != nil {
		return err
	}
	if !wasConfirmed && alert.End.Kind != watchlist.EndExecuted {
		return nil
	}
	asksForArrest := alert.Entry != nil && alert.Entry.Action == watchlist.ActionArrest
	if note.IsFree && !note.HadCustody && !asksForArrest {
		return nil // An alert to locate somebody is executed although he goes on.
	}
	_, isRelisted, err := optional(s.tx.Entry(lifecycle.DeriveRelistedID(alert.ID)))
	if err != nil || isRelisted {
		return err
	}
	if err := s.dropRuledOut(""); err != nil {
		return err
	}
	note.At = s.now
	return registry.RuledOut.Put(s.tx, note)
}

// settleRelistings ends the tasks that the write of an entry answers: the owner lists the person again, or states once more that the
// alert was executed. old is nil for a new entry.
func (s *step) settleRelistings(e, old *watchlist.Entry) error {
	if s.reader < command.StopsLevel {
		return nil
	}
	if old != nil && old.End.Kind == watchlist.EndExecuted && e.End == old.End {
		return s.dropRuledOut(e.ID)
	}
	isNew := old == nil || old.Status == watchlist.StatusDraft
	if !isNew || e.Ending(s.now) != "" {
		return nil
	}
	tasks, err := s.tx.Relistings(s.now)
	if err != nil {
		return err
	}
	for _, task := range tasks {
		ended, found, err := optional(s.tx.Entry(task.Entry))
		if err == nil && found && s.sameOwner(e.Origin, ended.Origin) && lifecycle.ListsAgain(e, ended) {
			err = s.dropRuledOut(ended.ID)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// dropRuledOut drops the obsolete notes, and those on an entry unless it is "".
func (s *step) dropRuledOut(entry watchlist.EntryID) error {
	notes, err := registry.RuledOut.List(s.tx)
	if err != nil {
		return err
	}
	for _, note := range notes {
		alert, err := s.tx.AlertOfRuledOut(&note, s.now)
		if err == nil && (alert.ID == entry || note.IsObsolete(alert, s.now)) {
			err = registry.RuledOut.Drop(s.tx, note.Record)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
