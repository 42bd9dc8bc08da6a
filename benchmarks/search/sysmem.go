package search

import (
	"runtime/debug"

	"vigie/benchmarks/internal/harness"
)

// availableMiB is the memory that can be had without swapping, 0 when unknown.
func availableMiB() int { return harness.ReadKilobytes("/proc/meminfo", "MemAvailable") / 1024 }

// resident is the memory of this process after a collection, in bytes, 0 when
// unknown.
func resident() int {
	debug.FreeOSMemory()
	return harness.ReadKilobytes("/proc/self/status", "VmRSS") * 1024
}
