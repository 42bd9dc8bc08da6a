package fsm

import (
	"cmp"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// submitHit sends a report on a hit of this country, unless it needs an approval or its entry is not in force here.
func (s *step) submitHit(h watchlist.HitReport) error {
	unsent, err := registry.UnsentReports.GetOrZero(s.tx, h.ID)
	if err != nil {
		return err
	}
	end, err := s.tx.AlertEnd(h.Entry)
	if err != nil {
		return err
	}
	mayBeRefused, err := s.findWaitingRefusal(h.Entry, "")
	if err != nil {
		return err
	}
	isOnRefused, err := s.isOnRefusedPerson(&h)
	if err != nil {
		return err
	}
	terms := s.inForce().FindTerms(h.To)
	unsent.NeedsApproval = unsent.NeedsApproval || terms.Bureau != "" || isOnRefused
	if !unsent.NeedsApproval && !terms.Paused && end.Block == "" && !mayBeRefused {
		return s.sendHit(h)
	}
	was := &unsent.Report
	if was.Verdict != h.Verdict || was.Entry != h.Entry || was.Stop != h.Stop || !was.HasSameOutcome(&h) {
		unsent.Report, unsent.Version, unsent.Since = h, s.index, cmp.Or(unsent.Since, s.now)
		if err := s.queue(h.KeepUntil, registry.DueFeedEnd, record{hit: &h}.dueKey()); err != nil {
			return err
		}
	}
	return registry.UnsentReports.Put(s.tx, unsent)
}

func (s *step) sendHit(h watchlist.HitReport) error {
	if err := registry.UnsentReports.Drop(s.tx, h.ID); err != nil {
		return err
	}
	return s.putHit(h)
}

func (s *step) decideOnReport(c command.PartnerDecide) (command.Result, error) {
	unsent, err := registry.UnsentReports.GetOrZero(s.tx, watchlist.AdjudicationID(c.Item))
	if err != nil || unsent.Version == 0 {
		return refuseMissing(err)
	}
	h := unsent.Report
	done := command.Result{Code: command.OK, Entry: h.Entry}
	end, err := s.tx.AlertEnd(h.Entry)
	switch {
	case err != nil:
		return done, err
	case c.Decision == watchlist.DecisionWithhold:
		unsent.NeedsApproval, unsent.IsWithheld = true, true
		return done, registry.UnsentReports.Put(s.tx, unsent)
	case isAboutRefusal(end.Block):
		return invalid("/decision", "not_allowed", "the report may be about a person who is refused: accept its entry first")
	case c.Version != 0 && c.Version != unsent.Version:
		return command.Result{Code: command.Conflict, Revision: unsent.Version}, nil
	}
	h.CreatedAt = s.now
	return done, s.sendHit(h)
}

// recallReports takes the reports on an entry out of the feed, and those on ended warrants of a refused person, unless the partner has
// confirmed them. They may be waiting for a courier.
func (s *step) recallReports(entry watchlist.EntryID) error {
	f := s.findPartnerFeed(entry.Origin())
	if f == nil {
		return nil
	}
	var unconfirmed []watchlist.HitReport
	for r, err := range s.tx.WalkFrom(registry.WalkHits, "") {
		if err != nil {
			return err
		}
		if r.Hit.Entry.Origin() != entry.Origin() || r.Hit.AnsweredAt != 0 || r.Hit.Verdict == "" {
			continue
		}
		isOnRefused, err := s.isOnRefusedPerson(r.Hit)
		if err != nil {
			return err
		}
		if r.Hit.Entry != entry && !isOnRefused {
			continue
		}
		_, at, isPublished, err := s.lastLeaf(f, r.ID)
		if err != nil {
			return err
		}
		if !isPublished || at >= f.CountHeld(f.Confirmed) {
			unconfirmed = append(unconfirmed, *r.Hit)
		}
	}
	for _, h := range unconfirmed {
		// The revision stays, since the partner would refuse a later report that began again.
		recalled := watchlist.HitReport{ID: h.ID, To: h.To, Revision: h.Revision, Entry: h.Entry, CreatedAt: h.CreatedAt}
		if err := registry.HitReports.Put(s.tx, recalled); err != nil {
			return err
		}
		if err := s.publish(record{hit: &recalled}); err != nil {
			return err
		}
		h.Revision++
		if err := s.submitHit(h); err != nil {
			return err
		}
	}
	return nil
}

// resubmitReports sends the reports that waited only because their entry was not in force.
func (s *step) resubmitReports(entry watchlist.EntryID) error {
	reports, err := s.tx.UnsentReports()
	for _, r := range reports {
		if err == nil && r.Report.Entry == entry {
			err = s.submitHit(r.Report)
		}
	}
	return err
}

// expireUnsent deletes a report that has waited until its end.
func (s *step) expireUnsent(id watchlist.AdjudicationID) error {
	unsent, err := registry.UnsentReports.GetOrZero(s.tx, id)
	if err != nil || s.now < unsent.Report.KeepUntil {
		return err
	}
	return registry.UnsentReports.Drop(s.tx, id)
}
