package regionalbench

import (
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
)

// proxy passes connections on. A tap is made of it.
type proxy struct {
	listeners []net.Listener
	wg        sync.WaitGroup
}

// wrapper replaces the accepted and the dialled end of a connection before bytes are copied between them.
type wrapper func(near, far net.Conn) (net.Conn, net.Conn)

// listen opens a port at a place that leads to the address to, and returns the port's address.
func (p *proxy) listen(at place, to string, wrap wrapper) (addr string, err error) {
	var l net.Listener
	at.on(func() { l, err = net.Listen("tcp", at.host+":0") })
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
	at.on(func() { up, err = net.Dial("tcp", to) })
	if err != nil {
		return // the node is down: the partner tries another
	}
	defer up.Close()
	pass := func(to, from net.Conn) {
		_, _ = io.Copy(to, from) // an end is no fault
		_, _ = conn.Close(), up.Close()
	}
	near, far := wrap(conn, up)
	p.wg.Go(func() { pass(far, near) })
	pass(near, far)
}

// close closes the ports, and waits for the connections. They end with the nodes, so stop those first.
func (p *proxy) close() error {
	var errs []error
	for _, l := range p.listeners {
		errs = append(errs, l.Close())
	}
	p.wg.Wait()
	return errors.Join(errs...)
}
