package transport

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	"vigie/watchlist"
)

// footing is what a node's connections stand on for as long as it shows the same key and
// authority. TLS sessions that could be resumed hold them too, on both sides.
type footing struct {
	server       *tls.Config
	tickets      map[string]tls.ClientSessionCache
	client, bulk *http.Client
	open         atomic.Int64 // connections of the clients
}

func (t *Transport) newFooting() *footing {
	f := &footing{server: t.serverTLS(), tickets: map[string]tls.ClientSessionCache{
		ProtoRaft: tls.NewLRUClientSessionCache(64),
		ProtoNode: tls.NewLRUClientSessionCache(64),
	}}
	f.client, f.bulk = t.newClient(clientConns, &f.open), t.newClient(bulkConns, &f.open)
	return f
}

func (f *footing) closeIdle() {
	f.client.CloseIdleConnections()
	f.bulk.CloseIdleConnections()
}

// Renew has all connections from now on be made with the certificate that the node has now,
// none with a session that remembers the one before. Requests under way go on.
func (t *Transport) Renew() {
	old := t.now.Swap(t.newFooting())
	t.mu.Lock()
	t.past = append(t.past, old)
	t.mu.Unlock()
	t.Stale()
}

// Stale closes the idle connections of clients from before the last Renew, and counts those
// that are still in use.
func (t *Transport) Stale() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	left := 0
	t.past = slices.DeleteFunc(t.past, func(f *footing) bool {
		f.closeIdle()
		left += int(f.open.Load())
		return f.open.Load() == 0
	})
	return left
}

// countedConn is a client's connection.
type countedConn struct {
	net.Conn
	open *atomic.Int64
	once sync.Once
}

// Close implements net.Conn.
func (c *countedConn) Close() error {
	c.once.Do(func() { c.open.Add(-1) })
	return c.Conn.Close()
}

// PinnedClient returns a client for vigie-join/1 of members, and a function that closes its
// connections. The host of a URL is a node id. The far side proves that it has the key
// pinned for that node; which authority vouches for it is not asked, since this node may
// have been away while that was replaced.
func (t *Transport) PinnedClient() (*http.Client, func()) {
	tr := &http.Transport{
		DialTLSContext: func(ctx context.Context, _, addr string) (net.Conn, error) {
			host, _, err := net.SplitHostPort(addr)
			if err != nil {
				return nil, err
			}
			return t.dialChecked(ctx, watchlist.NodeID(host), ProtoJoin, t.pinned)
		},
		MaxResponseHeaderBytes: maxHeader,
		DisableCompression:     true,
		DisableKeepAlives:      true,
	}
	return &http.Client{Transport: tr, CheckRedirect: noRedirect}, tr.CloseIdleConnections
}
