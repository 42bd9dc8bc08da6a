package eval

import (
	"fmt"
	"time"

	"github.com/prometheus/procfs"
)

// tick is the unit of /proc/PID/stat (USER_HZ, 100 on every Linux that Go runs on).
const tick = 10 * time.Millisecond

// ProcessTime gives the processor time that a process has used, in its own code and in the kernel for it. It needs Linux.
func ProcessTime(pid int) (user, system time.Duration, err error) {
	process, err := procfs.NewProc(pid)
	if err != nil {
		return 0, 0, fmt.Errorf("find a process: %w", err)
	}
	stat, err := process.Stat()
	return time.Duration(stat.UTime) * tick, time.Duration(stat.STime) * tick, err
}
