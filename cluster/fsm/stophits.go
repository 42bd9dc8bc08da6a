package fsm

import (
	"errors"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/stop/lifecycle"
)

// day is how long a report waits that could not be taken out of a feed yet, in
// milliseconds.
const day int64 = 24 * 3600 * 1000

// reportHit tells the owner of an entry what became of it here: each decision,
// that one is open again, and what followed. The owner of a reported document is told too, if he can read that.
func (s *step) reportHit(a *watchlist.Adjudication) error {
	to := a.Encounter.Entry.Origin()
	if len(a.Steps) == 0 || (a.Document && !s.reportsDocuments(to)) || isHeldBack(a) {
		return nil
	}
	if to == s.setup.origin.Country {
		return s.noteRuledOutHere(a)
	}
	if lifecycle.IsSighting(a) && !s.readsBodies(to, feed.BodiesV9) {
		return nil
	}
	old, err := registry.HitReports.Get(s.tx, a.ID)
	found, err := exists(err)
	// What a post did while it was cut off is news to the owner, even if the alert has ended or the record is open again.
	isNews := (a.DecidedAt != 0 && a.Ended == "") || a.Conflict != ""
	if s.reader >= command.StopsLevel {
		isWrongPerson := a.EndKind == watchlist.EndExecuted && lifecycle.IsRuledOut(a)
		isNews = isNews || lifecycle.CallsOwner(a) || a.HadCustody() || isWrongPerson
	}
	if err != nil {
		return err
	}
	if unsent, err := registry.UnsentReports.GetOrZero(s.tx, a.ID); err != nil || (!found && !isNews && unsent.Version == 0) {
		return err
	}
	if isNeedless, err := s.isReportNeedless(a, found); err != nil || isNeedless {
		return errors.Join(err, registry.UnsentReports.Drop(s.tx, a.ID))
	}
	last := a.Steps[len(a.Steps)-1]
	h := watchlist.HitReport{
		ID: a.ID, To: to, Revision: old.Revision + 1, Entry: a.EntryID(), Verdict: a.Status, Post: a.Encounter.Post, At: last.At,
		Officer: watchlist.Pseudonym(last.By, to), CreatedAt: s.now, KeepUntil: s.now + watchlist.KeepOpen,
	}
	if err := s.addOutcome(&h, a); err != nil {
		return err
	}
	if found && a.Gap.State == watchlist.GapUnconfirmed && old.At >= h.At {
		return nil // The owner may know more than the record.
	}
	isSameOutcome := old.HasSameOutcome(&h) && old.Entry == h.Entry
	switch {
	case !found || old.Verdict != h.Verdict:
		return s.submitHit(h)
	case isSameOutcome && (old.Stop == h.Stop || old.Stop == h.Stop.WithoutCase()): // The latter is from before an upgrade.
		return registry.UnsentReports.Drop(s.tx, a.ID)
	case isSameOutcome && old.Stop.WithoutCase() == h.Stop.WithoutCase() && !s.readsBodies(to, feed.BodiesV8):
	case isSameOutcome && old.Stop.WithoutFacts() == h.Stop.WithoutFacts() && !s.readsBodies(to, feed.BodiesV9):
	case s.readsBodies(to, feed.BodiesV5), !isSameOutcome && s.readsBodies(to, feed.BodiesV4):
		return s.submitHit(h)
	}
	// An older owner would be asked to acknowledge the same words again. It gets the outcome after its upgrade.
	old.Measure, old.ClearedAt, old.ClearedUntil, old.Stop = h.Measure, h.ClearedAt, h.ClearedUntil, h.Stop
	old.KeepUntil = max(old.KeepUntil, h.ClearedUntil)
	return s.submitHit(old)
}

// isReportNeedless reports whether the owner need not hear of a record. isReported tells that he has heard of it before.
func (s *step) isReportNeedless(a *watchlist.Adjudication, isReported bool) (bool, error) {
	switch {
	case isReported || !s.hasCases():
		return false, nil
	case a.Document && a.Status != watchlist.VerdictConfirmed:
		return true, nil
	case lifecycle.DidNotCome(a):
		return a.EndKind != watchlist.EndExecuted, nil
	}

	// A traveller who was searched twice has two records on the entry. The report of one of them stands for both.
	for _, id := range a.Siblings {
		sent, isSent, errSent := optional(registry.HitReports.Get(s.tx, id))
		unsent, errUnsent := registry.UnsentReports.GetOrZero(s.tx, id)
		other, _, errOther := optional(s.tx.Adjudication(id))
		if err := errors.Join(errSent, errUnsent, errOther); err != nil {
			return false, err
		}
		hasReport := (isSent && sent.Verdict != "") || unsent.Version != 0
		if hasReport && other.EntryID() == a.EntryID() && other.Status == a.Status {
			return true, nil
		}
	}
	return false, nil
}

// putHit stores a report that is written here and publishes it to its recipient.
func (s *step) putHit(h watchlist.HitReport) error {
	if err := registry.HitReports.Put(s.tx, h); err != nil {
		return err
	}
	r := record{hit: &h, anew: h.Acknowledges != "" && h.ClearedUntil != 0} // A revocation may keep the revision.
	if err := s.queue(h.KeepUntil, registry.DueFeedEnd, r.dueKey()); err != nil {
		return err
	}
	return s.publish(r)
}

// acknowledge tells a partner that its report was read, and may revoke the clearance that the report tells of.
func (s *step) acknowledge(c command.Acknowledge) (command.Result, error) {
	id := c.Report
	u, err := registry.Users.Get(s.tx, watchlist.UserID(s.env.Actor))
	known, err := exists(err)
	if err != nil {
		return command.Result{}, err
	}
	if !known || u.Disabled || !u.Role.SecondLine() {
		return refused(command.PeopleOnly)
	}
	h, err := registry.HitReports.Get(s.tx, id)
	found, err := exists(err)
	if err != nil {
		return command.Result{}, err
	}
	own := s.setup.origin.Country
	switch {
	case !found || id.Origin() == own, c.RevokesClearance && h.ClearedUntil == 0:
		return refused(command.NotFound)
	case c.RevokesClearance && !s.readsBodies(id.Origin(), feed.BodiesV4):
		return invalid("/adjudication", "not_allowed",
			"the feed to this partner carries no revocation: call the partner, or set version 4 with 'vigie partner body-version'")
	case h.AnsweredAt > 0 && !c.RevokesClearance:
		return refused(command.Exists)
	}
	e, err := s.tx.Entry(h.Entry)
	if known, err := exists(err); err != nil {
		return command.Result{}, err
	} else if known {
		if theirs, err := s.foreign(e.Origin); err != nil || theirs {
			return command.Result{Code: command.ForeignOrigin}, err
		}
	}
	if h.AnsweredAt == 0 {
		h.AnsweredAt, h.AnsweredBy = s.now, s.env.Actor
	}
	if err := registry.HitReports.Put(s.tx, h); err != nil {
		return command.Result{}, err
	}
	done := command.Result{Code: command.OK, Entry: h.Entry, Adjudication: id}
	// The partner may have been removed since, and have sent the report anew: what a feed
	// shows at a revision changes only by a revocation.
	before, err := registry.HitReports.Get(s.tx, id.In(own))
	if found, err := exists(err); err != nil || found && before.Revision >= h.Revision && !c.RevokesClearance {
		return done, err
	}
	revoked := before // The partner may not have fetched an earlier revocation yet.
	if c.RevokesClearance {
		revoked = h
	}
	return done, s.putHit(watchlist.HitReport{
		ID: id.In(own), To: id.Origin(), Revision: max(h.Revision, before.Revision), Entry: h.Entry, At: s.now,
		Officer: watchlist.Pseudonym(s.env.Actor, id.Origin()), ClearedAt: revoked.ClearedAt, ClearedUntil: revoked.ClearedUntil,
		Acknowledges: id, CreatedAt: s.now, KeepUntil: s.now + watchlist.KeepOpen,
	})
}

// takeHit stores what a partner reports on an entry of this country, or notes its
// acknowledgment. What concerns neither is left out.
func (s *step) takeHit(h *watchlist.HitReport) error {
	own := s.setup.origin.Country
	if h.Acknowledges == "" {
		if h.Entry.Origin() != own {
			return nil
		}
		old, err := registry.HitReports.Get(s.tx, h.ID)
		if found, err := exists(err); err != nil {
			return err
		} else if found && old.Revision == h.Revision && old.Verdict == h.Verdict && old.At == h.At && old.Officer == h.Officer &&
			old.HasSameOutcome(h) {
			// Seen again. After a loss the partner may say something else at the same revision, and after an upgrade it adds the stop.
			if old.Stop == h.Stop {
				return nil
			}
			return s.completeReport(old, h.Stop)
		}
		h.To, h.CreatedAt = own, s.now
		if h.Measure == watchlist.MeasureHandedOver {
			h.Freed = old.Freed
		}
		if s.reader >= command.ListsLevel {
			s.placed++
			h.Index, h.Place = s.index, s.placed
		}
		if err := s.replaceArrest(&old, h); err != nil {
			return err
		}
		if err := s.replaceReportedHold(&old, h); err != nil {
			return err
		}
		if err := s.noteRuledOutAbroad(&old, h); err != nil {
			return err
		}
		if err := registry.HitReports.Put(s.tx, *h); err != nil {
			return err
		}
		return s.followReportedMeeting(&old, h)
	}
	if h.Stop.IsNotice {
		return s.takeNotice(h)
	}
	r, err := registry.HitReports.Get(s.tx, h.Acknowledges)
	found, err := exists(err)
	if err != nil || !found || r.To != h.ID.Origin() || r.ID.Origin() != own {
		return err
	}
	if r.Revision == h.Revision && r.AnsweredAt == 0 {
		r.AnsweredAt, r.AnsweredBy = h.At, h.Officer
		if err := registry.HitReports.Put(s.tx, r); err != nil {
			return err
		}
	}
	if h.ClearedUntil == 0 || !r.HasSameClearance(h) {
		return nil
	}
	return s.revokeClearance(&r)
}

// completeReport gives a partner's stored report what is known of its stop now.
func (s *step) completeReport(old watchlist.HitReport, stop watchlist.ReportedStop) error {
	h := old
	h.Stop = stop
	if err := registry.HitReports.Put(s.tx, h); err != nil || !s.hasCases() {
		return err
	}
	if old.Stop.FreedAt != stop.FreedAt {
		if err := s.replaceArrest(&old, &h); err != nil {
			return err
		}
	}
	if err := s.renewReportedHolds([]watchlist.AdjudicationID{h.ID}); err != nil {
		return err
	}
	return s.followReportedMeeting(&old, &h)
}

// endHit deletes a report that was written here, once no feed shows it any more.
func (s *step) endHit(h *watchlist.HitReport) error {
	for _, f := range s.feeds {
		if f.Ended || f.Country != h.To {
			continue
		}
		if last, _, _, err := s.lastLeaf(f, string(h.ID)); err != nil || last.Live() {
			if err != nil {
				return err
			}
			return s.queue(s.now+day, registry.DueFeedEnd, record{hit: h}.dueKey())
		}
	}
	return registry.HitReports.Drop(s.tx, h.ID)
}
