package eval

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"time"
)

// tick is the unit of /proc/PID/stat (USER_HZ, 100 on every Linux that Go runs on).
const tick = 10 * time.Millisecond

// ProcessTime gives the processor time that a process has used, in its own code and in the
// kernel for it. Other systems than Linux tell none: 0 then.
func ProcessTime(pid int) (user, system time.Duration, err error) {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, 0, fmt.Errorf("read a process's times: %w", err)
	}
	// The name may hold anything; fields are counted from its closing parenthesis.
	f := bytes.Fields(b[bytes.LastIndexByte(b, ')')+1:])
	if len(f) < 13 {
		return 0, 0, fmt.Errorf("a process's times have %d fields", len(f))
	}
	u, err := strconv.ParseInt(string(f[11]), 10, 64)
	if err != nil {
		return 0, 0, fmt.Errorf("read a process's user time: %w", err)
	}
	s, err := strconv.ParseInt(string(f[12]), 10, 64)
	if err != nil {
		return 0, 0, fmt.Errorf("read a process's system time: %w", err)
	}
	return time.Duration(u) * tick, time.Duration(s) * tick, nil
}
