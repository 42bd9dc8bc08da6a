package upstream

import (
	"sync"
	"time"

	"vigie/cluster/clock"
	"vigie/cluster/registry"
	"vigie/watchlist"
)

// listAges tracks the ages of received lists. While the wall clock is wrong, the ages grow with the machine's uptime,
// so a dead clock battery never makes a list look fresh. It is safe for concurrent use.
type listAges struct {
	mu   sync.Mutex
	seen map[watchlist.Country]listAgeSample
}

// listAgeSample is the age of a list when it was last computed.
type listAgeSample struct {
	verified int64 // when its owner signed it, Unix milliseconds
	age      time.Duration
	up       time.Duration // this machine's uptime then
}

// at returns the age of a list signed at verified. wall is the machine's clock in Unix milliseconds, right is true if
// nothing contradicts wall, and up is the machine's uptime.
func (a *listAges) at(c watchlist.Country, verified, wall int64, right bool, up time.Duration) time.Duration {
	a.mu.Lock()
	defer a.mu.Unlock()
	l, known := a.seen[c]
	switch since := up - l.up; {
	case right:
		l.age = clock.Millis(max(0, wall-verified))
	case !known:
		l.age = clock.UnknownAge // this machine may have been off for weeks
	case l.age < clock.UnknownAge:
		l.age = max(0, l.age+since-clock.Millis(verified-l.verified))
	case l.verified != verified:
		l.age = since // the list arrived after the last sample
	}
	l.age = min(l.age, clock.UnknownAge)
	l.verified, l.up = verified, up
	if a.seen == nil {
		a.seen = map[watchlist.Country]listAgeSample{}
	}
	a.seen[c] = l
	return l.age
}

// listNow returns the time against which a list's age is measured, in Unix milliseconds, and whether that is known.
func (s *Service) listNow(r *registry.Received) (now int64, known bool) {
	wall := s.Wall().UnixMilli()
	if r.VerifiedAt == 0 {
		return wall, true // there is no list yet
	}
	own := s.Now().UnixMilli()
	if clock.Contradicts(wall, r.VerifiedAt) && !clock.Contradicts(wall, own) {
		// Nothing else speaks against this clock. The owner's time may have leapt, and have ended entries that still hold.
		return wall, false
	}
	least := max(own, r.HeardAt, r.VerifiedAt)
	age := s.ages.at(r.Origin, r.VerifiedAt, max(wall, r.HeardAt), !clock.Contradicts(wall, least), s.Uptime())
	return r.VerifiedAt + age.Milliseconds(), age < clock.UnknownAge
}
