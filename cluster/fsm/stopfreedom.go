package fsm

import (
	"cmp"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// hasFacts reports whether the rules of feature level 15 on handovers and marks hold.
func (s *step) hasFacts() bool { return s.reader >= command.FactsLevel }

// takeOwnersWord notes that a person who was handed over is free again, or takes that back.
func (s *step) takeOwnersWord(c command.FollowUpAdd) (command.Result, error) {
	handover, err := s.readHandover(c.Adjudication)
	if err != nil {
		return refuseMissing(err)
	}
	e, err := s.tx.Entry(handover.entry)
	if err != nil {
		return refuseMissing(err)
	}
	if isForeign, err := s.foreign(e.Origin); err != nil || isForeign || e.Origin.Country != s.setup.origin.Country {
		return command.Result{Code: command.ForeignOrigin}, err
	}
	if !handover.isHandedOver {
		return refused(command.BadTransition)
	}
	done := command.Result{Code: command.OK, Entry: e.ID, Adjudication: c.Adjudication}
	switch {
	case c.OwnersWord == command.WordNotFreed:
		return done, s.putFreedom(c.Adjudication, watchlist.Freedom{})
	case handover.freed.At != 0:
		return done, nil
	}
	return done, s.putFreedom(c.Adjudication, watchlist.Freedom{By: s.env.Actor, At: s.now})
}

// handover is what a record or a partner's report says of its traveller's handover.
type handover struct {
	entry        watchlist.EntryID
	isHandedOver bool
	freed        watchlist.Freedom
}

func (s *step) readHandover(id watchlist.AdjudicationID) (handover, error) {
	if id.Origin() != s.setup.origin.Country {
		r, err := registry.HitReports.Get(s.tx, id)
		return handover{r.Entry, r.Measure == watchlist.MeasureHandedOver, r.Freed}, err
	}
	a, err := s.tx.Adjudication(id)
	return handover{a.EntryID(), lifecycle.FindMeasure(&a) == watchlist.MeasureHandedOver, a.Stop.Freed}, err
}

// putFreedom stores the word on the stop of a record or of a partner's report.
func (s *step) putFreedom(id watchlist.AdjudicationID, freed watchlist.Freedom) error {
	if id.Origin() != s.setup.origin.Country {
		return s.putReportedFreedom(id, freed)
	}
	a, err := s.tx.Adjudication(id)
	if err != nil {
		return err
	}
	stop, err := s.readStop(&a, "")
	if err != nil {
		return err
	}
	stop.NoteFreedom(freed)
	stop.Refresh(s.now)
	return s.storeChanged(stop)
}

// putReportedFreedom also reaches the reports of the same stop on the person's other warrants.
func (s *step) putReportedFreedom(id watchlist.AdjudicationID, freed watchlist.Freedom) error {
	named, err := registry.HitReports.Get(s.tx, id)
	if err != nil {
		return err
	}
	holds, err := registry.Holds.ListOf(s.tx, named.HeldAs)
	if err != nil {
		return err
	}
	ids := []watchlist.AdjudicationID{id}
	for _, h := range holds {
		if h.Record != id && h.IsSameStop(watchlist.Hold{Record: id, Ticket: named.Stop.Ticket}) {
			ids = append(ids, h.Record)
		}
	}
	for _, id := range ids {
		old, err := registry.HitReports.Get(s.tx, id)
		if err != nil {
			return err
		}
		h := old
		h.Freed = freed
		if err := registry.HitReports.Put(s.tx, h); err != nil { // The notice to the partner reads it.
			return err
		}
		if err := s.replaceArrest(&old, &h); err != nil {
			return err
		}
	}
	return s.renewReportedHolds(ids)
}

// followMeeting frees those who were handed over before the stop of a hold, because its post has met the person again. If that word
// no longer stands, it takes back what rested on it.
func (s *step) followMeeting(met watchlist.Hold, isMetAgain bool) error {
	holds, err := registry.Holds.ListOf(s.tx, met.Person)
	if err != nil || !s.hasFacts() {
		return err
	}
	for _, h := range holds {
		earlier, found, err := optional(s.readHandover(h.Record))
		switch {
		case err != nil, !found, h.IsSameStop(met):
		case isMetAgain && earlier.freed.At == 0 && h.WithHandoverOf(holds).Precedes(met):
			err = s.putFreedom(h.Record, watchlist.Freedom{At: s.now, MetIn: met.Record})
		case !isMetAgain && earlier.freed.MetIn == met.Record:
			err = s.putFreedom(h.Record, watchlist.Freedom{})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// followReportedMeeting is followMeeting for a partner's report that has just been stored in place of old.
func (s *step) followReportedMeeting(old, h *watchlist.HitReport) error {
	if old.Stop.IsMetAgain == h.Stop.IsMetAgain {
		return nil
	}
	person := cmp.Or(h.HeldAs, old.HeldAs)
	return s.followMeeting(watchlist.Hold{Person: person, Record: h.ID, Ticket: h.Stop.Ticket, Since: h.Stop.Since}, h.Stop.IsMetAgain)
}

// addEarlierFacts gives the holds from before feature level 15 their handovers, and the records their marks of thefts.
func (s *step) addEarlierFacts() error {
	arrests, err := registry.Arrests.List(s.tx)
	if err != nil {
		return err
	}
	for _, x := range arrests {
		a, isOwn, err := optional(s.tx.Adjudication(x.Record))
		if hold, isHeld := lifecycle.FindHold(&a); err == nil && isOwn && isHeld && !isHeldBack(&a) {
			err = s.putHold(hold)
		}
		if err != nil {
			return err
		}
	}
	if err := s.addEarlierHolds(); err != nil {
		return err
	}
	cases, err := registry.Cases.List(s.tx)
	for i := 0; i < len(cases) && err == nil; i++ {
		if cases[i].Theft != nil {
			err = s.markTheft(cases[i].ID)
		}
	}
	return err
}
