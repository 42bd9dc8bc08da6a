//go:build !linux

package registry

// readAhead does nothing: the system reads as it likes.
func readAhead(string) {}

func unmapPages(_, _ uintptr) {}
