package cluster

import (
	"crypto/tls"
	"slices"
	"time"

	"vigie/cluster/member/pki"
)

// APICertificate makes a server certificate for the REST API, signed by the
// cluster's authority, whose certificate it also returns as PEM for clients.
// hosts are the DNS names and addresses that clients use. It lasts 180 days and
// its key never touches the disk: ask again at each start.
func (n *Node) APICertificate(hosts []string) (tls.Certificate, []byte, error) {
	authority, err := n.Identity.Authority()
	if err != nil {
		return tls.Certificate{}, nil, err
	}
	// Either of this node's two times may be the right one, and clients must also reach a node whose wrong year was confirmed.
	earliest := slices.MinFunc([]time.Time{n.Now().Add(-maxIdleTime), n.Clock.Trusted().Read().Wall}, time.Time.Compare)
	cert, err := authority.IssueServerBetween(hosts, earliest, n.latestTime())
	if err != nil {
		return tls.Certificate{}, nil, err
	}
	return cert, pki.EncodePEM(authority.Certificate()), nil
}

// latestTime is the time that a certificate must outlast: also a clock in doubt may be right, unless it is past the authority's end.
func (n *Node) latestTime() time.Time {
	now, wall := n.Now(), n.Clock.Trusted().Read().Wall
	if wall.After(now) && wall.Before(n.Identity.Authorities().Current.NotAfter) {
		return wall
	}
	return now
}

// renew is RenewIfDue for a running node, which knows the time also with a dead clock battery.
func (n *Node) renew() {
	if err := n.Identity.RenewIfDue(n.Dir, n.latestTime()); err != nil {
		n.Log.Error("the node certificate could not be renewed", "error", err)
	}
}

// CertificateInForce returns the node's key with a certificate of the authority in force, or with its usual one after a failure.
func (n *Node) CertificateInForce() tls.Certificate {
	cert, err := n.Identity.CertificateInForce(n.Now)
	if err != nil {
		n.Log.Error("no certificate of the authority in force could be made", "error", err)
	}
	return cert
}
