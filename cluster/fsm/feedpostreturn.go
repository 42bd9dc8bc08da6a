package fsm

import (
	"cmp"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// After a restore or a recovery, each edge post returns its copies of its records and of the journal. One rule holds for every
// decision in them: it is marked at once, and is repeated when the post is confirmed, unless somebody has decided on its subject since.

// takePostReturn takes one part of what an edge post returns. A part that comes again changes nothing.
func (s *step) takePostReturn(c *command.PostReturn) (command.Result, error) {
	done := command.Result{Code: command.OK}
	f := s.findFeed(c.Feed)
	if f == nil || f.OwesSince == 0 {
		return done, nil
	}
	if err := s.takeCopies(f, c.Records); err != nil {
		return done, err
	}
	for _, r := range c.Decisions {
		if err := s.takeReturned(f, r); err != nil {
			return done, err
		}
	}
	if !c.IsLast {
		return done, nil
	}
	if err := s.noteUnheldClearances(f, c.Clearances); err != nil {
		return done, err
	}
	f.OwesSince, f.changed = 0, true
	return s.repeatReturned()
}

// takeReturned keeps a decision of the lost time, unless it is in force here.
func (s *step) takeReturned(f *outFeed, r watchlist.ReturnedDecision) error {
	d := &r.Decision
	rule, isKnown := decisionRules[d.Topic]
	if !isKnown || !isSoundDecision(&r) || d.At < f.OwesSince {
		return nil
	}
	d.At = min(d.At, s.now)
	r.Feed, r.Outcome = string(f.ID), watchlist.ReturnWaits
	standing, err := rule.judge(s, &r)
	if err != nil || standing == inForce {
		return err
	}
	if standing == overtaken {
		r.Outcome = watchlist.ReturnOvertaken
	}
	if err := s.putReturned(r); err != nil || standing == overtaken || rule.mark == nil {
		return err
	}
	return rule.mark(s, f, &r)
}

func isSoundDecision(r *watchlist.ReturnedDecision) bool {
	d := &r.Decision
	isShort := max(len(d.Subject), len(d.By), len(d.Kind), len(d.End.Kind), len(d.End.Into)) <= watchlist.MaxShort
	isAboutAccess := d.Topic == watchlist.TopicAccount || d.Topic == watchlist.TopicKey
	hasIDs := (isAboutAccess && d.Entry == "") || (d.Entry.Valid() && watchlist.EntryID(d.Subject).Valid())
	return isShort && hasIDs && d.Subject != "" && len(d.Reference) <= 4*watchlist.MaxShort
}

func (s *step) putReturned(r watchlist.ReturnedDecision) error {
	if err := s.queue(s.now+watchlist.KeepJournal, registry.DueReturned, registry.ReturnedKey(r)); err != nil {
		return err
	}
	return registry.ReturnedDecisions.Put(s.tx, r)
}

// expireReturned deletes a returned decision after its time. One whose post may still be confirmed stays.
func (s *step) expireReturned(key []byte) (later int64, _ error) {
	r, err := registry.ReturnedDecisions.GetOrZero(s.tx, key)
	if err != nil || r.Feed == "" {
		return 0, err
	}
	if r.Outcome == watchlist.ReturnWaits {
		return s.now + watchlist.KeepJournal, nil
	}
	return 0, registry.ReturnedDecisions.Remove(s.tx, r)
}

// noteUnheldClearances lists the restored clearances that a post does not hold, although its journal does not say why.
func (s *step) noteUnheldClearances(f *outFeed, held *[]uint32) error {
	if held == nil {
		return nil
	}
	clearances, err := registry.Clearances.List(s.tx)
	for _, c := range clearances {
		isRestored := c.Unconfirmed && c.At <= f.OwesSince
		if err != nil || !isRestored || c.Until <= s.now || slices.Contains(*held, command.DigestClearance(&c)) {
			continue
		}
		r := watchlist.ReturnedDecision{Feed: string(f.ID), Outcome: watchlist.ReturnLeft}
		r.Decision = watchlist.Decision{Topic: watchlist.TopicClearance, Subject: string(c.Adjudication), Entry: c.Entry, Revokes: true}
		var told watchlist.ReturnedDecision
		if told, err = registry.ReturnedDecisions.GetOrZero(s.tx, registry.ReturnedKey(r)); err == nil && told.Feed == "" {
			err = s.putReturned(r)
		}
	}
	return err
}

// repeatReturned repeats the decisions that confirmed posts have returned, in the order in which they were taken. It runs again when
// items of the list come back, because a partner that was cut off may return an entry that had ended.
func (s *step) repeatReturned() (command.Result, error) {
	done := command.Result{Code: command.OK}
	all, err := registry.ReturnedDecisions.List(s.tx)
	if err != nil || len(all) == 0 {
		return done, err
	}
	slices.SortStableFunc(all, func(a, b watchlist.ReturnedDecision) int { return cmp.Compare(a.Decision.At, b.Decision.At) })
	for _, r := range all {
		f := s.findFeed(r.Feed)
		mayComeBack := r.Outcome != watchlist.ReturnOvertaken && decisionRules[r.Decision.Topic].isOnList
		isRepeatable := r.Outcome == watchlist.ReturnWaits || mayComeBack
		if f == nil || f.UnconfirmedAt != 0 || !isRepeatable {
			continue
		}
		outcome, err := s.repeatDecision(&r)
		if err != nil {
			return done, err
		}
		if err := s.settleReturned(r, outcome); err != nil {
			return done, err
		}
	}
	done.More, err = s.continueScreening()
	return done, err
}

// leaveReturned leaves to a person the decisions that still waited for an edge post which is removed.
func (s *step) leaveReturned(feedID string) error {
	all, err := registry.ReturnedDecisions.List(s.tx)
	for _, r := range all {
		if err == nil && r.Feed == feedID && r.Outcome == watchlist.ReturnWaits {
			err = s.settleReturned(r, watchlist.ReturnLeft)
		}
	}
	return err
}

// settleReturned notes what has become of a returned decision. Reports that waited for a refusal which does not stand then leave.
func (s *step) settleReturned(r watchlist.ReturnedDecision, outcome watchlist.ReturnOutcome) error {
	hasHeldReports := r.Outcome == watchlist.ReturnWaits && r.Decision.Kind == watchlist.DecisionRefuse
	r.Outcome = outcome
	if err := registry.ReturnedDecisions.Put(s.tx, r); err != nil || !hasHeldReports || outcome == watchlist.ReturnApplied {
		return err
	}
	return s.resubmitReports(watchlist.EntryID(r.Decision.Subject))
}

// repeatDecision takes a returned decision again, in its author's name.
func (s *step) repeatDecision(r *watchlist.ReturnedDecision) (watchlist.ReturnOutcome, error) {
	rule := decisionRules[r.Decision.Topic]
	journaled, err := registry.Journal.GetOrZero(s.tx, r.Decision.Key())
	if err != nil || journaled.At > r.Decision.At {
		return watchlist.ReturnOvertaken, err
	}
	standing, err := rule.judge(s, r)
	if err != nil || standing == overtaken {
		return watchlist.ReturnOvertaken, err
	}
	isRepeated := standing == inForce
	if !isRepeated {
		own := s.env
		s.env = new(*own)
		s.env.Actor = cmp.Or(r.Decision.By, watchlist.ByHome)
		isRepeated, err = rule.repeat(s, r)
		s.env = own
	}
	if err != nil || !isRepeated {
		return watchlist.ReturnLeft, err
	}
	return watchlist.ReturnApplied, s.putJournaled(r.Decision) // The journal keeps the decision's own time.
}

// findWaitingRefusal reports whether an unconfirmed post says that a partner's item was refused. feedID names the post, or is "" for any.
func (s *step) findWaitingRefusal(item watchlist.EntryID, feedID string) (bool, error) {
	if !s.hasRestores() || item.Origin() == s.setup.origin.Country {
		return false, nil
	}
	subject := watchlist.Decision{Topic: watchlist.TopicPartner, Subject: string(item)}
	all, err := registry.ReturnedDecisions.Select(s.tx, subject.Key())
	return slices.ContainsFunc(all, func(r watchlist.ReturnedDecision) bool {
		return r.Decision.Kind == watchlist.DecisionRefuse && r.Outcome == watchlist.ReturnWaits && (feedID == "" || r.Feed == feedID)
	}), err
}

// hideRefused returns a partner's record as ended if the unconfirmed post of a feed knows it as refused. The post keeps its order.
func (s *step) hideRefused(f *outFeed, r record) (record, error) {
	if f.UnconfirmedAt == 0 || r.hit != nil {
		return r, nil
	}
	isRefused, err := s.findWaitingRefusal(watchlist.EntryID(r.id()), string(f.ID))
	switch {
	case err != nil || !isRefused:
		return r, err
	case r.report != nil:
		return record{report: &watchlist.ReportedDocument{ID: r.report.ID, Withdrawn: true}}, nil
	}
	lifted := watchlist.AlertEnd{Kind: watchlist.EndLifted}
	return record{entry: &watchlist.Entry{ID: r.entry.ID, Status: watchlist.StatusWithdrawn, End: lifted}}, nil
}
