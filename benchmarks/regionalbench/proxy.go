package regionalbench

import (
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
)

// proxy passes connections on, and breaks them when it is cut. Relays and taps are made of it.
type proxy struct {
	mu        sync.Mutex
	down      bool
	open      map[net.Conn]bool
	listeners []net.Listener
	wg        sync.WaitGroup
}

// wrapper replaces the accepted and the dialled end of a connection before bytes are copied between them.
type wrapper func(near, far net.Conn) (net.Conn, net.Conn)

// listen opens a port at a place that leads to the address to, and returns the port's address.
func (p *proxy) listen(at place, to string, wrap wrapper) (addr string, err error) {
	var l net.Listener
	at.do(func() { l, err = net.Listen("tcp", at.host+":0") })
	if err != nil {
		return "", fmt.Errorf("listen for a partner: %w", err)
	}
	p.listeners = append(p.listeners, l)
	p.wg.Go(func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			p.wg.Go(func() { p.serve(conn, at, to, wrap) })
		}
	})
	return l.Addr().String(), nil
}

// serve passes on what is said on one connection, until either end is done.
func (p *proxy) serve(conn net.Conn, at place, to string, wrap wrapper) {
	defer conn.Close()
	var up net.Conn
	var err error
	at.do(func() { up, err = net.Dial("tcp", to) })
	if err != nil {
		return // the node is down: the partner tries another
	}
	defer up.Close()
	defer p.release(conn, up)
	if !p.hold(conn, up) {
		return
	}
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(to, from) // an end is no fault
		_, _ = conn.Close(), up.Close()
	}
	near, far := wrap(conn, up)
	p.wg.Go(func() { pass(far, near) })
	pass(near, far)
}

func (p *proxy) cut(down bool) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.down = down; down {
		for c := range p.open {
			_ = c.Close() // that is what a cut does
		}
	}
	return nil
}

// hold notes connections that a cut breaks; false while the link is cut.
func (p *proxy) hold(conns ...net.Conn) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.open == nil {
		p.open = map[net.Conn]bool{}
	}
	for _, c := range conns {
		p.open[c] = true
	}
	return !p.down
}

func (p *proxy) release(conns ...net.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range conns {
		delete(p.open, c)
	}
}

func (p *proxy) close() error {
	var errs []error
	for _, l := range p.listeners {
		errs = append(errs, l.Close())
	}
	errs = append(errs, p.cut(true))
	p.wg.Wait()
	return errors.Join(errs...)
}
