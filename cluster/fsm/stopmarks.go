package fsm

import (
	"cmp"
	"math"
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// A mark is stored in the records, so that it reaches the posts, the owners and the papers as the records do.

// changeMarks applies a change to the stop of each record that passes a test, among those that are unfinished or have changed since a
// time. Only a stop that isNews takes a new place, which tells posts, partners and webhooks, and prolongs its keeping.
func (s *step) changeMarks(since int64, test, isNews func(*watchlist.Adjudication) bool, change func(lifecycle.Stop)) error {
	var ids []watchlist.AdjudicationID
	for _, q := range []watchlist.AdjudicationQuery{{ChangedSince: since}, {Unfinished: true}} {
		q.From, q.Newest, q.Limit = watchlist.AdjudicationPlace{Index: math.MaxUint64}, true, math.MaxInt32
		records, err := s.tx.Adjudications(q)
		if err != nil {
			return err
		}
		for i := range records {
			if test(&records[i]) {
				ids = append(ids, records[i].ID)
			}
		}
	}
	slices.Sort(ids)
	for _, id := range slices.Compact(ids) {
		if err := s.changeMarksOf(id, isNews, change); err != nil {
			return err
		}
	}
	return nil
}

func (s *step) changeMarksOf(id watchlist.AdjudicationID, isNews func(*watchlist.Adjudication) bool, change func(lifecycle.Stop)) error {
	a, err := s.tx.Adjudication(id)
	if err != nil {
		return err
	}
	stop, err := lifecycle.ReadStop(&a, lifecycle.Source{Record: s.tx.Adjudication, Alert: s.tx.Alert}, s.now)
	if err != nil {
		return err
	}
	change(stop)
	isAnnounced := stop.Has(func(a *watchlist.Adjudication) bool { return s.now < a.ChangedAt+watchlist.WatchHit && isNews(a) })
	for _, l := range stop {
		switch {
		case !l.HasChanged():
		case isAnnounced:
			_, err = s.storeAdjudication(l.Record)
		default:
			err = s.tx.PutAdjudication(*l.Record)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// markActsOf marks the stops that rest on an account which has just been disabled, or unmarks them if it is enabled again.
func (s *step) markActsOf(account string, isDisabled bool) error {
	if !s.hasFacts() {
		return nil
	}
	since := s.now - watchlist.WatchHit
	if isDisabled {
		restsOnAccount := func(a *watchlist.Adjudication) bool { return lifecycle.RestsOnAccount(a, account) }
		return s.changeMarks(since, restsOnAccount, lifecycle.IsAtPost, func(stop lifecycle.Stop) {
			actedAt := stop.FindLastAct(account)
			stop.AddMark(watchlist.Mark{Kind: watchlist.MarkAccountDisabled, Subject: account, At: s.now, ActedAt: actedAt})
		})
	}
	isLapsed := func(m watchlist.Mark) bool { // An act without the right stays one.
		return m.Kind == watchlist.MarkAccountDisabled && watchlist.SameAccount(m.Subject, account) && m.ActedAt < m.At
	}
	isMarked := func(a *watchlist.Adjudication) bool { return slices.ContainsFunc(a.Marks, isLapsed) }
	return s.changeMarks(since, isMarked, lifecycle.IsAtPost, func(stop lifecycle.Stop) { stop.DropMarks(isLapsed) })
}

// markAuthor marks a stop that has taken a finding from an outbox, if its author has lost his right by now.
func (s *step) markAuthor(stop lifecycle.Stop, f *watchlist.Finding) error {
	by, needsAppointment := "", false
	switch {
	case !s.hasFacts() || f.Basis == nil || f.IsOtherLead:
		return nil
	case f.Measure != nil:
		by, needsAppointment = f.Measure.By, !f.Measure.ByFirstLine
	case f.Step != nil && (f.Step.Verdict != watchlist.VerdictPossible || f.Step.Role.SecondLine() || f.Basis.Unauthorised):
		by, needsAppointment = f.Step.By, f.Step.Role.SecondLine() || f.Basis.Unauthorised
	default:
		return nil
	}
	account, err := s.readRights(by)
	mark := watchlist.Mark{Kind: watchlist.MarkAccountDisabled, Subject: by, At: account.DisabledAt, ActedAt: stop.FindLastAct(by)}
	if mark.At == 0 && needsAppointment {
		mark.Kind, mark.At = watchlist.MarkAccountDemoted, account.DemotedAt
	}
	if mark.At != 0 && mark.ActedAt != 0 {
		stop.AddMark(mark)
	}
	return err
}

// readRights returns when an account of this cluster or of an edge post has lost its rights.
func (s *step) readRights(account string) (watchlist.PostAccount, error) {
	post, id := watchlist.SplitAccount(account)
	if post == "" {
		u, _, err := optional(registry.Users.Get(s.tx, watchlist.UserID(id)))
		return watchlist.PostAccount{DisabledAt: u.DisabledAt}, err
	}
	p, _, err := optional(s.tx.EdgePost(post))
	return watchlist.FindPostAccount(p.Accounts, id), err
}

// markTheft marks the stops that the thief of an incident may have touched, and those that were open on the machine.
func (s *step) markTheft(incident watchlist.CaseID) error {
	c, err := registry.Cases.Get(s.tx, incident)
	if err != nil || !s.hasFacts() {
		return err
	}
	t := c.Theft
	isTainted := func(a *watchlist.Adjudication) bool { return t.Taints(a.BeforeMarkOf(incident)) }
	wasOpen := func(a *watchlist.Adjudication) bool {
		return t.HasServed(a) && lifecycle.IsAtPost(a) && lifecycle.IsWatched(a, s.now)
	}
	isConcerned := func(a *watchlist.Adjudication) bool {
		return isTainted(a) || wasOpen(a) || a.BeforeMarkOf(incident).ChangedAt != a.ChangedAt
	}
	isNews := func(a *watchlist.Adjudication) bool {
		return lifecycle.IsAtPost(a) || a.Status == watchlist.VerdictConfirmed || a.HadCustody() || lifecycle.IsSighting(a)
	}
	since := s.now
	since = cmp.Or(t.Since, since)
	return s.changeMarks(since, isConcerned, isNews, func(stop lifecycle.Stop) {
		mark := watchlist.Mark{Kind: watchlist.MarkLostMachine, Subject: string(incident), Machine: t.Machine, At: t.Since}
		for _, l := range stop {
			mark.ActedAt = max(mark.ActedAt, l.Record.BeforeMarkOf(incident).ChangedAt)
		}
		if stop.Has(isTainted) {
			mark.Kind = watchlist.MarkStolenMachine
		}
		stop.AddMark(mark)
	})
}
