package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync/atomic"
	"time"

	"vigie/internal/config"
	"vigie/internal/hint"
)

// ownCertificate is the certificate that an organisation has given the API, if any. It is safe for concurrent use.
type ownCertificate struct {
	files config.API
	cert  atomic.Pointer[tls.Certificate]
}

// load reads the files. After an error the certificate in use stays. A certificate outside its dates replaces no valid one,
// but does not keep a node from starting, since the clock may be wrong and other clients do not need it.
func (o *ownCertificate) load(now time.Time) error {
	if o.files.CertificateFile == "" {
		return nil
	}
	cert, err := tls.LoadX509KeyPair(o.files.CertificateFile, o.files.KeyFile)
	if err != nil {
		return hint.Wrap(fmt.Errorf("api.certificate_file and api.key_file: %w", err),
			"Give two PEM files that the node may read: the certificate followed by its chain, and its key without a passphrase.")
	}
	if len(cert.Leaf.DNSNames) == 0 {
		return errors.New("api.certificate_file: the certificate has no host name: have one issued with a DNS name in subjectAltName")
	}
	if isCurrent(o.cert.Load(), now) && !isCurrent(&cert, now) {
		return errors.New("api.certificate_file: the certificate has ended or is not yet valid: check its dates and the clock")
	}
	o.cert.Store(&cert)
	return nil
}

func isCurrent(cert *tls.Certificate, now time.Time) bool {
	return cert != nil && !now.Before(cert.Leaf.NotBefore) && now.Before(cert.Leaf.NotAfter)
}

// reloadOn reads the files again at each signal, until ctx ends.
func (o *ownCertificate) reloadOn(ctx context.Context, signals <-chan os.Signal, log *slog.Logger) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-signals:
		}
		switch err := o.load(time.Now()); {
		case err != nil:
			log.Error("SIGHUP: the certificate was not reloaded, and the old one stays in use", "error", err)
		case o.files.CertificateFile == "":
			log.Info("SIGHUP: there is no certificate to reload; a changed configuration needs a restart")
		default:
			log.Info("SIGHUP: the certificate was reloaded", "ends", o.readEnd())
		}
	}
}

// findFor returns the certificate if it covers a host name, and otherwise nil.
func (o *ownCertificate) findFor(host string) *tls.Certificate {
	cert := o.cert.Load()
	if cert == nil || cert.Leaf.VerifyHostname(host) != nil {
		return nil
	}
	return cert
}

// readEnd returns when the certificate ends, or zero.
func (o *ownCertificate) readEnd() time.Time {
	if cert := o.cert.Load(); cert != nil {
		return cert.Leaf.NotAfter
	}
	return time.Time{}
}
