package referral

import (
	"context"
	"math"
	"strings"
	"time"

	"vigie/cluster/internal/rpc"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

const (
	// maxWait and maxWithin bound what a query may ask for.
	maxWait   = 50 * time.Second
	maxWithin = 72 * time.Hour
	// rereadPause is the least time between two readings of a list that is waited for.
	rereadPause = 250 * time.Millisecond
)

// Referrals returns the referrals of an account, as soon as they differ from those seen, or when the wait or ctx ends.
// An edge post asks its home. current is false if the answer may lack decisions, because the link is down.
func (s *Service) Referrals(ctx context.Context, q watchlist.ReferralQuery) (list []watchlist.Referral, current bool, err error) {
	if s.IsEdgePost() {
		list, err := s.Home.AskReferrals(ctx, q)
		if err != nil {
			s.Log.Debug("the home cluster did not tell what became of referrals", "error", err)
		}
		return list, err == nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, min(q.Wait, maxWait))
	defer cancel()
	since := s.Now().Add(-min(q.Within, maxWithin)).UnixMilli()
	for {
		applied := s.Stamp().AppliedIndex
		list, err := s.listReferrals(&q, since)
		if err != nil || watchlist.ReferralsVersion(list) != q.Seen || s.WaitIndex(ctx, applied+1) != nil || !rpc.Pause(ctx, rereadPause) {
			return list, s.Stamp().Connected, err
		}
	}
}

// listReferrals reads the referrals of an account that changed since a time. Discreet alerts are left out before the
// list is cut to its length, so that they can't push anything off it.
func (s *Service) listReferrals(q *watchlist.ReferralQuery, since int64) (list []watchlist.Referral, err error) {
	records, err := s.Registry.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: since, Limit: math.MaxInt,
	})
	if err != nil {
		return nil, err
	}
	for i := 0; i < len(records) && len(list) < watchlist.MaxReferrals; i++ {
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

// makeReferral returns the referral of a record, by the entry as it is now. ok is false if the query does not ask for it.
func (s *Service) makeReferral(q *watchlist.ReferralQuery, a *watchlist.Adjudication) (r watchlist.Referral, ok bool, err error) {
	e := &a.Encounter
	isColleague := e.By != q.By
	samePost := (q.Post != "" && e.Post == q.Post) || (q.EdgePost != "" && strings.HasPrefix(e.By, q.EdgePost+"/"))
	// A discreet check that a supervisor's own search found is not marked as withheld.
	if isColleague && (!samePost || a.Action == watchlist.ActionDiscreetCheck) {
		return r, false, nil
	}
	if now := s.Now().UnixMilli(); lifecycle.IsWatched(a, now) {
		alert, err := s.Registry.Alert(a, now)
		if err != nil {
			return r, false, err
		}
		lifecycle.Refresh(a, alert, now)
	}
	r, ok = lifecycle.MakeReferral(a)
	if isColleague {
		r.Details.Colleague, r.Details.Confirmable = true, false
		ok = ok && (q.Open || lifecycle.ConcernsPost(&r))
	}
	if ok && q.Stateless {
		ok = lifecycle.DropState(&r)
	}
	return r, ok && (!q.Open || r.Status == watchlist.VerdictPossible), nil
}
