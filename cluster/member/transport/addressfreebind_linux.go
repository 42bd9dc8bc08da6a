package transport

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// AllowMissingAddress is a Control function of net.ListenConfig. It lets the socket bind an address that the machine does not have.
func AllowMissingAddress(_, _ string, c syscall.RawConn) error {
	return c.Control(func(fd uintptr) {
		// Where a sandbox refuses the option, an address that the machine has can still be bound.
		_ = unix.SetsockoptInt(int(fd), unix.SOL_IP, unix.IP_FREEBIND, 1)
	})
}
