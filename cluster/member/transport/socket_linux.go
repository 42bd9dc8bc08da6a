package transport

import (
	"cmp"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"vigie/internal/wrap"
)

// userTimeout is how long sent bytes may stay unacknowledged before the kernel
// gives the connection up (TCP_USER_TIMEOUT).
const userTimeout = 30 * time.Second

// socketOptions sets what net.Dialer and net.ListenConfig can't.
func socketOptions(_, _ string, c syscall.RawConn) error {
	var optErr error
	err := c.Control(func(fd uintptr) {
		optErr = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(userTimeout.Milliseconds()))
	})
	err = cmp.Or(err, optErr)
	return wrap.Error(err, "setting TCP_USER_TIMEOUT")
}
