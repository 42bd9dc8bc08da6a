package upkeep

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"sync/atomic"
	"time"

	"vigie/internal/wait"
	"vigie/node/config"
)

// OwnCertificate is the certificate that an organisation has given the API, if any. It is safe for concurrent use.
type OwnCertificate struct {
	Config *config.Config
	cert   atomic.Pointer[config.Certificate]
}

// Load reads the files, and after an error keeps the certificate in use. Without one in use it takes whatever can be served,
// since the clock may be wrong and some clients may accept it.
func (o *OwnCertificate) Load(now time.Time) error {
	if o.Config.API.CertificateFile == "" {
		return nil
	}
	cert, err := o.readNext(now)
	if err == nil {
		o.cert.Store(cert)
	}
	return err
}

func (o *OwnCertificate) readNext(now time.Time) (*config.Certificate, error) {
	cert, err := config.ReadCertificate(o.Config)
	if old := o.cert.Load(); err == nil && old != nil {
		err = cert.CheckRenewal(old, now)
	}
	return cert, err
}

// describeProblem says what is wrong with the files or with the certificate in use, or returns "". It reads the files anew, so a bad
// renewal shows before the restart that would take it.
func (o *OwnCertificate) describeProblem(now time.Time) string {
	if o.Config.API.CertificateFile == "" {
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

// ReloadOn reads the files again at each signal, until ctx ends.
func (o *OwnCertificate) ReloadOn(ctx context.Context, signals <-chan os.Signal, log *slog.Logger) {
	for {
		if !wait.Until(ctx, signals) {
			return
		}
		switch err := o.Load(time.Now()); {
		case err != nil:
			log.Error("SIGHUP: the certificate was not reloaded, and the old one stays in use", "error", err)
		case o.Config.API.CertificateFile == "":
			log.Info("SIGHUP: there is no certificate to reload; a changed configuration needs a restart")
		default:
			log.Info("SIGHUP: the certificate was reloaded", "ends", o.readEnd())
		}
	}
}

// readEnd returns when the certificate or its chain ends, or zero.
func (o *OwnCertificate) readEnd() time.Time {
	if cert := o.cert.Load(); cert != nil {
		return cert.End()
	}
	return time.Time{}
}

// Current returns the certificate in use, or nil.
func (o *OwnCertificate) Current() *config.Certificate { return o.cert.Load() }
