package clock

import (
	"context"
	"fmt"
	"iter"
	"slices"
	"time"

	"vigie/cluster/member/transport"
	"vigie/internal/wait"
	"vigie/watchlist"
)

// clockFault is an transport.ErrClock with what is wrong and what to do.
type clockFault struct{ why string }

func faulty(format string, args ...any) error { return &clockFault{fmt.Sprintf(format, args...)} }

// FormatSpan writes how far clocks are apart.
func FormatSpan(d time.Duration) string {
	if d.Abs() >= 48*time.Hour {
		return fmt.Sprintf("%d days", int(d.Hours()/24))
	}
	return d.Round(time.Second).String()
}

func (f *clockFault) Error() string { return transport.ErrClock.Error() + ": " + f.why }
func (f *clockFault) Unwrap() error { return transport.ErrClock }

// clockGuard decides whether this node's wall clock may stamp commands. A stamp
// can't be taken back: the cluster's time never falls, and entries, sessions and
// tokens end by it.
type clockGuard struct {
	now func() time.Time
	// peers gives the clocks of the other voters as they should be now, Unix
	// milliseconds, as far as they are known.
	peers func() []int64
}

// stamp returns the wall time for a command, Unix milliseconds, or an error that
// wraps transport.ErrClock. last is the time of the command before.
func (g *clockGuard) stamp(last int64) (int64, error) {
	_, err := g.judge(last)
	return g.now().UnixMilli(), err
}

// judge is stamp without a command: how far the clock lies off the voters'
// median (0 when no other clock is known), and what is wrong with it.
func (g *clockGuard) judge(last int64) (time.Duration, error) {
	own := g.now().UnixMilli()
	middle, known := clockMedian(own, last, g.peers())
	if !known {
		return 0, nil
	}
	off := Millis(own - middle)
	if off.Abs() > MaxOffset {
		return off, faulty("it is %s off the voters' median: set it right", FormatSpan(off))
	}
	return off, nil
}

// clockMedian is the median of the voters' clocks, this node's included, and
// whether another one than this node's is known. Of two in the middle it takes
// the earlier: time that stands still does less harm than time that ran ahead.
func clockMedian(own, last int64, others []int64) (int64, bool) {
	all := watchlist.Filter(others, func(c int64) bool { return !Contradicts(c, last) })
	if len(all) == 0 {
		return 0, false
	}
	if !Contradicts(own, last) {
		all = append(all, own)
	}
	slices.Sort(all)
	return all[(len(all)-1)/2], true
}

// recentVoters yields the other voters' last answers, as long as those are not too old, each with its age in milliseconds.
func (s *Service) recentVoters() iter.Seq2[Peer, int64] {
	return func(yield func(Peer, int64) bool) {
		now := s.Machine.Uptime()
		for _, id := range s.Voters() {
			if id == s.Self {
				continue
			}
			p := s.Peer(id)
			if age := now - p.HeardAt; p.Clock != 0 && age < 10*s.PollEvery && !yield(p, age.Milliseconds()) {
				return
			}
		}
	}
}

// ListPeerClocks gives what the clocks of the other voters should say now, without those that their own nodes distrust.
func (s *Service) ListPeerClocks() (out []int64) {
	for p, age := range s.recentVoters() {
		if !p.ClockDistrusted {
			out = append(out, p.Clock+age)
		}
	}
	return out
}

// LearnClocks waits, for a short time, until enough of the other voters' clocks
// are known to make a majority with this node's, and at an edge post its home's. A leader
// does so before the first stamp of its term.
func (s *Service) LearnClocks(ctx context.Context) {
	s.askHome(ctx)
	voters := len(s.Voters())
	enough := func() bool {
		heard := 0
		for range s.recentVoters() {
			heard++
		}
		return heard >= voters/2
	}
	if enough() {
		return
	}
	wait.Wake(s.PollNow)
	ctx, cancel := context.WithTimeout(ctx, s.AskTimeout)
	defer cancel()
	_ = transport.Poll(ctx, s.Stopping, enough) // stamp decides with what is known
}

// Check tells the operator about a wrong clock, and as the leader gives way
// to a voter whose clock is right.
func (s *Service) Check(ctx context.Context) {
	last, err := s.LastCommand()
	if err != nil {
		s.Log.Warn("the cluster's clock could not be read", "error", err)
		return
	}
	s.trusted.Raise(last)
	if doubt := s.ClockDoubt(); s.clockDoubted.Swap(!doubt.IsZero()) == doubt.IsZero() {
		if doubt.IsZero() {
			s.Log.Info("this node's clock is no longer in doubt", "event", "clock_trusted")
		} else {
			s.Log.Error("this node's clock is in doubt: see 'vigie status'", "event", "clock_in_doubt",
				"ahead", FormatSpan(Millis(doubt.Machine-doubt.Trusted)))
		}
		s.Renew()
	}
	off, err := s.clock.judge(last)
	if was := s.clockBad.Swap(err != nil); err == nil {
		if was {
			s.Log.Info("this node's clock is right again")
		}
		return
	} else if !was {
		s.Log.Error("this node's clock is wrong; it stamps no commands", "offset", off.String(), "error", err)
	}
	if off == 0 {
		return
	}
	right := s.trusted.Now().Add(-off).UnixMilli()
	fit := func(clock int64) bool { return Millis(clock-right).Abs() <= MaxOffset }
	if err := s.HandOver(ctx, fit); err != nil {
		s.Log.Warn("leadership could not be given to a voter with a right clock", "error", err)
	}
}
