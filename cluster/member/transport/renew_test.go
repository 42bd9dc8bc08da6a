package transport

import (
	"crypto/ecdsa"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"vigie/cluster/member/pki"
	"vigie/watchlist"
)

// TestNewAuthority: while both authorities count, a node changes its certificate without a
// failed request, and nobody needs the one before afterwards.
func TestNewAuthority(t *testing.T) {
	w := newWorld(t)
	next, err := pki.NewAuthority(clusterID, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	nodes := []watchlist.NodeID{"a", "b"}
	certs := map[watchlist.NodeID]*atomic.Pointer[tls.Certificate]{}
	ports := map[watchlist.NodeID]*Transport{}
	for _, id := range nodes {
		first := certificate(t, w.ca, clusterID, id)
		certs[id] = &atomic.Pointer[tls.Certificate]{}
		certs[id].Store(&first)
		ports[id] = w.nodeWith(id, first, func(c *Config) { c.Certificate = func() tls.Certificate { return *certs[id].Load() } })
		w.dir.mu.Lock()
		w.dir.addrs[id], w.dir.pins[id] = ports[id].Addr().String(), pki.SPKI(first.Leaf)
		w.dir.mu.Unlock()
	}
	both := func(when string) {
		t.Helper()
		for i, id := range nodes {
			for range 2 { // the second may resume a session
				ports[id].Client().CloseIdleConnections()
				if _, body, err := get(t, ports[id].Client(), "https://"+string(nodes[1-i])+"/"); err != nil || body != string(id) {
					t.Errorf("%s: %s: %q %v", when, id, body, err)
				}
			}
		}
	}
	both("before")
	w.trust(w.ca, next)
	for _, id := range nodes {
		old := certs[id].Load()
		cert, err := next.SignNode(old.Leaf.PublicKey.(*ecdsa.PublicKey), clusterID, id, time.Now())
		if err != nil {
			t.Fatal(err)
		}
		certs[id].Store(&tls.Certificate{Certificate: [][]byte{cert.Raw, next.Certificate().Raw}, PrivateKey: old.PrivateKey, Leaf: cert})
		ports[id].Renew()
		both("with a new certificate of " + string(id))
		if n := ports[id].Stale(); n != 0 {
			t.Errorf("%s: %d old connections are left", id, n)
		}
	}
	w.trust(next)
	both("after")

	// Who has missed it all finds members by their keys.
	w.trust(w.ca)
	lost := w.node("c")
	_, _, err = get(t, lost.Client(), "https://a/")
	if unknown := (x509.UnknownAuthorityError{}); !errors.As(err, &unknown) {
		t.Errorf("the error does not tell that the authority is unknown: %v", err)
	}
	client, done := lost.PinnedClient()
	defer done()
	res, err := client.Post("https://a/", "", strings.NewReader("x"))
	if err != nil || res.StatusCode != http.StatusOK {
		t.Fatalf("by its key: %v", err)
	}
	if err := res.Body.Close(); err != nil {
		t.Error(err)
	}
	w.dir.mu.Lock()
	w.dir.pins["a"] = w.dir.pins["b"]
	w.dir.mu.Unlock()
	if res, err := client.Post("https://a/", "", strings.NewReader("x")); err == nil {
		t.Error("another key was taken for the member's", res.Body.Close())
	}
}
