package search

import (
	"runtime/debug"

	"vigie/benchmarks/internal/harness"
)

// resident is the memory of this process after a collection, in bytes, 0 when
// unknown.
func resident() int {
	debug.FreeOSMemory()
	return harness.ReadKilobytes("/proc/self/status", "VmRSS") * 1024
}
