package search

import (
	"runtime/debug"

	"vigie/matcher/eval"
)

// resident is the memory of this process after a collection, in bytes, 0 when
// unknown.
func resident() int {
	debug.FreeOSMemory()
	return eval.ReadKilobytes("/proc/self/status", "VmRSS") * 1024
}
