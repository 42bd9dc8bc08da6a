package upstream

import (
	"context"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/registry"
	"vigie/internal/wait"
	"vigie/watchlist"
)

// This file compares this node's time with the times that partners and the home have signed.

// endedByClock is the reason why records are unusable that were deleted here by a time that may have been wrong.
const endedByClock = "ended_by_clock"

// hearPartners offers each newly verified time of a partner as a witness, until ctx ends. A post's home tells its time directly.
func (s *Service) hearPartners(ctx context.Context) {
	heard := map[watchlist.Country]int64{}
	for wait.Beat(ctx, 500*time.Millisecond) {
		for _, r := range s.Cluster.Replica.FSM.Received() {
			if r.Origin != s.Country && r.Removed == nil && r.VerifiedAt != heard[r.Origin] {
				heard[r.Origin] = r.VerifiedAt
				s.Cluster.Clock.Trusted().Support(time.UnixMilli(r.VerifiedAt))
			}
		}
	}
}

// hearHome takes the time that this post's home tells, which it does only while it trusts its own clock.
func (s *Service) hearHome(at time.Time) {
	s.Cluster.Clock.HearHome(at)
	s.homeIsAhead.Store(clock.Contradicts(s.Wall().UnixMilli(), at.UnixMilli()))
}

// followsHome reports whether this is an edge post that takes its home's word for a later time. One that knows the time does not,
// because a wrong date at home must not spread. Nor does a list from before this run move a clock that nothing else contradicts.
func (s *Service) followsHome() bool {
	if s.home() == nil {
		return false
	}
	r := s.Cluster.Clock.Trusted().Read()
	return r.Behind || s.homeIsAhead.Load() && !r.Witnessed
}

// countDropped counts the records of a list that were deleted here for their end date, and that still hold by the earliest time that
// may be the right one.
func (s *Service) countDropped(r *registry.Received) uint64 {
	now := s.Now().UnixMilli()
	earliest := now
	if r.Origin == s.Country && clock.Contradicts(r.VerifiedAt, r.HeardAt) {
		earliest = min(now, r.VerifiedAt+max(0, now-r.HeardAt)) // This is the time at home.
	}
	if wall := s.Wall().UnixMilli(); clock.Contradicts(wall, now) && !clock.Contradicts(wall, r.VerifiedAt) {
		earliest = min(earliest, wall)
	}
	return s.puller.CountDropped(r.Origin, earliest)
}
