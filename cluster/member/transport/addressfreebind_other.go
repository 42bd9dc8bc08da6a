//go:build !linux

package transport

import "syscall"

// AllowMissingAddress does nothing outside Linux, where a missing address can't be bound.
func AllowMissingAddress(_, _ string, _ syscall.RawConn) error { return nil }
