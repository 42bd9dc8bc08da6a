package stop

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

const (
	// maxWait and maxWithin bound what a query may ask for.
	maxWait   = 50 * time.Second
	maxWithin = 72 * time.Hour
	// rereadPause is the least time between two readings of a list that is waited for.
	rereadPause = 250 * time.Millisecond
)

// List returns the referrals of an account, as soon as they differ from those seen, or when the wait or ctx ends.
// current is false if the answer may lack decisions: the link is down, or an edge post has not got its copies yet.
func (s *Referrals) List(ctx context.Context, q watchlist.ReferralQuery) (list []watchlist.Referral, current bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, min(q.Wait, maxWait))
	defer cancel()
	since := s.Now().Add(-min(q.Within, maxWithin)).UnixMilli()
	for {
		seen := s.LastChange(s.findDesk(&q))
		list, err := s.listReferrals(&q, since)
		if err != nil || watchlist.ReferralsVersion(list) != q.Seen || !s.awaitChange(ctx, s.findDesk(&q), seen) {
			return list, s.Stamp().Connected && (!s.IsEdgePost() || s.Copies.AreServed()), err
		}
	}
}

// findDesk returns the searches that may concern the account of a query. At an edge post all do.
func (s *Referrals) findDesk(q *watchlist.ReferralQuery) watchlist.Desk {
	if s.IsEdgePost() {
		return watchlist.Desk{}
	}
	return watchlist.Desk{Account: q.By, Post: q.Post}
}

// awaitChange waits until a desk's records may have changed since LastChange returned seen, and reports false if ctx ends first. On a
// node that is cut off and on an edge post they change without a command.
func (s *Referrals) awaitChange(ctx context.Context, desk watchlist.Desk, seen uint64) bool {
	for transport.Pause(ctx, rereadPause) {
		if s.IsEdgePost() || !s.Stamp().Connected || s.LastChange(desk) != seen {
			return true
		}
	}
	return false
}

// listReferrals reads the referrals of an account that changed since a time. Discreet alerts are left out before the
// list is cut to its length, so that they can't push anything off it.
func (s *Referrals) listReferrals(q *watchlist.ReferralQuery, since int64) (list []watchlist.Referral, err error) {
	// A traveller who still waits stays on the list beyond the shift.
	oldest := s.Now().Add(-maxWithin).UnixMilli()
	if q.Open {
		oldest = since
	}
	records, err := s.readDeskRecords(q, oldest)
	if err != nil {
		return nil, err
	}
	for i := 0; i < len(records) && len(list) < watchlist.MaxReferrals; i++ {
		if a := &records[i]; a.ChangedAt < since && a.Status != watchlist.VerdictPossible && !lifecycle.IsAtPost(a) {
			continue
		}
		r, ok, err := s.makeReferral(q, &records[i])
		if err != nil {
			return nil, err
		}
		if ok {
			list = append(list, r)
		}
	}
	return list, nil
}

// readDeskRecords returns the records that a query may be about, from the last change back to a time.
func (s *Referrals) readDeskRecords(q *watchlist.ReferralQuery, oldest int64) (records []watchlist.Adjudication, _ error) {
	query := watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: oldest, Limit: math.MaxInt,
		Desk: s.findDesk(q), Unfinished: q.Open,
	}
	if q.Entries == nil {
		return s.Records.Adjudications(query)
	}
	for _, query.Entry = range *q.Entries {
		found, err := s.Records.Adjudications(query)
		if err != nil {
			return nil, err
		}
		// A record that has followed a merge is found under both entries.
		found = slices.DeleteFunc(found, func(a watchlist.Adjudication) bool {
			return a.EntryID() != query.Entry && slices.Contains(*q.Entries, a.EntryID())
		})
		records = append(records, found...)
	}
	slices.SortStableFunc(records, func(a, b watchlist.Adjudication) int { return cmp.Compare(b.ChangedAt, a.ChangedAt) })
	return records, nil
}

// makeReferral returns the referral of a record, by the entry as it is now. ok is false if the query does not ask for it.
func (s *Referrals) makeReferral(q *watchlist.ReferralQuery, a *watchlist.Adjudication) (r watchlist.Referral, ok bool, err error) {
	e := &a.Encounter
	isColleague := e.By != q.By
	if isColleague && !lifecycle.IsSamePost(e, q, s.IsEdgePost()) {
		return r, false, nil
	}
	now := s.Now().UnixMilli()
	if lifecycle.IsWatched(a, now) {
		stop, err := lifecycle.ReadStop(a, lifecycle.Source{Record: s.Records.Adjudication, Alert: s.Registry.Alert}, now)
		if err != nil {
			return r, false, err
		}
		stop.Refresh(now)
	}
	if !lifecycle.ConcernsDesk(a, q, s.IsEdgePost()) || (q.Filter != nil && q.Filter.Hides(a)) {
		return r, false, nil
	}
	r, ok = lifecycle.MakeReferral(a)
	r.Details.Colleague, r.Details.Confirmable = isColleague, lifecycle.AwaitsAccount(a, q.By)
	isWaiting := r.Status == watchlist.VerdictPossible && lifecycle.StateOf(a) != lifecycle.HandedOver
	isOpen := isWaiting || lifecycle.IsPresent(a, now)
	return r, ok && (!q.Open || isOpen), nil
}
