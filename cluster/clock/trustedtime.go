package clock

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
)

// This file connects a node's clock.Trusted with its time sources.

const (
	// askFor is how long a post waits for its home's time. It is less than replica.EnqueueTimeout, because commands wait meanwhile.
	askFor = 4 * time.Second
)

var (
	// ErrOtherDate means that the date to confirm is not the one that the node's clock shows.
	ErrOtherDate = errors.New("the node's clock shows another date: set the machine's clock first")
	// ErrClockJump means that the date to confirm lies further ahead than Config.MaxClockJump allows.
	ErrClockJump = errors.New("the clock is further ahead than node.max_clock_jump allows: if it is right, raise that setting")
)

// HearTimeSources compares this node's clock with the system's time server and with the other voters' last answers.
func (s *Service) HearTimeSources() {
	last, err := s.LastCommand()
	if err != nil {
		return // Check says so
	}
	if at, ok := ReadSynchronised(); ok && s.trusted.Support(at) {
		return
	}
	own, agreeing := s.trusted.Read(), 1
	if middle, known := clockMedian(own.Wall.UnixMilli(), last, s.ListPeerClocks()); known {
		// Of two clocks the median may be this node's own, which is no witness for itself.
		if slices.ContainsFunc(s.ListPeerClocks(), func(c int64) bool { return Millis(c-middle).Abs() <= MaxOffset }) {
			s.trusted.Follow(time.UnixMilli(middle))
		}
		return
	}
	// After a long power cut every voter is in doubt, and a majority of clocks that agree ends it.
	for p, age := range s.recentVoters() {
		if Millis(p.Doubt.Machine+age-own.Wall.UnixMilli()).Abs() <= MaxOffset {
			agreeing++
		}
	}
	if voters := s.Voters(); agreeing > max(1, len(voters)/2) && slices.Contains(voters, s.Self) {
		s.trusted.Support(own.Wall)
	}
}

// HearHome takes the time that this post's home tells.
func (s *Service) HearHome(at time.Time) {
	last, err := s.LastCommand()
	if err != nil {
		s.Log.Warn("the last command's time could not be read", "error", err)
		return
	}
	if s.homeTime.Store(at.UnixMilli()); !Contradicts(at.UnixMilli(), last) {
		s.trusted.Follow(at)
	}
}

// askHome waits, askFor at most, until this post's home has told its time, unless a witness supports the post's clock.
func (s *Service) askHome(ctx context.Context) {
	if h := s.Home(); h == nil || h.Removed {
		return
	}
	last, err := s.LastCommand()
	if r := s.trusted.Read(); err != nil || r.Witnessed || Millis(r.Wall.UnixMilli()-last) <= MaxOffset {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, askFor)
	defer cancel()
	_ = transport.Poll(ctx, s.Stopping, s.HasHeardHome) // without the link the post's own trusted time counts
}

// ConfirmClock ends a doubt on an administrator's word that it is the given day, in UTC or in the machine's time zone. The error is
// ErrOtherDate, ErrClockJump, or one of the disk.
func (s *Service) ConfirmClock(day watchlist.PartialDate) error {
	wall, err := s.MatchDay(day)
	if err != nil {
		return err
	}
	if !s.trusted.Support(wall) {
		return ErrClockJump
	}
	return s.Save()
}

// MatchDay returns the machine's time if that lies on the given day, in UTC or in the machine's time zone, and otherwise ErrOtherDate.
func (s *Service) MatchDay(day watchlist.PartialDate) (time.Time, error) {
	wall, date := s.trusted.Read().Wall, day.String()
	if date != wall.UTC().Format(time.DateOnly) && date != wall.Local().Format(time.DateOnly) {
		return time.Time{}, ErrOtherDate
	}
	return wall, nil
}

// ClockDoubt says whether this node's time is in doubt. It is safe for concurrent use.
func (s *Service) ClockDoubt() watchlist.ClockDoubt {
	r, now := s.trusted.Read(), s.Now().UnixMilli()
	wall := r.Wall.UnixMilli()
	// A clock from before the cluster's authority is known to be wrong, as after a dead battery, and raises no doubt.
	mayHaveLeapt := Contradicts(wall, now) && r.Wall.After(s.Founded)
	if r.InDoubt && wall > now || mayHaveLeapt {
		return watchlist.ClockDoubt{Machine: wall, Trusted: now}
	}
	return watchlist.ClockDoubt{}
}

// EstimateTime returns the likeliest time, by which the ages of lists are measured: a doubt must not make an old list look fresh.
func (s *Service) EstimateTime() time.Time {
	r := s.trusted.Read()
	if r.Witnessed && s.HasHeardHome() {
		return r.Now
	}
	return r.Wall
}

// TrustedTime is this node's time, Unix milliseconds, not before that of the last command, and
// whether others may go by it: it is not in doubt, and the other voters' clocks agree where
// any is known. Safe for concurrent use.
func (s *Service) TrustedTime() (now int64, trusted bool) {
	r := s.trusted.Read()
	own := r.Now.UnixMilli()
	last, err := s.LastCommand()
	if err != nil {
		return own, false
	}
	_, err = s.clock.judge(last)
	return max(last, own), err == nil && !r.InDoubt && !r.Behind && !Contradicts(own, last)
}

// Status returns the clock's offset from the voters' median, in milliseconds, and what is wrong with the clock, or "".
func (s *Service) Status() (offset int64, problem string) {
	last, err := s.LastCommand()
	if err != nil {
		return 0, "the cluster's clock could not be read"
	}
	off, err := s.clock.judge(last)
	r := s.trusted.Read()
	own := r.Now.UnixMilli()
	if _, known := clockMedian(own, last, s.ListPeerClocks()); known {
		off += r.Wall.Sub(r.Now)
	}
	switch fault, isFault := errors.AsType[*clockFault](err); {
	case r.InDoubt && s.HasHeardHome():
		problem = fmt.Sprintf("it is %s ahead of the home's, which counts meanwhile: set it right", FormatSpan(r.Wall.Sub(r.Now)))
	case r.InDoubt:
		problem = fmt.Sprintf("it is %s ahead of the last trusted time, which counts meanwhile: set it right, or confirm the date",
			FormatSpan(r.Wall.Sub(r.Now)))
	case isFault:
		problem = fault.why
	case Contradicts(own, last):
		problem = fmt.Sprintf("it is %s behind the last write, whose time counts meanwhile: set it right",
			FormatSpan(Millis(last-own)))
	}
	return off.Milliseconds(), problem
}
