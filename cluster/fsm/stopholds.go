package fsm

import (
	"errors"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/stop/lifecycle"
)

// The cluster notes who is held as which listed person. Its own records read those notes when they are refreshed. A partner who holds
// somebody on an entry of this country is told by a notice when another is held too.

// hasCases reports whether the rules of feature level 14 on a person's case hold.
func (s *step) hasCases() bool { return s.reader >= command.CasesLevel }

// replaceHold keeps the hold of a record that is about to be stored, in place of that of old. Either record may be zero.
func (s *step) replaceHold(old, a *watchlist.Adjudication) error {
	was, wasHeld := findStoredHold(old)
	hold, isHeld := findStoredHold(a)
	if meetings := lifecycle.CountMeetings(a); a.ID != "" && meetings != lifecycle.CountMeetings(old) {
		if err := s.followMeeting(hold, meetings > 0); err != nil {
			return err
		}
	}
	if old.FollowsCase && (!isHeld || was.Person != hold.Person) {
		// An unconfirmed post's word may have changed the record without its hold, so wasHeld does not decide this.
		if err := s.dropHold(was.Person, old.ID); err != nil {
			return err
		}
	}
	if !isHeld || (wasHeld && was == hold && !old.Gap.IsUnannounced) {
		return nil
	}
	return s.putHold(hold)
}

// findStoredHold is lifecycle.FindHold, except that a person who is free again keeps a dormant hold, by which that word can be taken back.
func findStoredHold(a *watchlist.Adjudication) (hold watchlist.Hold, ok bool) {
	hold, ok = lifecycle.FindHold(a)
	hold.IsDormant = lifecycle.IsFreed(a) && a.Status == watchlist.VerdictConfirmed && !a.Document
	return hold, ok || hold.IsDormant
}

// replaceReportedHold keeps the hold that a partner's report tells of, and notes that in the report. The caller stores the report.
func (s *step) replaceReportedHold(old, h *watchlist.HitReport) error {
	if !s.hasCases() {
		return nil
	}
	alert, err := s.tx.Alert(&watchlist.Adjudication{ID: h.ID.In(h.To), Encounter: watchlist.Encounter{Entry: h.Entry}}, s.now)
	if err != nil {
		return err
	}
	hold, isHeld := lifecycle.FindReportedHold(h, alert)
	h.HeldAs = ""
	if isHeld {
		h.HeldAs = hold.Person
	}
	if old.HeldAs != "" && old.HeldAs != h.HeldAs {
		if err := s.dropHold(old.HeldAs, old.ID); err != nil {
			return err
		}
	}
	if isHeld {
		return s.putHold(hold)
	}
	return s.notifyPartner(hold, watchlist.Hold{})
}

// renewReportedHolds makes the holds of stored reports anew.
func (s *step) renewReportedHolds(ids []watchlist.AdjudicationID) error {
	for _, id := range ids {
		old, found, err := optional(registry.HitReports.Get(s.tx, id))
		if err != nil {
			return err
		}
		if !found || id.Origin() == s.setup.origin.Country {
			continue
		}
		h := old
		if err := s.replaceReportedHold(&old, &h); err != nil {
			return err
		}
		if err := registry.HitReports.Put(s.tx, h); err != nil {
			return err
		}
	}
	return nil
}

// moveReportedHolds follows a link, a merge or a new action of an entry that has just been stored. old is nil for a new entry. Own
// records follow by themselves.
func (s *step) moveReportedHolds(e, old *watchlist.Entry) error {
	if !s.hasCases() || old == nil || (e.PersonID() == old.PersonID() && e.Action == old.Action && e.End.Kind != watchlist.EndMerged) {
		return nil
	}
	holds, err := registry.Holds.ListOf(s.tx, old.PersonID())
	if err != nil {
		return err
	}
	ids := watchlist.Map(holds, func(h watchlist.Hold) watchlist.AdjudicationID { return h.Record })
	return s.renewReportedHolds(ids)
}

// addEarlierHolds makes holds of the arrests that partners reported before feature level 14.
func (s *step) addEarlierHolds() error {
	arrests, err := registry.Arrests.List(s.tx)
	if err != nil {
		return err
	}
	ids := watchlist.Map(arrests, func(x watchlist.Arrest) watchlist.AdjudicationID { return x.Record })
	return s.renewReportedHolds(ids)
}

func (s *step) putHold(h watchlist.Hold) error {
	if !s.hasFacts() {
		h.HandedOverAt = 0
	}
	if err := registry.Holds.Put(s.tx, h); err != nil {
		return err
	}
	return s.notifyPartners(h.Person)
}

func (s *step) dropHold(person watchlist.EntryID, record watchlist.AdjudicationID) error {
	if err := registry.Holds.Drop(s.tx, registry.StopKey(person, record)); err != nil {
		return err
	}
	return s.notifyPartners(person)
}

// notifyPartners tells each partner who holds somebody as a person of this country's list whether another country does too.
func (s *step) notifyPartners(person watchlist.EntryID) error {
	own := s.setup.origin.Country
	holds, err := registry.Holds.ListOf(s.tx, person)
	if err != nil || person.Origin() != own {
		return err
	}
	for _, h := range holds {
		if h.Record.Origin() == own {
			continue
		}
		var told watchlist.Hold
		for _, other := range lifecycle.ListOthersHeld(h, holds) {
			hidesAlarm := told.Since != 0 && told.Overlaps(h) && !other.Overlaps(h)
			if other.Record.Origin() != h.Record.Origin() && !hidesAlarm {
				told = other
			}
		}
		if err := s.notifyPartner(h, told); err != nil {
			return err
		}
	}
	return nil
}

// notifyPartner answers the report of a hold, if there is news. The notice has the times of the other hold, which may be zero,
// and not its place.
func (s *step) notifyPartner(h, other watchlist.Hold) error {
	id := watchlist.NewAdjudicationID(s.setup.origin.Country, "notice", watchlist.EntryID(h.Record))
	old, _, errOld := optional(registry.HitReports.Get(s.tx, id))
	report, _, errReport := optional(registry.HitReports.Get(s.tx, h.Record))
	word := watchlist.ReportedStop{IsNotice: true, Since: other.Since, HandedOverAt: other.HandedOverAt, FreedAt: report.Freed.At}
	old.Stop.IsNotice = true
	if err := errors.Join(errOld, errReport); err != nil || old.Stop == word {
		return err
	}
	return s.putHit(watchlist.HitReport{
		ID: id, To: h.Record.Origin(), Entry: h.Entry, Acknowledges: h.Record, Officer: nodeActor,
		Revision: max(old.Revision+1, uint64(s.now)), // The time keeps it rising across a restore.
		At:       s.now, CreatedAt: s.now, KeepUntil: s.now + watchlist.KeepOpen,
		Stop: word,
	})
}

// takeNotice passes the owner's notice on to the record that it is about.
func (s *step) takeNotice(notice *watchlist.HitReport) error {
	a, found, err := optional(s.tx.Adjudication(notice.Acknowledges))
	if err != nil || !found || a.EntryID().Origin() != notice.ID.Origin() {
		return err
	}
	word := notice.Stop
	freed := watchlist.Freedom{At: word.FreedAt}
	isOwnWord := a.Stop.Freed.By != "" || a.Stop.Freed.MetIn != ""
	hasNewFreedom := s.hasFacts() && !isOwnWord && a.Stop.Freed != freed
	if a.HeldAbroadSince == word.Since && a.HandedOverAbroadAt == word.HandedOverAt && !hasNewFreedom {
		return nil
	}
	a.HeldAbroadSince, a.HandedOverAbroadAt = word.Since, word.HandedOverAt
	if err := s.tx.PutAdjudication(a); err != nil {
		return err
	}
	if hasNewFreedom {
		return s.putFreedom(a.ID, freed)
	}
	return s.refreshStop(&a)
}

// noteMeantArrest notes which arrest the owner has in mind, when he closes an entry as executed. old is nil for a new entry.
func (s *step) noteMeantArrest(e, old *watchlist.Entry) error {
	if !s.hasCases() || e.End.Kind != watchlist.EndExecuted || old == nil || old.End.Kind == watchlist.EndExecuted {
		return nil
	}
	if e.Action != watchlist.ActionArrest {
		return s.tx.PutAlertEnd(e.ID, watchlist.AlertEnd{})
	}
	arrests, err := registry.Arrests.Select(s.tx, e.ID)
	if err != nil {
		return err
	}
	holds, err := registry.Holds.ListOf(s.tx, e.PersonID())
	if err != nil {
		return err
	}
	return s.tx.PutAlertEnd(e.ID, watchlist.AlertEnd{Arrest: lifecycle.FindMeantArrest(arrests, holds)})
}

// doubtUnreported marks the ending of an owner who names no arrest as unclear, if he has not been told of a prisoner here.
func (s *step) doubtUnreported(id watchlist.EntryID, end watchlist.AlertEnd) (watchlist.AlertEnd, error) {
	if !s.hasCases() || end.Kind != watchlist.EndExecuted || end.Arrest != "" {
		return end, nil
	}
	unsent, err := s.tx.UnsentReports()
	if slices.ContainsFunc(unsent, func(r watchlist.UnsentReport) bool { return r.Report.Entry == id && r.Report.Stop.HadCustody }) {
		end.Arrest = watchlist.ArrestUnclear
	}
	return end, err
}

// reportsDocuments reports whether the owner of a reported document can be told of a hit on it.
func (s *step) reportsDocuments(owner watchlist.Country) bool {
	return s.hasCases() && s.readsBodies(owner, feed.BodiesV8)
}
