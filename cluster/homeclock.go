package cluster

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"vigie/cluster/internal/wallclock"
)

// maxUnasked is how long after its last command a post stamps the next one without having asked
// its home for the time: it was switched off since, and its clock may have been set meanwhile.
const maxUnasked = 24 * time.Hour

// askFor is how long it waits for the answer, less than replica.EnqueueTimeout: other commands wait for the
// same stamp.
const askFor = 4 * time.Second

// homeClock is this machine's clock, and at an edge post that of its home while this one runs far
// ahead of it. A stamp can't be taken back: a post whose clock is months ahead would end entries
// that are sought, and nobody else's clock is at hand. One that is behind is wallclock.Steady's business.
type homeClock struct {
	wall   func() time.Time
	uptime func() time.Duration
	log    *slog.Logger

	mu    sync.Mutex
	known bool          // the home has told its time in this run:
	at    time.Time     // what it said
	since time.Duration // at this uptime
	ahead time.Duration // how far this clock was ahead of it, 0 for no more than it may
	// ran is how far the last command's time was ahead of it, 0 for no more than it may.
	ran time.Duration
}

// now is the time to go by. A clock that was set right since counts again at once.
func (c *homeClock) now() time.Time {
	w := c.wall()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.ahead > 0 && w.Sub(c.at.Add(c.uptime()-c.since)) > wallclock.MaxOffset {
		return w.Add(-c.ahead)
	}
	return w
}

// heard takes the time that the home tells. last is that of this post's last command, Unix
// milliseconds: a home that contradicts it has a wrong clock itself, or this post had one when it
// wrote that, and then nothing here can tell which.
func (c *homeClock) heard(at time.Time, last int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	ahead := c.wall().Sub(at)
	if ahead <= wallclock.MaxOffset {
		ahead = 0
	}
	ran := time.Duration(0)
	if wallclock.Contradicts(at.UnixMilli(), last) {
		ran, ahead = wallclock.Millis(last-at.UnixMilli()), 0
	}
	switch was := c.ahead > 0; {
	case ran > 0 && c.ran == 0:
		c.log.Error("the last write here was stamped by a clock far ahead of the home's: if the home's is right, what ended by the other is missing here until this post is joined anew", "event", "post_time_ahead", "ahead", span(ran))
	case ahead > 0 && !was:
		c.log.Error("this post's clock is ahead of its home's, which counts meanwhile: set it right", "event", "post_clock_ahead", "ahead", span(ahead))
	case ahead == 0 && was:
		c.log.Info("this post's clock is right again", "event", "post_clock_right")
	}
	c.known, c.at, c.since, c.ahead, c.ran = true, at, c.uptime(), ahead, ran
}

// problem says what is wrong with the time at this post as far as its home tells, and what to do; ""
// for nothing.
func (c *homeClock) problem() string {
	ahead := c.wall().Sub(c.now())
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case ahead > wallclock.MaxOffset:
		return fmt.Sprintf("it is %s ahead of the home's, which counts meanwhile: set it right", span(ahead))
	case c.ran > 0:
		return fmt.Sprintf("the last write here was stamped %s ahead of the home's clock: if that is right, what ended by then is missing here until this post is joined anew", span(c.ran))
	}
	return ""
}

func (c *homeClock) told() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.known
}

// hearHome takes the time that this post's home tells.
func (n *Node) hearHome(at time.Time) {
	last, err := n.rep.Registry.Clock()
	if err != nil {
		n.log.Warn("the last command's time could not be read", "error", err)
		return
	}
	n.own.heard(at, last)
}

// askHome waits until this post's home has told its time, askFor at most, if the post was off for
// long.
func (n *Node) askHome(ctx context.Context) {
	if h := n.Home(); h == nil || h.Removed {
		return
	}
	last, err := n.rep.Registry.Clock()
	if err != nil || last == 0 || wallclock.Millis(n.cfg.Now().UnixMilli()-last) < maxUnasked {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, askFor)
	defer cancel()
	_ = n.until(ctx, n.own.told) // without the link its own clock counts
}

// TrustedTime is this node's time, Unix milliseconds, not before that of the last command, and
// whether others may go by it: the other voters' clocks agree, or, where none is known, nothing
// contradicts it. Safe for concurrent use.
func (n *Node) TrustedTime() (now int64, trusted bool) {
	own := n.cfg.Now().UnixMilli()
	last, err := n.rep.Registry.Clock()
	if err != nil {
		return own, false
	}
	_, err = n.clock.judge(last)
	return max(last, own), err == nil && !wallclock.Contradicts(own, last)
}
