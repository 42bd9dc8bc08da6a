package clock

import (
	"sync"
	"time"
)

// stampCacheFor is how long the result of LastStamp is reused.
const stampCacheFor = 100 * time.Millisecond

// Steady is the machine's clock for as long as that is not behind the cluster's last stamp. Set the exported fields
// first; it is then safe for concurrent use.
type Steady struct {
	Wall      func() time.Time
	Uptime    func() time.Duration
	LastStamp func() (int64, error) // the time of the last command, in Unix milliseconds

	mu    sync.Mutex
	asked time.Duration // the uptime at which last was read
	last  int64         // the last stamp, 0 for none yet
	// least is a lower bound of the true time at the uptime since.
	least time.Time
	since time.Duration
}

// Now returns the machine's time or, while that is behind, the last stamp plus the uptime since.
func (c *Steady) Now() time.Time {
	wall, up := c.Wall(), c.Uptime()
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.last == 0 || up-c.asked >= stampCacheFor {
		if last, err := c.LastStamp(); err == nil {
			if Contradicts(last, c.last) {
				c.least = time.Time{} // The cluster's time was reset.
			}
			c.asked, c.last = up, last
			if t := time.UnixMilli(last); t.After(c.least.Add(up - c.since)) {
				c.least, c.since = t, up
			}
		}
	}
	if wall.UnixMilli() >= c.last {
		return wall
	}
	return c.least.Add(up - c.since)
}

// Behind reports whether the machine's clock is behind the cluster's last stamp.
func (c *Steady) Behind() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.Wall().UnixMilli() < c.last
}
