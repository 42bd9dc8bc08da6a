package demo

import (
	"context"
	"io"
	"net"
	"sync"
)

// link carries connections from ports of its own to the centre's nodes, and can be cut. The zero link is whole.
type link struct {
	mu        sync.Mutex
	listeners []net.Listener
	isCut     bool
	// whole ends when the link is cut, and closes the connections.
	whole context.Context
	drop  context.CancelFunc
}

// relay opens a port on loopback that leads to target, and returns its address.
func (l *link) relay(target string) (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.listeners = append(l.listeners, listener)
	go func() {
		for {
			caller, err := listener.Accept()
			if err != nil {
				return
			}
			go l.carry(caller, target)
		}
	}()
	return listener.Addr().String(), nil
}

func (l *link) carry(caller net.Conn, target string) {
	defer caller.Close()
	ctx, hangUp := context.WithCancel(l.watch())
	defer hangUp()
	node, err := (&net.Dialer{}).DialContext(ctx, "tcp", target)
	if err != nil {
		return
	}
	defer node.Close()
	pass := func(to, from net.Conn) {
		defer hangUp()
		_, _ = io.Copy(to, from) // Any end of the connection is an ordinary one.
	}
	go pass(node, caller)
	go pass(caller, node)
	<-ctx.Done()
}

// watch returns a context that has ended if the link is cut, or ends when it is.
func (l *link) watch() context.Context {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.whole == nil {
		l.whole, l.drop = context.WithCancel(context.Background())
	}
	if l.isCut {
		l.drop()
	}
	return l.whole
}

// setCut cuts or mends the link.
func (l *link) setCut(isCut bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if isCut != l.isCut && l.whole != nil {
		l.drop()
		l.whole = nil
	}
	l.isCut = isCut
}

func (l *link) isDown() bool { return l.watch().Err() != nil }

func (l *link) close() {
	l.setCut(true)
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, listener := range l.listeners {
		listener.Close()
	}
}
