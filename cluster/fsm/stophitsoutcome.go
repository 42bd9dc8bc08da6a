package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// readsBodies reports whether the feed to a partner carries what a version of the bodies adds.
func (s *step) readsBodies(partner watchlist.Country, version uint8) bool {
	return slices.ContainsFunc(s.feeds, func(f *outFeed) bool { return !f.Ended && f.Country == partner && f.BodyVersion() >= version })
}

// addOutcome adds a record's last measure and its clearance to its report. The report's time and officer are those of the last act.
func (s *step) addOutcome(h *watchlist.HitReport, a *watchlist.Adjudication) error {
	if !s.hasLifecycle() {
		return nil
	}
	noteAct := func(at int64, by string) {
		if at >= h.At {
			h.At, h.Officer = at, watchlist.Pseudonym(by, h.To)
		}
	}
	if n := len(a.FollowUps); n > 0 {
		if last := a.FollowUps[n-1]; s.stillStands(a, last) {
			h.Measure = last.Measure
			noteAct(last.At, last.By)
		}
	}
	if s.reader >= command.StopsLevel {
		h.Measure = lifecycle.FindOwnersMeasure(a, h.Measure)
		h.Stop = watchlist.ReportedStop{
			Ticket: a.Ticket(), Since: a.ReferredAt(), CallsOwner: lifecycle.CallsOwner(a), HadCustody: a.HadCustody(),
			Escaped: a.HasEscaped(),
		}
	}
	if s.hasCases() {
		h.Stop.Action, h.Stop.DidNotCome, h.Stop.OnDocument = lifecycle.FindActionToReport(a), lifecycle.DidNotCome(a), a.Document
		if !lifecycle.IsNoHit(a.Status) || a.HasEscaped() {
			h.Stop.Results = lifecycle.FindResults(a)
		}
	}
	if s.hasFacts() {
		h.Stop.HandedOverAt, h.Stop.IsMetAgain = lifecycle.FindHandoverTime(a), lifecycle.CountMeetings(a) > 0
		h.Stop.Theft, h.Stop.Object = lifecycle.FindMarkToReport(a), a.Encounter.Object
		if a.Stop.Freed.MetIn != "" { // An owner's word is not sent back to him, nor on to another.
			h.Stop.FreedAt = a.Stop.Freed.At
		}
	}
	c, found, err := optional(registry.Clearances.Get(s.tx, registry.StopKey(a.EntryID(), a.ID)))
	if found {
		h.ClearedAt, h.ClearedUntil = c.At, c.Until
		h.KeepUntil = max(h.KeepUntil, c.Until) // The owner sees the clearance for as long as it lasts.
		noteAct(c.At, c.By)
	}
	return err
}

// stillStands reports whether a record's last measure says where its traveller is. A release from before it was opened again does not.
func (s *step) stillStands(a *watchlist.Adjudication, last watchlist.FollowUp) bool {
	if s.hasCases() && a.Stop.ID != "" && a.Stop.Measure == last.Measure {
		return true // The times of an edge post and of its home cannot be compared.
	}
	return lifecycle.IsCustody(last.Measure) || last.At >= a.DecidedAt
}

// revokeClearance drops the clearance that an own report tells of, at the owner's word.
func (s *step) revokeClearance(report *watchlist.HitReport) error {
	a, hasRecord, err := optional(s.tx.Adjudication(report.ID))
	if err != nil {
		return err
	}
	entry := report.Entry
	if hasRecord {
		entry = a.EntryID()
	}
	c, found, err := optional(registry.Clearances.Get(s.tx, registry.StopKey(entry, report.ID)))
	if err == nil && found {
		_, err = s.revoke(c)
	}
	if err == nil && found && hasRecord {
		err = s.noteRevocation(&a)
	}
	if err != nil || found && hasRecord {
		return err
	}
	// The report has outlasted its record or its clearance, so nothing else tells the owner.
	next := *report
	next.Revision++
	next.ClearedAt, next.ClearedUntil = 0, 0
	return s.submitHit(next)
}

// replaceArrest keeps the arrest that a partner's report tells of, in place of that of the report before. Either may be zero.
func (s *step) replaceArrest(old, h *watchlist.HitReport) error {
	if lifecycle.IsCustody(old.Measure) {
		if err := registry.Arrests.Drop(s.tx, registry.StopKey(old.Entry, old.ID)); err != nil {
			return err
		}
	}
	isFreed := lifecycle.FindReportedFreedom(h).At != 0
	if h.Verdict != watchlist.VerdictConfirmed || !lifecycle.IsCustody(h.Measure) || h.Stop.OnDocument || isFreed {
		return nil
	}
	return registry.Arrests.Put(s.tx, watchlist.Arrest{Entry: h.Entry, Record: h.ID, Post: h.Post, Measure: h.Measure, At: h.At})
}

// dropReceivedHit deletes a partner's report and its arrest.
func (s *step) dropReceivedHit(id watchlist.AdjudicationID) error {
	old, _, err := optional(registry.HitReports.Get(s.tx, id))
	if err != nil {
		return err
	}
	if err := s.replaceArrest(&old, &watchlist.HitReport{}); err != nil {
		return err
	}
	if old.HeldAs != "" {
		if err := s.dropHold(old.HeldAs, id); err != nil {
			return err
		}
	}
	return registry.HitReports.Drop(s.tx, id)
}
