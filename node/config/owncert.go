package config

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"time"
)

// ErrNoIssuer is only a doubt: the tablets may trust the issuer directly.
var ErrNoIssuer = errors.New("api.certificate_file: the issuer's certificate is missing, so clients may refuse it: " +
	"append the issuer's certificate to the file, even if it is a root")

var (
	errDamaged = errors.New("api.certificate_file: the file is cut short or damaged: copy it again")
	errDates   = errors.New("api.certificate_file: the certificate or its chain has ended or is not yet valid: check the dates and the clock")
	errNoName  = errors.New("api.certificate_file: the certificate has no host name: have one issued with a DNS name in subjectAltName")
	errUsage   = errors.New("api.certificate_file: the certificate is not for servers: have one issued with the usage serverAuth")
	errChain   = errors.New("api.certificate_file: an intermediate certificate is missing or is another issuer's: append the issuer's chain")
	errRenamed = errors.New("api.certificate_file: the certificate is not for the host name in use: " +
		"install this node's, or restart the node if its name has changed")
)

// Certificate is a certificate with its key and chain.
type Certificate struct {
	TLS tls.Certificate
	// path leads from the leaf through the issuers that the file holds.
	path      []*x509.Certificate
	isDamaged bool
	advertise Advertise
}

// ReadCertificate reads the configured files. It fails only if they cannot be served at all; Check finds the other faults.
func ReadCertificate(c *Config) (*Certificate, error) {
	chain, errFile := os.ReadFile(c.API.CertificateFile)
	key, errKey := os.ReadFile(c.API.KeyFile)
	pair, errPair := tls.X509KeyPair(chain, key)
	if err := cmp.Or(errFile, errKey, errPair); err != nil {
		return nil, fmt.Errorf("api.certificate_file and api.key_file: %w: give two PEM files that the node may read, "+
			"the certificate followed by its chain, and its key without a passphrase", err)
	}
	all, err := x509.ParseCertificates(bytes.Join(pair.Certificate, nil))
	return &Certificate{TLS: pair, path: findPath(pair.Leaf, all), isDamaged: err != nil || hasBrokenBlock(chain), advertise: c.Advertise}, nil
}

// CheckCertificateFiles reads and checks the configured files, if any.
func CheckCertificateFiles(c *Config, now time.Time) error {
	if c.API.CertificateFile == "" {
		return nil
	}
	cert, err := ReadCertificate(c)
	if err != nil {
		return err
	}
	return cert.Check(now)
}

// hasBrokenBlock reports whether a file has a PEM block that the decoder skips.
func hasBrokenBlock(file []byte) bool {
	whole := 0
	for block, rest := pem.Decode(file); block != nil; block, rest = pem.Decode(rest) {
		whole++
	}
	return whole != bytes.Count(file, []byte("-----BEGIN")) || whole != bytes.Count(file, []byte("-----END"))
}

// findPath follows the signatures from the leaf, in whatever order the file has them. It prefers the issuer that lasts longest.
func findPath(leaf *x509.Certificate, all []*x509.Certificate) []*x509.Certificate {
	slices.SortFunc(all, func(a, b *x509.Certificate) int { return b.NotAfter.Compare(a.NotAfter) })
	path := []*x509.Certificate{leaf}
	for last := leaf; !isSelfIssued(last); last = path[len(path)-1] {
		i := slices.IndexFunc(all, func(c *x509.Certificate) bool { return !slices.Contains(path, c) && last.CheckSignatureFrom(c) == nil })
		if i < 0 {
			break
		}
		path = append(path, all[i])
	}
	return path
}

func isSelfIssued(c *x509.Certificate) bool { return bytes.Equal(c.RawIssuer, c.RawSubject) }

// End returns when the first certificate of the chain ends.
func (c *Certificate) End() time.Time {
	return slices.MinFunc(c.path, func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) }).NotAfter
}

// Covers reports whether the certificate is for a host name.
func (c *Certificate) Covers(host string) bool { return c.TLS.Leaf.VerifyHostname(host) == nil }

// findHostName returns the host name of advertise.api, or "" if it has none that tablets use.
func (c *Certificate) findHostName() string {
	host, _, _ := net.SplitHostPort(c.advertise.API)
	if host == "localhost" || net.ParseIP(host) != nil {
		return ""
	}
	return host
}

// Check returns why clients would refuse the certificate, or nil.
func (c *Certificate) Check(now time.Time) error {
	leaf, host := c.TLS.Leaf, c.findHostName()
	serves := func(u x509.ExtKeyUsage) bool { return u == x509.ExtKeyUsageServerAuth || u == x509.ExtKeyUsageAny }
	switch {
	case c.isDamaged:
		return errDamaged
	case len(leaf.DNSNames) == 0:
		return errNoName
	case slices.ContainsFunc(c.path, func(x *x509.Certificate) bool { return now.Before(x.NotBefore) || now.After(x.NotAfter) }):
		return errDates
	case len(leaf.ExtKeyUsage) > 0 && !slices.ContainsFunc(leaf.ExtKeyUsage, serves):
		return errUsage
	case host != "" && !c.Covers(host) && !slices.ContainsFunc(c.advertise.Hosts, c.Covers):
		return fmt.Errorf("api.certificate_file: the certificate is not for %s: install this node's, or correct advertise.api", host)
	case len(c.path) > 1 || isSelfIssued(leaf) || isTrustedHere(leaf, now):
		return nil
	case len(c.TLS.Certificate) > 1:
		return errChain
	}
	return ErrNoIssuer
}

// isTrustedHere reports whether one of this machine's roots issued a certificate.
func isTrustedHere(c *x509.Certificate, now time.Time) bool {
	_, err := c.Verify(x509.VerifyOptions{CurrentTime: now})
	return err == nil
}

// CheckRenewal returns why the certificate must not replace the one in use, or nil.
func (c *Certificate) CheckRenewal(old *Certificate, now time.Time) error {
	top := c.path[len(c.path)-1]
	issuer := slices.IndexFunc(old.path, func(x *x509.Certificate) bool { return top.CheckSignatureFrom(x) == nil })
	hasSameRoot := bytes.Equal(top.RawIssuer, old.path[len(old.path)-1].RawIssuer)
	err := c.Check(now)
	lacksOnlyKnownRoot := errors.Is(err, ErrNoIssuer) && hasSameRoot
	if err != nil && !lacksOnlyKnownRoot {
		return err
	}
	if issuer >= 0 && !hasSameRoot && !isSelfIssued(top) && !isTrustedHere(top, now) {
		return errChain
	}
	host := c.findHostName()
	keepsAName := slices.ContainsFunc(old.TLS.Leaf.DNSNames, c.Covers) || slices.ContainsFunc(c.TLS.Leaf.DNSNames, old.Covers)
	needsHost := old.Covers(host) || !keepsAName
	if needsHost && !c.Covers(host) {
		return errRenamed
	}
	return nil
}
