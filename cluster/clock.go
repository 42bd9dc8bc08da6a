package cluster

import (
	"context"
	"fmt"
	"iter"
	"slices"
	"time"

	"vigie/cluster/internal/wait"
	"vigie/cluster/internal/wallclock"
)

// processStart is where uptime counts from when there is no boot clock.
var processStart = time.Now()

// maxIdleTime is the default of Config.MaxClockJump: longer than a cluster is off between two seasons.
const maxIdleTime = 400 * 24 * time.Hour

// clockFault is an ErrClock with what is wrong and what to do.
type clockFault struct{ why string }

func faulty(format string, args ...any) error { return &clockFault{fmt.Sprintf(format, args...)} }

// span writes how far clocks are apart.
func span(d time.Duration) string {
	if d.Abs() >= 48*time.Hour {
		return fmt.Sprintf("%d days", int(d.Hours()/24))
	}
	return d.Round(time.Second).String()
}

func (f *clockFault) Error() string { return ErrClock.Error() + ": " + f.why }
func (f *clockFault) Unwrap() error { return ErrClock }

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
// wraps ErrClock. last is the time of the command before.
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
	off := wallclock.Millis(own - middle)
	if off.Abs() > wallclock.MaxOffset {
		return off, faulty("it is %s off the voters' median: set it right", span(off))
	}
	return off, nil
}

// clockMedian is the median of the voters' clocks, this node's included, and
// whether another one than this node's is known. Of two in the middle it takes
// the earlier: time that stands still does less harm than time that ran ahead.
func clockMedian(own, last int64, others []int64) (int64, bool) {
	var all []int64
	for _, c := range others {
		if !wallclock.Contradicts(c, last) {
			all = append(all, c)
		}
	}
	if len(all) == 0 {
		return 0, false
	}
	if !wallclock.Contradicts(own, last) {
		all = append(all, own)
	}
	slices.Sort(all)
	return all[(len(all)-1)/2], true
}

// recentVoters yields the other voters' last answers, as long as those are not too old, each with its age in milliseconds.
func (n *Node) recentVoters() iter.Seq2[progressSeen, int64] {
	return func(yield func(progressSeen, int64) bool) {
		now := n.cfg.uptime()
		for _, id := range withoutNode(n.voters(), n.id.Node) {
			p := n.progress.get(id)
			if age := now - p.up; p.Clock != 0 && age < 10*n.timing.poll && !yield(p, age.Milliseconds()) {
				return
			}
		}
	}
}

// peerClocks gives what the clocks of the other voters should say now, without those that their own nodes distrust.
func (n *Node) peerClocks() (out []int64) {
	for p, age := range n.recentVoters() {
		if !p.ClockDistrusted {
			out = append(out, p.Clock+age)
		}
	}
	return out
}

// learnClocks waits, for a short time, until enough of the other voters' clocks
// are known to make a majority with this node's, and at an edge post its home's. A leader
// does so before the first stamp of its term.
func (n *Node) learnClocks(ctx context.Context) {
	n.askHome(ctx)
	voters := len(n.voters())
	enough := func() bool {
		heard := 0
		for range n.recentVoters() {
			heard++
		}
		return heard >= voters/2
	}
	if enough() {
		return
	}
	wait.Wake(n.pollNow)
	ctx, cancel := context.WithTimeout(ctx, n.askTimeout())
	defer cancel()
	_ = n.until(ctx, enough) // stamp decides with what is known
}

// watchClock tells the operator about a wrong clock, and as the leader gives way
// to a voter whose clock is right.
func (n *Node) watchClock(ctx context.Context) {
	last, err := n.rep.Registry.Clock()
	if err != nil {
		n.log.Warn("the cluster's clock could not be read", "error", err)
		return
	}
	n.trusted.Raise(last)
	if doubt := n.ClockDoubt(); n.clockDoubted.Swap(!doubt.IsZero()) == doubt.IsZero() {
		if doubt.IsZero() {
			n.log.Info("this node's clock is no longer in doubt", "event", "clock_trusted")
		} else {
			n.log.Error("this node's clock is in doubt: see 'vigie status'", "event", "clock_in_doubt",
				"ahead", span(wallclock.Millis(doubt.Machine-doubt.Trusted)))
		}
		n.renew()
	}
	off, err := n.clock.judge(last)
	if was := n.clockBad.Swap(err != nil); err == nil {
		if was {
			n.log.Info("this node's clock is right again")
		}
		return
	} else if !was {
		n.log.Error("this node's clock is wrong; it stamps no commands", "offset", off.String(), "error", err)
	}
	if !n.leads() || off == 0 {
		return
	}
	right := n.cfg.Now().Add(-off).UnixMilli()
	fit := func(p progressReply) bool { return wallclock.Millis(p.Clock-right).Abs() <= wallclock.MaxOffset }
	ctx, cancel := context.WithTimeout(ctx, n.electionWait())
	defer cancel()
	if err := n.handOver(ctx, "", fit); err != nil {
		n.log.Warn("leadership could not be given to a voter with a right clock", "error", err)
	}
}

// Now is this machine's time, or the last trusted time while that is in doubt. While it
// lies before what the cluster has stamped, it is the
// time of the last stamp and what has passed since: a clock that was set back, or whose
// battery is dead, brings no expired entry back, and ends nothing that has just begun.
// Safe for concurrent use.
func (n *Node) Now() time.Time { return n.steady.Now() }
