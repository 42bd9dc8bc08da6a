package transport

import (
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"vigie/internal/wait"
)

// checkEvery is how often a listener looks whether the machine has its address.
const checkEvery = 2 * time.Second

type accepted struct {
	conn net.Conn
	err  error
}

// fallbackListener merges the connections of a listener with those of its loopback port.
type fallbackListener struct {
	net.Listener
	isMissing func(hostPort string) bool
	accepted  chan accepted
	closed    <-chan struct{}
	cancel    context.CancelFunc
	running   sync.WaitGroup
	// local is the loopback port, or nil while the machine has the address.
	local net.Listener
}

// WithLoopback returns a listener that also accepts at Loopback while l's address is missing. Somebody at the machine can then ask
// the node what is wrong.
func WithLoopback(l net.Listener) net.Listener { return startFallback(l, IsAddressMissing, checkEvery) }

func startFallback(main net.Listener, isMissing func(string) bool, every time.Duration) net.Listener {
	ctx, cancel := context.WithCancel(context.Background())
	l := &fallbackListener{Listener: main, isMissing: isMissing, accepted: make(chan accepted), closed: ctx.Done(), cancel: cancel}
	l.running.Go(func() { l.forward(main) })
	l.followAddress()
	l.running.Go(func() {
		defer l.closeLocal()
		for {
			select {
			case <-l.closed:
				return
			case <-wait.NextBeat(every):
				l.followAddress()
			}
		}
	})
	return l
}

// followAddress opens or closes the loopback port. One that is taken is tried again at the next check.
func (l *fallbackListener) followAddress() {
	own := l.Addr().String()
	if !l.isMissing(own) {
		l.closeLocal()
		return
	}
	if l.local != nil {
		return
	}
	if local, err := net.Listen("tcp", Loopback(own)); err == nil {
		l.local = local
		l.running.Go(func() { l.forward(local) })
	}
}

func (l *fallbackListener) closeLocal() {
	if l.local != nil {
		l.local.Close()
		l.local = nil
	}
}

// forward hands the connections of one port to Accept, until that port is closed.
func (l *fallbackListener) forward(from net.Listener) {
	for {
		conn, err := from.Accept()
		if errors.Is(err, net.ErrClosed) {
			return
		}
		select {
		case l.accepted <- accepted{conn, err}:
		case <-l.closed:
			if conn != nil {
				conn.Close()
			}
			return
		}
	}
}

// Accept implements net.Listener.
func (l *fallbackListener) Accept() (net.Conn, error) {
	select {
	case next := <-l.accepted:
		return next.conn, next.err
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close closes both ports.
func (l *fallbackListener) Close() error {
	l.cancel()
	defer l.running.Wait()
	return l.Listener.Close()
}
