package server

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"vigie/api/client"
	"vigie/node/config"
)

// ownCertificate is the certificate that an organisation has given the API, if any. It is safe for concurrent use.
type ownCertificate struct {
	conf *config.Config
	cert atomic.Pointer[config.Certificate]
}

// load reads the files, and after an error keeps the certificate in use. Without one in use it takes whatever can be served,
// since the clock may be wrong and some clients may accept it.
func (o *ownCertificate) load(now time.Time) error {
	if o.conf.API.CertificateFile == "" {
		return nil
	}
	cert, err := o.readNext(now)
	if err == nil {
		o.cert.Store(cert)
	}
	return err
}

func (o *ownCertificate) readNext(now time.Time) (*config.Certificate, error) {
	cert, err := config.ReadCertificate(o.conf)
	if old := o.cert.Load(); err == nil && old != nil {
		err = cert.CheckRenewal(old, now)
	}
	return cert, err
}

// describeProblem says what is wrong with the files or with the certificate in use, or returns "". It reads the files anew, so a bad
// renewal shows before the restart that would take it.
func (o *ownCertificate) describeProblem(now time.Time) string {
	if o.conf.API.CertificateFile == "" {
		return ""
	}
	next, err := o.readNext(now)
	if err == nil {
		err = next.Check(now)
	}
	if used := o.cert.Load(); err == nil && (used == nil || used.Check(now) != nil) {
		err = errors.New("api.certificate_file: the files are good now, but not in use yet")
	}
	if err == nil {
		return ""
	}
	return err.Error() + ". 'systemctl reload vigie' takes mended files."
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
		case o.conf.API.CertificateFile == "":
			log.Info("SIGHUP: there is no certificate to reload; a changed configuration needs a restart")
		default:
			log.Info("SIGHUP: the certificate was reloaded", "ends", o.readEnd())
		}
	}
}

// choose returns the organisation's certificate for its host names, unless the client says that it trusts the cluster's authority.
func (o *ownCertificate) choose(hello *tls.ClientHelloInfo, cluster *certSource) (*tls.Certificate, error) {
	issued, err := cluster.get(hello)
	own := o.cert.Load()
	if own == nil || !own.Covers(hello.ServerName) {
		return issued, err
	}
	isWanted := err == nil && slices.Contains(hello.SupportedProtos, client.AuthorityProtocol(issued.Leaf.AuthorityKeyId))
	if isWanted && issued.Leaf.VerifyHostname(hello.ServerName) == nil {
		return issued, nil
	}
	return &own.TLS, nil
}

// readEnd returns when the certificate or its chain ends, or zero.
func (o *ownCertificate) readEnd() time.Time {
	if cert := o.cert.Load(); cert != nil {
		return cert.End()
	}
	return time.Time{}
}
