package server

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"
	"slices"
	"sync"
	"time"

	"vigie/api/client"
	"vigie/node"
	"vigie/node/config"
	"vigie/watchlist"
)

// certRefreshInterval is how long an API certificate is used before the next one is issued.
const certRefreshInterval = 24 * time.Hour

// certSource provides the API's certificate and reissues it daily, so that it never expires while the node runs. It
// reissues at once after a clock correction or a rotation of the certificate authority. It is safe for concurrent use.
type certSource struct {
	now   func() time.Time
	issue func() (tls.Certificate, error)
	// valid reports whether the current certificate authority signed a certificate, for the clock as it is.
	valid func(*x509.Certificate) bool

	mu       sync.Mutex // guards the fields below
	cert     *tls.Certificate
	issuedAt time.Time
}

// newCertSource issues certificates for hosts. An edge post shows its vouchers with them.
func newCertSource(n *node.Node, hosts []string, vouchers [][]byte) *certSource {
	var issuedIn watchlist.ClockDoubt
	issue := func() (tls.Certificate, error) {
		issuedIn = n.Cluster.Clock.ClockDoubt()
		cert, _, err := n.Cluster.APICertificate(hosts)
		if err == nil {
			// OpenSSL follows the first issuer that it finds, so the post's own authority comes last.
			cert.Certificate = slices.Insert(cert.Certificate, 1, vouchers...)
		}
		return cert, err
	}
	valid := func(cert *x509.Certificate) bool {
		// A certificate covers both times of a doubt, so it is outdated once the machine's clock has been set to another day.
		doubt := n.Cluster.Clock.ClockDoubt()
		return n.Rotation.Vouches(cert) && (time.Duration(doubt.Machine-issuedIn.Machine)*time.Millisecond).Abs() < certRefreshInterval
	}
	return &certSource{now: n.Cluster.Now, issue: issue, valid: valid}
}

// get implements tls.Config.GetCertificate. If issuing fails, the old certificate stays in use.
func (s *certSource) get(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if now := s.now(); s.cert != nil && time.Since(s.issuedAt) < certRefreshInterval && now.After(s.cert.Leaf.NotBefore) &&
		now.Before(s.cert.Leaf.NotAfter) && s.valid(s.cert.Leaf) {
		return s.cert, nil
	}
	c, err := s.issue()
	if err != nil {
		if s.cert != nil {
			return s.cert, nil
		}
		return nil, err
	}
	s.cert, s.issuedAt = &c, time.Now()
	return s.cert, nil
}

// apiHosts lists the names and addresses that the API's certificate covers.
func apiHosts(advertise string, more []string) ([]string, error) {
	host, _, err := net.SplitHostPort(advertise)
	if err != nil {
		return nil, err
	}
	if host == "" {
		return nil, errors.New("the advertised API address has no host")
	}
	hosts := append([]string{host}, slices.Concat(watchlist.LoopbackHosts, more)...)
	slices.Sort(hosts)
	return slices.Compact(hosts), nil
}

// chooseCertificate returns the organisation's certificate for its host names, unless the client says that it trusts the cluster's
// authority.
func chooseCertificate(hello *tls.ClientHelloInfo, own *config.Certificate, cluster *certSource) (*tls.Certificate, error) {
	issued, err := cluster.get(hello)
	if own == nil || !own.Covers(hello.ServerName) {
		return issued, err
	}
	isWanted := err == nil && slices.Contains(hello.SupportedProtos, client.AuthorityProtocol(issued.Leaf.AuthorityKeyId))
	if isWanted && issued.Leaf.VerifyHostname(hello.ServerName) == nil {
		return issued, nil
	}
	return &own.TLS, nil
}
