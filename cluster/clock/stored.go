package clock

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"strconv"
	"time"

	"vigie/cluster/store/datadir"
	"vigie/internal/durable"
	"vigie/watchlist"
)

// Machine holds a machine's clocks, and the limits within which they are believed.
type Machine struct {
	// Now is the wall clock. Uptime never jumps, and counts from the boot that Boot names; Boot may be "".
	Now    func() time.Time
	Uptime func() time.Duration
	Boot   string
	// MaxDowntime and MaxClockJump are those of cluster.Config.
	MaxDowntime, MaxClockJump time.Duration
}

// openTrustedTime resumes the trusted time of a data folder. last is the time of the last command, in Unix milliseconds.
func openTrustedTime(dir datadir.Layout, m Machine, last int64) *Trusted {
	c := &Trusted{Wall: m.Now, Uptime: m.Uptime, Boot: m.Boot, MaxDowntime: m.MaxDowntime, MaxJump: m.MaxClockJump}
	var anchor Anchor
	if text, err := os.ReadFile(dir.IdentityFile(datadir.TrustedTimeFile)); err != nil || json.Unmarshal(text, &anchor) != nil {
		// An older release noted only when its list was last current. Without that note, the last command tells.
		text, _ = os.ReadFile(dir.IdentityFile(datadir.CurrentFile))
		noted, _ := strconv.ParseInt(string(text), 10, 64)
		if anchor = (Anchor{Time: last}); noted > last && Millis(noted-last) < m.MaxClockJump {
			anchor.Time = noted
		}
	}
	c.Resume(anchor)
	c.Raise(last)
	if at, ok := ReadSynchronised(); ok {
		c.Support(at)
	}
	return c
}

// writeAnchor stores the time from which the next run resumes.
func writeAnchor(dir datadir.Layout, anchor Anchor) error {
	text, err := json.Marshal(anchor)
	if err != nil {
		return err
	}
	return durable.WriteFile(dir.IdentityFile(datadir.TrustedTimeFile), text, 0o600)
}

// ReadDoubt judges the machine's clock by the trusted time noted in dir, as a node that starts now would. It writes nothing.
func ReadDoubt(dir datadir.Layout, m Machine) watchlist.ClockDoubt {
	clock := openTrustedTime(dir, m, 0)
	if r := clock.Read(); r.InDoubt || r.Behind {
		return watchlist.ClockDoubt{Machine: r.Wall.UnixMilli(), Trusted: clock.Anchor().Time}
	}
	return watchlist.ClockDoubt{}
}

// StampAlone returns the time for a command of a stopped node, in Unix milliseconds. last is the time of the command before.
// Nobody else's clock is known, so a clock that is further ahead than MaxClockJump is refused with transport.ErrClock.
func StampAlone(dir datadir.Layout, m Machine, last int64) (int64, error) {
	r := openTrustedTime(dir, m, last).Read()
	if ahead := r.Wall.Sub(r.Now); ahead > m.MaxClockJump {
		return 0, faulty("it is %s past the last write; if it is right, raise node.max_clock_jump", FormatSpan(ahead))
	}
	return r.Now.UnixMilli(), nil
}

// ResetFiles sets back the node's own notes of the time. It never confirms a clock that is ahead of them.
func ResetFiles(dir datadir.Layout, m Machine, leapt bool) error {
	if !leapt && !openTrustedTime(dir, m, 0).Read().Behind {
		return nil
	}
	// Without this file, the age of the list counts from the last command.
	if err := os.Remove(dir.IdentityFile(datadir.CurrentFile)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return writeAnchor(dir, Anchor{Time: m.Now().UnixMilli(), Uptime: m.Uptime(), Boot: m.Boot, Witnessed: true})
}
