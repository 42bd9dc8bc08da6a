package clock

import (
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"vigie/cluster/store/datadir"
	"vigie/watchlist"
)

// Peer is what another voter last said of its clock.
type Peer struct {
	// Clock is the time that the voter goes by, in Unix milliseconds, or 0 if it has never answered.
	Clock int64
	// ClockDistrusted means that the voter's clock is in doubt or was set back.
	ClockDistrusted bool
	Doubt           watchlist.ClockDoubt
	// HeardAt is this machine's uptime at the answer.
	HeardAt time.Duration
}

// Service keeps a running node's time. Set every exported field and call Open first; it is then safe for concurrent use.
type Service struct {
	Self    watchlist.NodeID
	Log     *slog.Logger
	Dir     datadir.Layout
	Machine Machine
	// Founded is when the cluster's certificate authority began.
	Founded time.Time
	// LastCommand returns the time of the last command, in Unix milliseconds. LastStamp also counts the list of an edge post's home.
	LastCommand, LastStamp func() (int64, error)
	// Home returns an edge post's home, or nil.
	Home   func() *watchlist.Home
	Voters func() []watchlist.NodeID
	// Peer returns a voter's answer to the last poll. Polls run every PollEvery, or at a signal on PollNow, and take AskTimeout at most.
	Peer                  func(watchlist.NodeID) Peer
	PollNow               chan<- struct{}
	PollEvery, AskTimeout time.Duration
	// HandOver gives leadership to a voter whose clock, in Unix milliseconds, fits. It does nothing unless this node leads.
	HandOver func(ctx context.Context, fit func(clock int64) bool) error
	// Renew renews the node's certificate if that is due. It is called when a doubt begins or ends.
	Renew func()
	// Stopping is closed when the node stops.
	Stopping <-chan struct{}

	trusted      *Trusted
	steady       *Steady
	clock        *clockGuard
	homeTime     atomic.Int64 // the time that a post's home last told, in Unix milliseconds
	clockBad     atomic.Bool  // told to the operator
	clockDoubted atomic.Bool  // so is this
}

// Open resumes the trusted time of the data folder. Of the node's callbacks it calls only LastCommand, whose error it returns.
func (s *Service) Open() error {
	last, err := s.LastCommand()
	if err != nil {
		return err
	}
	s.trusted = openTrustedTime(s.Dir, s.Machine, last)
	s.steady = &Steady{Wall: s.trusted.Now, Uptime: s.Machine.Uptime, LastStamp: s.LastStamp}
	s.clock = &clockGuard{now: s.trusted.Now, peers: s.ListPeerClocks}
	_ = s.Save()
	return nil
}

// Save notes the trusted time for the next run. If that fails, the next run starts from an earlier time, which is safe.
func (s *Service) Save() error { return writeAnchor(s.Dir, s.trusted.Anchor()) }

// Trusted returns the machine's clock as far as it is trusted. Unlike Now, it may lie behind the last command.
func (s *Service) Trusted() *Trusted { return s.trusted }

// Now is this machine's time, or the last trusted time while that is in doubt. While it
// lies before what the cluster has stamped, it is the
// time of the last stamp and what has passed since: a clock that was set back, or whose
// battery is dead, brings no expired entry back, and ends nothing that has just begun.
// Safe for concurrent use.
func (s *Service) Now() time.Time { return s.steady.Now() }

// IsBehind reports whether the machine's clock is behind the last stamp.
func (s *Service) IsBehind() bool { return s.steady.Behind() }

// IsWrong reports whether the last Check found the clock too far from the other voters' clocks.
func (s *Service) IsWrong() bool { return s.clockBad.Load() }

// HasHeardHome reports whether this edge post's home has told its time since the start.
func (s *Service) HasHeardHome() bool { return s.homeTime.Load() != 0 }

// Stamp returns the time for the command after the one stamped last, in Unix milliseconds, or an error that wraps transport.ErrClock.
func (s *Service) Stamp(last int64) (int64, error) { return s.clock.stamp(last) }
