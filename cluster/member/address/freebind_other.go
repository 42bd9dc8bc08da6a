//go:build !linux

package address

import "syscall"

// AllowMissing does nothing outside Linux, where a missing address can't be bound.
func AllowMissing(_, _ string, _ syscall.RawConn) error { return nil }
