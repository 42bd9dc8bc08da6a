//go:build !linux

package registry

// readAhead does nothing: the system reads as it likes.
func (*Store) readAhead() {}

func unmapPages(_, _ uintptr) {}
