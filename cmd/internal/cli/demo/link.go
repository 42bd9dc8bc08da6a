package demo

import (
	"io"
	"net"
	"sync"
)

// link carries connections from ports of its own to the centre's nodes, and can be cut. The zero link is whole.
type link struct {
	mu        sync.Mutex
	listeners []net.Listener
	isCut     bool
	// callers are the connections that a cut closes.
	callers map[net.Conn]bool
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

// carry copies between the caller and a node until either hangs up. No end of a connection is an error here.
func (l *link) carry(caller net.Conn, target string) {
	defer l.hangUp(caller)
	if !l.admit(caller) {
		return
	}
	node, err := net.Dial("tcp", target)
	if err != nil {
		return
	}
	go func() {
		defer node.Close()
		_, _ = io.Copy(node, caller)
	}()
	_, _ = io.Copy(caller, node)
}

// admit notes a caller, and reports whether the link is whole.
func (l *link) admit(caller net.Conn) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.callers == nil {
		l.callers = map[net.Conn]bool{}
	}
	l.callers[caller] = true
	return !l.isCut
}

func (l *link) hangUp(caller net.Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	caller.Close()
	delete(l.callers, caller)
}

// setCut cuts or mends the link.
func (l *link) setCut(isCut bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isCut = isCut
	if !isCut {
		return
	}
	for caller := range l.callers {
		caller.Close()
	}
}

func (l *link) isDown() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.isCut
}

func (l *link) close() {
	l.setCut(true)
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, listener := range l.listeners {
		listener.Close()
	}
}
