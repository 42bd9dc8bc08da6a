package regionalbench

import (
	"bytes"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"sync"

	"vigie/node/feed/feedserve"
	"vigie/watchlist"
)

// tap stands before one country's nodes, holds the keys of both ends, and writes down what
// passes: as it lies on the link, and as it is inside TLS.
type tap struct {
	proxy
	// sealed is every byte of the link, plain the requests and answers of each connection.
	sealed lockedBuffer
	mu     sync.Mutex // mu guards plain.
	plain  []*dialogue
}

// dialogue is what two ends said to each other on one connection.
type dialogue struct{ asked, answered lockedBuffer }

type lockedBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *lockedBuffer) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(b)
}

func (l *lockedBuffer) bytes() []byte {
	l.mu.Lock()
	defer l.mu.Unlock()
	return bytes.Clone(l.b.Bytes())
}

// newTap listens beside the nodes of from, one address for each, for one partner.
func newTap(from *country, partner watchlist.Border) (t *tap, addresses []string, err error) {
	own, err := from.border()
	if err != nil {
		return nil, nil, err
	}
	shown, err := feedserve.Certificate(own)
	if err != nil {
		return nil, nil, err
	}
	asking, err := feedserve.Certificate(partner)
	if err != nil {
		return nil, nil, err
	}
	nodes, err := from.serves()
	if err != nil {
		return nil, nil, err
	}
	t = &tap{}
	server := &tls.Config{MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{shown}, ClientAuth: tls.RequireAnyClientCert}
	client := &tls.Config{MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{asking}, InsecureSkipVerify: true} // it is the neighbour's own node
	record := func(near, far net.Conn) (net.Conn, net.Conn) {
		d := &dialogue{}
		t.mu.Lock()
		defer t.mu.Unlock()
		t.plain = append(t.plain, d)
		inside := tls.Server(&heard{near, &t.sealed, &t.sealed}, server)
		return &heard{inside, &d.asked, &d.answered}, tls.Client(far, client)
	}
	for _, node := range nodes {
		addr, err := t.listen(from.place, node, record)
		if err != nil {
			return nil, nil, errors.Join(err, t.close())
		}
		addresses = append(addresses, addr)
	}
	return t, addresses, nil
}

// heard writes down what passes a connection.
type heard struct {
	net.Conn
	read, written io.Writer
}

func (h *heard) Read(b []byte) (int, error) {
	n, err := h.Conn.Read(b)
	_, _ = h.read.Write(b[:n]) // memory
	return n, err
}

func (h *heard) Write(b []byte) (int, error) {
	_, _ = h.written.Write(b) // memory
	return h.Conn.Write(b)
}
