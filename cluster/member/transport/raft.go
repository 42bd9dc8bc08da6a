package transport

import (
	"context"
	"maps"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"vigie/watchlist"
)

// RaftAddress is the raft server address of a node: its id.
func RaftAddress(id watchlist.NodeID) raft.ServerAddress { return raft.ServerAddress(id) }

// Raft returns the stream layer for raft.NewNetworkTransport. Closing it stops
// raft's part only.
func (t *Transport) Raft() raft.StreamLayer { return t.raft }

// streamLayer implements raft.StreamLayer on vigie-raft/1.
type streamLayer struct {
	*chanListener // of the connections that peers have dialled; its address is the node's id
	t             *Transport

	mu  sync.Mutex
	out map[*dialledConn]struct{}
}

func newStreamLayer(t *Transport) *streamLayer {
	return &streamLayer{chanListener: newChanListener(nodeAddr(t.cfg.Self)), t: t, out: make(map[*dialledConn]struct{})}
}

// deliver hands an accepted connection to raft, or closes it after stop.
func (s *streamLayer) deliver(c net.Conn) {
	if !s.chanListener.deliver(c) {
		s.t.drop(c, "raft has stopped")
	}
}

// stop ends Accept and closes the connections that raft dialled.
func (s *streamLayer) stop() {
	s.chanListener.stop()
	s.mu.Lock()
	open := slices.Collect(maps.Keys(s.out))
	s.mu.Unlock()
	for _, c := range open {
		s.t.drop(c, "shutting down")
	}
}

// Close implements net.Listener.
func (s *streamLayer) Close() error {
	s.stop()
	return nil
}

// Dial implements raft.StreamLayer; address is a node id.
func (s *streamLayer) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	ctx := context.Background()
	if timeout > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	conn, err := s.t.dial(ctx, watchlist.NodeID(address), ProtoRaft)
	if err != nil {
		return nil, err
	}
	d := &dialledConn{Conn: conn, s: s}
	s.mu.Lock()
	select {
	case <-s.done:
		s.mu.Unlock()
		s.t.drop(conn, "raft has stopped")
		return nil, net.ErrClosed
	default:
		s.out[d] = struct{}{}
	}
	s.mu.Unlock()
	return d, nil
}

// dialledConn is a connection that raft opened; stop closes those left over.
type dialledConn struct {
	net.Conn
	s *streamLayer
}

// Close implements net.Conn.
func (c *dialledConn) Close() error {
	c.s.mu.Lock()
	delete(c.s.out, c)
	c.s.mu.Unlock()
	return c.Conn.Close()
}

// nodeAddr is a node id as net.Addr.
type nodeAddr watchlist.NodeID

// Network implements net.Addr.
func (nodeAddr) Network() string { return "vigie" }

// String implements net.Addr.
func (a nodeAddr) String() string { return string(a) }
