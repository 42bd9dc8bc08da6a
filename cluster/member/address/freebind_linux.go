package address

import (
	"syscall"

	"golang.org/x/sys/unix"
)

// AllowMissing is a Control function of net.ListenConfig. It lets the socket bind an address that the machine does not have.
func AllowMissing(_, _ string, c syscall.RawConn) error {
	return c.Control(func(fd uintptr) {
		// Where a sandbox refuses the option, an address that the machine has can still be bound.
		_ = unix.SetsockoptInt(int(fd), unix.SOL_IP, unix.IP_FREEBIND, 1)
	})
}
