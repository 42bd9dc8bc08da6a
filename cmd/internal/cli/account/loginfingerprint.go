package account

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	"vigie/cluster/member/pki"
	"vigie/cmd/internal/cli"
	"vigie/internal/hint"
	"vigie/watchlist"
)

// fingerprintDigits is how many hexadecimal digits of an authority's SHA-256 identify it: 128 bits, like the pins of a join token.
const fingerprintDigits = 32

const fetchTimeout = time.Minute

// ShortenFingerprint returns the part of an authority's SHA-256 that 'vigie login' needs, in groups of four.
func ShortenFingerprint(digits string) string {
	return string(bytes.Join(slices.Collect(slices.Chunk([]byte(digits[:fingerprintDigits]), 4)), []byte("-")))
}

// fetchAuthority returns, in PEM, the authority that a node shows, if it has the fingerprint. Nothing is sent before that is known.
func fetchAuthority(ctx context.Context, server, typed string) (string, error) {
	fingerprint := strings.NewReplacer("-", "", ":", "", " ", "").Replace(strings.ToLower(typed))
	if len(fingerprint) < fingerprintDigits || strings.Trim(fingerprint, "0123456789abcdef") != "" {
		return "", cli.Usagef("--fingerprint: give at least the first %d digits of the CA fingerprint that 'vigie init' printed",
			fingerprintDigits)
	}
	address, err := url.Parse(server)
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	dialer := tls.Dialer{Config: &tls.Config{MinVersion: tls.VersionTLS13, InsecureSkipVerify: true}}
	conn, err := dialer.DialContext(ctx, "tcp", net.JoinHostPort(address.Hostname(), cmp.Or(address.Port(), "443")))
	if err != nil {
		return "", cli.Check(nil, err)
	}
	defer conn.Close()
	for _, cert := range conn.(*tls.Conn).ConnectionState().PeerCertificates {
		if cert.IsCA && strings.HasPrefix(watchlist.Digest(cert.Raw), fingerprint) {
			return string(pki.EncodePEM(cert)), nil
		}
	}
	return "", hint.Wrap(fmt.Errorf("%s shows no authority with this fingerprint, so no password was sent", address.Host),
		"Read the fingerprint again, and check that the address is a voter's. An administrator reads it in 'vigie cluster keys'. "+
			"A node with your organisation's own certificate needs none.")
}
