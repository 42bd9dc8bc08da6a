package cluster

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"time"

	"vigie/cluster/internal/datadir"
	"vigie/cluster/internal/wallclock"
	"vigie/internal/durable"
	"vigie/watchlist"
)

// This file connects a node's wallclock.Trusted with its disk and its witnesses.

const (
	// defaultMaxDowntime lets a post that is switched off every night start without a question.
	defaultMaxDowntime = 24 * time.Hour
	// askFor is how long a post waits for its home's time. It is less than replica.EnqueueTimeout, because commands wait meanwhile.
	askFor = 4 * time.Second
)

var (
	// ErrOtherDate means that the date to confirm is not the one that the node's clock shows.
	ErrOtherDate = errors.New("the node's clock shows another date: set the machine's clock first")
	// ErrClockJump means that the date to confirm lies further ahead than Config.MaxClockJump allows.
	ErrClockJump = errors.New("the clock is further ahead than node.max_clock_jump allows: if it is right, raise that setting")
)

// openTrustedTime resumes the trusted time of a data folder. last is the time of the last command, in Unix milliseconds.
func openTrustedTime(dir datadir.Layout, cfg *Config, last int64) *wallclock.Trusted {
	c := &wallclock.Trusted{Wall: cfg.Now, Uptime: cfg.uptime, Boot: cfg.boot, MaxDowntime: cfg.MaxDowntime, MaxJump: cfg.MaxClockJump}
	var anchor wallclock.Anchor
	if text, err := os.ReadFile(dir.IdentityFile(datadir.TrustedTimeFile)); err != nil || json.Unmarshal(text, &anchor) != nil {
		// An older release noted only when its list was last current. Without that note, the last command tells.
		text, _ = os.ReadFile(dir.IdentityFile(datadir.CurrentFile))
		noted, _ := strconv.ParseInt(string(text), 10, 64)
		if anchor = (wallclock.Anchor{Time: last}); noted > last && wallclock.Millis(noted-last) < cfg.MaxClockJump {
			anchor.Time = noted
		}
	}
	c.Resume(anchor)
	c.Raise(last)
	if at, ok := wallclock.ReadSynchronised(); ok {
		c.Support(at)
	}
	return c
}

// saveTrustedTime notes the trusted time for the next run. If that fails, the next run starts from an earlier time, which is safe.
func (n *Node) saveTrustedTime() error {
	text, err := json.Marshal(n.trusted.Anchor())
	if err != nil {
		return err
	}
	return durable.WriteFile(n.dir.IdentityFile(datadir.TrustedTimeFile), text, 0o600)
}

// hearWitnesses compares this node's clock with the system's time server and with the other voters' last answers.
func (n *Node) hearWitnesses() {
	last, err := n.rep.Registry.Clock()
	if err != nil {
		return // watchClock says so
	}
	if at, ok := wallclock.ReadSynchronised(); ok && n.trusted.Support(at) {
		return
	}
	own, agreeing := n.trusted.Read(), 1
	if middle, known := clockMedian(own.Wall.UnixMilli(), last, n.peerClocks()); known {
		// Of two clocks the median may be this node's own, which is no witness for itself.
		if slices.ContainsFunc(n.peerClocks(), func(c int64) bool { return wallclock.Millis(c-middle).Abs() <= wallclock.MaxOffset }) {
			n.trusted.Follow(time.UnixMilli(middle))
		}
		return
	}
	// After a long power cut every voter is in doubt, and a majority of clocks that agree ends it.
	for p, age := range n.recentVoters() {
		if wallclock.Millis(p.Doubt.Machine+age-own.Wall.UnixMilli()).Abs() <= wallclock.MaxOffset {
			agreeing++
		}
	}
	if voters := n.voters(); agreeing > max(1, len(voters)/2) && slices.Contains(voters, n.id.Node) {
		n.trusted.Support(own.Wall)
	}
}

// hearHome takes the time that this post's home tells.
func (n *Node) hearHome(at time.Time) {
	last, err := n.rep.Registry.Clock()
	if err != nil {
		n.log.Warn("the last command's time could not be read", "error", err)
		return
	}
	if n.homeTime.Store(at.UnixMilli()); !wallclock.Contradicts(at.UnixMilli(), last) {
		n.trusted.Follow(at)
	}
}

// askHome waits, askFor at most, until this post's home has told its time, unless a witness supports the post's clock.
func (n *Node) askHome(ctx context.Context) {
	if h := n.Home(); h == nil || h.Removed {
		return
	}
	last, err := n.rep.Registry.Clock()
	if r := n.trusted.Read(); err != nil || r.Witnessed || wallclock.Millis(r.Wall.UnixMilli()-last) <= wallclock.MaxOffset {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, askFor)
	defer cancel()
	_ = n.until(ctx, func() bool { return n.homeTime.Load() != 0 }) // without the link the post's own trusted time counts
}

// ConfirmClock ends a doubt on an administrator's word that it is the given day, in UTC or in the machine's time zone. The error is
// ErrOtherDate, ErrClockJump, or one of the disk.
func (n *Node) ConfirmClock(day watchlist.PartialDate) error {
	wall := n.trusted.Read().Wall
	switch date := day.String(); {
	case date != wall.UTC().Format(time.DateOnly) && date != wall.Local().Format(time.DateOnly):
		return ErrOtherDate
	case !n.trusted.Support(wall):
		return ErrClockJump
	}
	return n.saveTrustedTime()
}

// ClockDoubt says whether this node's time is in doubt. It is safe for concurrent use.
func (n *Node) ClockDoubt() watchlist.ClockDoubt {
	r, now := n.trusted.Read(), n.Now().UnixMilli()
	wall := r.Wall.UnixMilli()
	// A clock from before the cluster's authority is known to be wrong, as after a dead battery, and raises no doubt.
	mayHaveLeapt := wallclock.Contradicts(wall, now) && r.Wall.After(n.founded)
	if r.InDoubt && wall > now || mayHaveLeapt {
		return watchlist.ClockDoubt{Machine: wall, Trusted: now}
	}
	return watchlist.ClockDoubt{}
}

// ReadClockDoubt judges this machine's clock by the trusted time noted in cfg.DataDir, as a node that starts now would. It writes nothing.
func ReadClockDoubt(cfg Config) watchlist.ClockDoubt {
	cfg.Now, cfg.uptime, cfg.boot = time.Now, uptime, wallclock.ReadBootID()
	cfg.MaxDowntime, cfg.MaxClockJump = cmp.Or(cfg.MaxDowntime, defaultMaxDowntime), cmp.Or(cfg.MaxClockJump, maxIdleTime)
	clock := openTrustedTime(datadir.Layout(cfg.DataDir), &cfg, 0)
	if r := clock.Read(); r.InDoubt || r.Behind {
		return watchlist.ClockDoubt{Machine: r.Wall.UnixMilli(), Trusted: clock.Anchor().Time}
	}
	return watchlist.ClockDoubt{}
}

// estimateTime returns the likeliest time, by which the ages of lists are measured: a doubt must not make an old list look fresh.
func (n *Node) estimateTime() time.Time {
	r := n.trusted.Read()
	if r.Witnessed && n.homeTime.Load() != 0 {
		return r.Now
	}
	return r.Wall
}

// TrustedTime is this node's time, Unix milliseconds, not before that of the last command, and
// whether others may go by it: it is not in doubt, and the other voters' clocks agree where
// any is known. Safe for concurrent use.
func (n *Node) TrustedTime() (now int64, trusted bool) {
	r := n.trusted.Read()
	own := r.Now.UnixMilli()
	last, err := n.rep.Registry.Clock()
	if err != nil {
		return own, false
	}
	_, err = n.clock.judge(last)
	return max(last, own), err == nil && !r.InDoubt && !r.Behind && !wallclock.Contradicts(own, last)
}

// clockStatus is what Status says of this node's clock.
func (n *Node) clockStatus() (offset int64, problem string) {
	last, err := n.rep.Registry.Clock()
	if err != nil {
		return 0, "the cluster's clock could not be read"
	}
	off, err := n.clock.judge(last)
	r := n.trusted.Read()
	own := r.Now.UnixMilli()
	if _, known := clockMedian(own, last, n.peerClocks()); known {
		off += r.Wall.Sub(r.Now)
	}
	switch fault, isFault := errors.AsType[*clockFault](err); {
	case r.InDoubt && n.homeTime.Load() != 0:
		problem = fmt.Sprintf("it is %s ahead of the home's, which counts meanwhile: set it right", span(r.Wall.Sub(r.Now)))
	case r.InDoubt:
		problem = fmt.Sprintf("it is %s ahead of the last trusted time, which counts meanwhile: set it right, or confirm the date",
			span(r.Wall.Sub(r.Now)))
	case isFault:
		problem = fault.why
	case wallclock.Contradicts(own, last):
		problem = fmt.Sprintf("it is %s behind the last write, whose time counts meanwhile: set it right", span(wallclock.Millis(last-own)))
	}
	return off.Milliseconds(), problem
}
