package clock

import (
	"os"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// ReadBootID returns a name that the machine keeps until it boots again, or "".
func ReadBootID() string {
	id, _ := os.ReadFile("/proc/sys/kernel/random/boot_id")
	return strings.TrimSpace(string(id))
}

// unsynchronisedError is the kernel's estimate of its clock's error, in microseconds, while no time server corrects it.
// The flag STA_UNSYNC does not tell, since chrony without rtcsync leaves it set.
const unsynchronisedError = 16_000_000

// ReadSynchronised returns the kernel's time, and whether a time server keeps it right. Setting the clock by hand clears that mark.
func ReadSynchronised() (time.Time, bool) {
	var state unix.Timex
	_, err := unix.Adjtimex(&state)
	seconds, _ := state.Time.Unix()
	return time.Unix(seconds, 0), err == nil && state.Maxerror < unsynchronisedError
}
