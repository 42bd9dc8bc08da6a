package benchmarks

import (
	"io"
	"net"
	"sync/atomic"
)

// LinkCounter counts the bytes on a link, with TLS and without TCP/IP.
type LinkCounter struct{ atomic.Int64 }

// Write counts p.
func (c *LinkCounter) Write(p []byte) (int, error) {
	c.Add(int64(len(p)))
	return len(p), nil
}

// Relay passes connections on to target and counts both directions, until l is closed.
func (c *LinkCounter) Relay(l net.Listener, target string) {
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(to, io.TeeReader(from, c))
		_ = to.Close()
	}
	for {
		near, err := l.Accept()
		if err != nil {
			return
		}
		far, err := net.Dial("tcp", target)
		if err != nil {
			_ = near.Close()
			continue
		}
		go pass(near, far)
		go pass(far, near)
	}
}
