package referral

import (
	"context"
	"math"
	"strings"
	"time"

	"vigie/cluster/internal/rpc"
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
	for i := range records {
		r, ok := records[i].Referral()
		e := &records[i].Encounter
		if r.Details.Colleague = e.By != q.By; r.Details.Colleague {
			samePost := q.Post != "" && e.Post == q.Post || q.EdgePost != "" && strings.HasPrefix(e.By, q.EdgePost+"/")
			// A discreet check that a supervisor's own search found is not marked as withheld.
			ok = ok && samePost && (q.Open || r.Details.Ended != "") && records[i].Action != watchlist.ActionDiscreetCheck
			r.Details.Confirmable = false
		}
		if ok && (!q.Open || r.Status == watchlist.VerdictPossible) && len(list) < watchlist.MaxReferrals {
			list = append(list, r)
		}
	}
	return list, err
}
