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

// Memory is what a gallery holds per template, in bytes.
type Memory struct {
	Space string `json:"space"`
	// Hot is what a search may stream of every template, without the template
	// itself: all codes.
	Hot int `json:"hot_bytes"`
	// Resident is what the process grew by when the gallery was built: codes,
	// the template, whose it is, and the writer's bookkeeping; 0 when unknown.
	Resident int `json:"resident_bytes"`
}
