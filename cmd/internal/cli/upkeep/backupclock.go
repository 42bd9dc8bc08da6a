package upkeep

import (
	"time"

	"vigie/cluster"
	"vigie/node/config"
	"vigie/watchlist"
)

// readClockDoubt compares this machine's clock with the trusted time that is noted in the data folder.
func readClockDoubt(c *config.Config) watchlist.ClockDoubt {
	n := &c.Node
	return cluster.ReadClockDoubt(cluster.Config{DataDir: n.DataDir, MaxDowntime: n.MaxDowntime.Std(), MaxClockJump: n.MaxClockJump.Std()})
}

// backupClock holds the times that backups go by. Both are the machine's, unless its clock is in doubt.
type backupClock struct {
	// trusted names a new backup, so that names sort in the order in which backups were made.
	trusted time.Time
	// now is never before trusted. It may be later, because a node that was off for long doubts a clock that is right.
	now time.Time
}

func readBackupClock(c *config.Config) backupClock {
	now, doubt := time.Now(), readClockDoubt(c)
	if doubt.IsZero() {
		return backupClock{trusted: now, now: now}
	}
	trusted := time.UnixMilli(doubt.Trusted)
	if now.Before(trusted) {
		now = trusted
	}
	return backupClock{trusted: trusted, now: now}
}
