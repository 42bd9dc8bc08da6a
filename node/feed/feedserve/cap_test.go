package feedserve

import (
	"net"
	"net/http"
	"testing"
)

// scriptedConn comes from an address, and notes that it was closed.
type scriptedConn struct {
	net.Conn
	from     string
	isClosed bool
}

func (c *scriptedConn) RemoteAddr() net.Addr { return &net.TCPAddr{IP: net.ParseIP(c.from), Port: 1} }

func (c *scriptedConn) Close() error {
	c.isClosed = true
	return nil
}

// scriptedListener accepts next once.
type scriptedListener struct {
	net.Listener
	next *scriptedConn
}

func (l *scriptedListener) Accept() (net.Conn, error) {
	conn := l.next
	if l.next = nil; conn == nil {
		return nil, net.ErrClosed
	}
	return conn, nil
}

func TestIdleConnectionsMakeWayAndWorkingOnesStay(t *testing.T) {
	const gateway, other, third = "192.0.2.1", "192.0.2.2", "192.0.2.3"
	inner := new(scriptedListener)
	listener := Cap(inner, 4, 3)
	connect := func(from string, states ...http.ConnState) *scriptedConn {
		raw := &scriptedConn{from: from}
		inner.next = raw
		if conn, err := listener.Accept(); err == nil {
			for _, state := range states {
				NoteIdle(conn, state)
			}
		}
		return raw
	}
	wantClosed := func(what string, conn *scriptedConn, want bool) {
		t.Helper()
		if conn.isClosed != want {
			t.Errorf("%s: closed %v", what, conn.isClosed)
		}
	}

	neighbour, working := connect(other, http.StateNew), connect(gateway, http.StateNew, http.StateActive)
	silent, rested := connect(gateway, http.StateNew), connect(gateway, http.StateNew, http.StateActive, http.StateIdle)
	wantClosed("one more of a full address", connect(gateway, http.StateActive), false)
	wantClosed("its longest idle", silent, true)
	wantClosed("its other idle one", rested, false)
	connect(gateway, http.StateActive)
	wantClosed("one more when all of the address work", connect(gateway), true)
	wantClosed("another address's idle one", neighbour, false)
	wantClosed("a new address at a full listener", connect(third, http.StateActive), false)
	wantClosed("the idle one that it replaces", neighbour, true)
	wantClosed("a working one", working, false)
}
