package clock

import (
	"sync"
	"time"
)

// Anchor is the last time that a node had reason to trust. It is kept on disk between runs.
type Anchor struct {
	// Time, in Unix milliseconds, was trusted at Uptime in the boot that Boot names. Boot is "" where that is not known.
	Time   int64         `json:"time_ms"`
	Uptime time.Duration `json:"uptime_ns"`
	Boot   string        `json:"boot,omitempty"`
	// WasOff tells that the machine has been off since, for a time that nothing has told yet.
	WasOff bool `json:"was_off,omitempty"`
	// Witnessed tells that Time goes back to a witness, with nothing but uptime in between.
	Witnessed bool `json:"witnessed,omitempty"`
}

// Reading is what a Trusted knows at one moment.
type Reading struct {
	// Now is the time to go by. It is Wall, the machine's clock, unless that is in doubt; then it is a time that has surely come.
	Now, Wall time.Time
	InDoubt   bool
	// Behind tells that Wall is earlier than a time that was trusted before.
	Behind bool
	// Witnessed tells that Now is known to be right, and is not only a lower bound.
	Witnessed bool
}

// Trusted is the machine's clock for as long as that is not ahead of the last trusted time plus the uptime since. Set the exported
// fields and call Resume first; it is then safe for concurrent use.
type Trusted struct {
	Wall   func() time.Time
	Uptime func() time.Duration
	// Boot names this boot of the machine, or is "".
	Boot string
	// MaxDowntime is how long the clock is believed, without a witness, when it says how long the machine was off.
	MaxDowntime time.Duration
	// MaxJump is the most that any witness can add to the trusted time: all of them may follow one wrong time server.
	MaxJump time.Duration

	mu     sync.Mutex
	anchor Anchor
	passed int64 // what Raise was last given
}

// Resume starts from the anchor of the last run. A node with the zero Anchor knows no time yet, and believes its clock.
func (c *Trusted) Resume(a Anchor) {
	if up := c.Uptime(); a.Boot == "" || a.Boot != c.Boot || a.Uptime > up {
		a = Anchor{Time: a.Time, Uptime: up, Boot: c.Boot, WasOff: true}
	}
	if a.Time == 0 {
		a.Time = c.Wall().UnixMilli()
	}
	c.anchor = a
}

// Anchor returns what the next run resumes from.
func (c *Trusted) Anchor() Anchor {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.read()
	return c.anchor
}

// Read judges the machine's clock.
func (c *Trusted) Read() Reading {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.read()
}

// Now returns the time to go by.
func (c *Trusted) Now() time.Time { return c.Read().Now }

// read moves the anchor up to the present, and judges the clock by it.
func (c *Trusted) read() Reading {
	a, wall := &c.anchor, c.Wall()
	passed := (c.Uptime() - a.Uptime).Truncate(time.Millisecond)
	a.Time, a.Uptime = a.Time+passed.Milliseconds(), a.Uptime+passed
	allowed := MaxOffset
	if a.WasOff {
		allowed = max(allowed, c.MaxDowntime)
	}
	switch ahead := Millis(wall.UnixMilli() - a.Time); {
	case ahead > allowed:
		return Reading{Now: time.UnixMilli(a.Time), Wall: wall, InDoubt: true, Witnessed: a.Witnessed}
	case ahead < -MaxOffset:
		return Reading{Now: wall, Wall: wall, Behind: true}
	}
	a.Time, a.WasOff = wall.UnixMilli(), false
	return Reading{Now: wall, Wall: wall, Witnessed: a.Witnessed}
}

// Raise takes a time that has passed for the cluster, in Unix milliseconds, such as that of its last command.
// If that time has fallen, the cluster's time was reset, and what was trusted before no longer counts.
func (c *Trusted) Raise(passed int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if Contradicts(passed, c.passed) {
		c.anchor = Anchor{Time: passed, Uptime: c.Uptime(), Boot: c.Boot, WasOff: true}
	}
	c.passed = passed
	if passed > c.anchor.Time+(c.Uptime()-c.anchor.Uptime).Milliseconds() {
		c.anchor.Time, c.anchor.Uptime = passed, c.Uptime()
	}
}

// Support takes the time of a witness that can end a doubt but not set the time. It reports whether the clock agrees and is trusted.
func (c *Trusted) Support(at time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	wall := c.read().Wall
	return wall.Sub(at).Abs() <= MaxOffset && c.moveTo(wall)
}

// Follow takes the time of a witness whose word counts against a clock that is ahead of it. A witness that is itself ahead moves
// nothing, since one wrong date must not spread.
func (c *Trusted) Follow(at time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.read().Wall.Sub(at) >= -MaxOffset {
		c.moveTo(at)
	}
}

func (c *Trusted) moveTo(at time.Time) bool {
	if Millis(at.UnixMilli()-c.anchor.Time) > c.MaxJump {
		return false
	}
	c.anchor.Time, c.anchor.WasOff, c.anchor.Witnessed = at.UnixMilli(), false, true
	return true
}
