package referral

import (
	"context"
	"math"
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
		list, err := s.listReferrals(q.By, since)
		if err != nil || watchlist.ReferralsVersion(list) != q.Seen || s.WaitIndex(ctx, applied+1) != nil || !rpc.Pause(ctx, rereadPause) {
			return list, s.Stamp().Connected, err
		}
	}
}

// listReferrals reads the referrals of an account that changed since a time. Discreet alerts are left out before the
// list is cut to its length, so that they can't push anything off it.
func (s *Service) listReferrals(by string, since int64) (list []watchlist.Referral, err error) {
	records, err := s.Registry.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: since, By: by, Limit: math.MaxInt,
	})
	for i := range records {
		if r, ok := records[i].Referral(); ok && len(list) < watchlist.MaxReferrals {
			list = append(list, r)
		}
	}
	return list, err
}
