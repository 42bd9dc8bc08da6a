package feedserve

import (
	"cmp"
	"container/list"
	"crypto/tls"
	"net"
	"net/http"
	"sync"

	"vigie/cluster/member/pki"
)

// Cap bounds the connections of a listener, in all and of each address, so that one
// stranger can't keep everybody else out. If the server calls NoteIdle, idle connections make way for new ones.
func Cap(l net.Listener, all, perHost int) net.Listener {
	return &capped{Listener: l, most: all, perHost: perHost, open: map[string]int{}, idle: map[string]*list.List{}}
}

type capped struct {
	net.Listener
	most, perHost int

	mu   sync.Mutex
	all  int            // guarded by mu
	open map[string]int // by cappedConn.under; guarded by mu
	// idle holds the connections without a request by cappedConn.under, the longest idle first. No list is empty. Guarded by mu.
	idle map[string]*list.List
}

// Accept implements net.Listener. Above a bound a connection is closed at once, unless an idle one can be closed for it.
func (c *capped) Accept() (net.Conn, error) {
	for {
		conn, err := c.Listener.Accept()
		if err != nil {
			return nil, err
		}
		host, _, err := net.SplitHostPort(conn.RemoteAddr().String())
		if err == nil && c.add(host) {
			return &cappedConn{Conn: conn, in: c, under: host}, nil
		}
		_ = conn.Close() // nothing was said on it
	}
}

// add counts a connection of an address, unless they are too many.
func (c *capped) add(host string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.all >= c.most || c.open[host] >= c.perHost {
		idle := c.findIdle(host)
		if idle == nil {
			return false
		}
		idle.uncount()
		_ = idle.Conn.Close() // No request is under way on it.
	}
	c.all++
	c.open[host]++
	return true
}

// findIdle returns the connection that makes way for one of an address, or nil: the longest idle of that address if it is at its
// bound, and otherwise of whoever has the most idle ones. The caller holds mu.
func (c *capped) findIdle(host string) *cappedConn {
	from := c.idle[host]
	if c.open[host] < c.perHost {
		for _, other := range c.idle {
			if from == nil || other.Len() > from.Len() {
				from = other
			}
		}
	}
	if from == nil {
		return nil
	}
	return from.Front().Value.(*cappedConn)
}

// less counts one connection less under a name. The caller holds mu.
func (c *capped) less(name string) {
	if c.open[name]--; c.open[name] == 0 {
		delete(c.open, name)
	}
}

type cappedConn struct {
	net.Conn
	in *capped
	// under is what the connection is counted under, "" once it is closed; guarded by in.mu.
	under string
	// place is the connection's place in capped.idle, or nil; guarded by in.mu.
	place *list.Element
}

// Close implements net.Conn.
func (c *cappedConn) Close() error {
	c.in.mu.Lock()
	c.uncount()
	c.in.mu.Unlock()
	return c.Conn.Close()
}

// uncount frees the connection's room. The caller holds in.mu.
func (c *cappedConn) uncount() {
	if c.under != "" {
		c.setIdle(false)
		c.in.all--
		c.in.less(c.under)
		c.under = ""
	}
}

// setIdle puts the connection at the end of the idle ones, or takes it out. The caller holds in.mu.
func (c *cappedConn) setIdle(isIdle bool) {
	idle := cmp.Or(c.in.idle[c.under], list.New())
	if c.place != nil {
		idle.Remove(c.place)
		c.place = nil
	}
	if isIdle && c.under != "" {
		c.place = idle.PushBack(c)
	}
	if idle.Len() > 0 {
		c.in.idle[c.under] = idle
	} else {
		delete(c.in.idle, c.under)
	}
}

// NoteIdle tells a listener of Cap whether a request is under way on a connection. It is an http.Server's ConnState, in
// place of countKnown. A connection in its handshake counts as idle, so the bound must exceed the clients that may connect at once.
func NoteIdle(conn net.Conn, state http.ConnState) {
	if t, ok := conn.(*tls.Conn); ok {
		conn = t.NetConn()
	}
	if c, ok := conn.(*cappedConn); ok {
		c.in.mu.Lock()
		defer c.in.mu.Unlock()
		c.setIdle(state == http.StateNew || state == http.StateIdle)
	}
}

// countUnder counts the connection under another name than its address from here on, and
// reports whether there are not too many of that name.
func (c *cappedConn) countUnder(name string) bool {
	c.in.mu.Lock()
	defer c.in.mu.Unlock()
	if c.under == name || c.under == "" {
		return true
	}
	if c.in.open[name] >= c.in.perHost {
		return false
	}
	c.in.less(c.under)
	c.in.open[name]++
	c.under = name
	return true
}

// countKnown counts a recipient's connections by the key that it has shown: all edge posts of a
// country may come through one gateway, under one address. It is an http.Server's ConnState.
func countKnown(conn net.Conn, state http.ConnState) {
	t, ok := conn.(*tls.Conn)
	if !ok || state != http.StateActive {
		return
	}
	certs := t.ConnectionState().PeerCertificates
	if c, ok := t.NetConn().(*cappedConn); ok && len(certs) > 0 && !c.countUnder("key "+pki.SPKI(certs[0])) {
		_ = c.Close() // the recipient has more than it can use
	}
}
