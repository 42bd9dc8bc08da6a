package region

import (
	"context"
	"crypto/tls"
	"errors"
	"net"

	"vigie/cluster/member/pki"
	"vigie/cluster/registry"
	"vigie/node/feed/feedserve"
	"vigie/watchlist/feed"
)

// checkListener refuses an invitation that no node would answer. A node does not know the others' configuration, so if it does not
// listen itself, it tries the addresses.
func (a *Posts) checkListener(addresses []string) error {
	if a.Server.Addr() != "" {
		return nil
	}
	members, err := a.Registry.Members()
	if err != nil {
		return err
	}
	if len(members) > 1 {
		ctx, cancel := context.WithTimeout(context.Background(), probeTimeout)
		defer cancel()
		answers := make(chan bool, len(addresses))
		for _, address := range addresses {
			go func() { answers <- a.servesPosts(ctx, address) }()
		}
		for range addresses {
			if <-answers {
				return nil
			}
		}
	}
	return fieldError("/addresses", "not_allowed", "no node is found that listens for posts: set listen.partners, such as 0.0.0.0:8445, "+
		"on the nodes at these addresses and restart them, or ask a node that has it (--server)")
}

// servesPosts reports whether an address answers a handshake as this cluster's listener for posts does.
func (a *Posts) servesPosts(ctx context.Context, address string) bool {
	dialer := tls.Dialer{Config: &tls.Config{
		MinVersion: tls.VersionTLS13, ServerName: feed.EdgeName,
		InsecureSkipVerify: true, // Nothing is sent, and the key is compared below.
	}}
	own, missing := registry.EdgeBorder.Get(a.Registry)
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if err != nil {
		// Before the first invitation the listener has no key, and ends the handshake with an alert.
		op, ok := errors.AsType[*net.OpError](err)
		return missing != nil && ok && op.Op == "remote error"
	}
	defer conn.Close()
	card, err := feedserve.Card("", own)
	return err == nil && pki.SPKI(conn.(*tls.Conn).ConnectionState().PeerCertificates[0]) == card.SPKI
}
