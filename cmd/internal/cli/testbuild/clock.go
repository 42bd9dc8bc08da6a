//go:build linux && cgo && shiftclock

package main

/*
#include <time.h>

long shift_seconds;

int read_shifted_clock(clockid_t clock, struct timespec *now) {
	int result = clock_gettime(clock, now);
	if (clock == CLOCK_REALTIME) {
		now->tv_sec += shift_seconds;
	}
	return result;
}
*/
import "C"

import (
	"errors"
	"time"
	_ "unsafe" // for go:linkname
)

// runtimeClock is the address of the C function with which Go's runtime reads the clocks. The linker gives access to this private
// variable only with -checklinkname=0, so the file has a build tag.
//
//go:linkname runtimeClock runtime.vdsoClockgettimeSym
var runtimeClock uintptr

// shiftClock moves the wall clock of all Go code in this process, libraries included. Timers are not affected.
func shiftClock(seconds int64) error {
	C.shift_seconds = C.long(seconds)
	var before, after C.struct_timespec
	C.read_shifted_clock(C.CLOCK_REALTIME, &before)
	runtimeClock = uintptr(C.read_shifted_clock)
	now := time.Now().Unix()
	C.read_shifted_clock(C.CLOCK_REALTIME, &after)
	if now < int64(before.tv_sec) || now > int64(after.tv_sec) {
		return errors.New("this version of Go reads its clock in another way")
	}
	return nil
}
