package server

import (
	"bytes"
	"crypto/tls"
	"net"
	"slices"
	"sync"

	"vigie/cluster/member/pki"
	"vigie/node"
	"vigie/watchlist"
)

// certChooser chooses between a node's plain API certificate and, at an edge post, the one that the home vouches for. They are two
// because a voucher covers a certificate only if it names all of its hosts, and none names "localhost" for a real post. It is safe for
// concurrent use.
type certChooser struct {
	node  *node.Node
	plain *certSource
	// hosts are those of the plain certificate, as by watchlist.NormaliseHosts.
	hosts []string

	mu           sync.Mutex // guards the fields below
	vouchers     [][]byte
	vouched      *certSource
	vouchedHosts []string
}

// choose returns the certificate for the host that a client has called.
func (c *certChooser) choose(hello *tls.ClientHelloInfo) *certSource {
	vouched, hosts := c.readVouched()
	if len(hosts) == 0 {
		return c.plain
	}
	called := hello.ServerName
	if called == "" {
		called, _, _ = net.SplitHostPort(hello.Conn.LocalAddr().String())
	}
	isCalled := func(host string) bool {
		return slices.Equal([]string{host}, watchlist.NormaliseHosts([]string{called}))
	}
	// Behind a router that translates addresses, the called one is not known. Then the vouched certificate must have them all.
	coversAll := len(hosts) == len(c.node.Upstream.Hosts)
	if slices.ContainsFunc(hosts, isCalled) || (coversAll && !slices.ContainsFunc(c.hosts, isCalled)) {
		return vouched
	}
	return c.plain
}

// readVouched returns the certificate for those of the post's hosts that its newest voucher names, and these hosts.
func (c *certChooser) readVouched() (*certSource, []string) {
	home := c.node.Cluster.Replica.FSM.Home()
	if home == nil {
		return nil, nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !slices.EqualFunc(c.vouchers, home.Vouchers, bytes.Equal) {
		c.vouchers, c.vouchedHosts = home.Vouchers, nil
		if parsed := pki.ParseVouchers(home.Vouchers); len(parsed) > 0 {
			c.vouchedHosts = pki.ListVouched(parsed[0], c.node.Upstream.Hosts)
		}
		c.vouched = newCertSource(c.node, c.vouchedHosts, home.Vouchers)
	}
	return c.vouched, c.vouchedHosts
}
