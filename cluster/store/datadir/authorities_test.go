package datadir

import (
	"crypto/x509"
	"testing"
	"time"

	"vigie/cluster/member/pki"
	"vigie/watchlist"
)

// TestCertificateOfAWrongClock: a clock that says a year past the authority's end issues no
// certificate, and one that it has issued is replaced once it is right.
func TestCertificateOfAWrongClock(t *testing.T) {
	now := time.Now()
	wrong := now.Add(pki.AuthorityLife + 365*24*time.Hour)
	id, err := NewIdentity("", watchlist.Origin{Country: "SEN", Authority: "DPAF"}, now)
	if err != nil {
		t.Fatal(err)
	}
	dir := Layout(t.TempDir())
	if err := id.save(dir); err != nil {
		t.Fatal(err)
	}
	ca, err := x509.ParseCertificate(id.Setup.CACert)
	if err != nil {
		t.Fatal(err)
	}
	renewed := func(clock time.Time) error {
		t.Helper()
		if err := id.RenewIfDue(dir, clock); err != nil {
			t.Fatal(err)
		}
		_, err := pki.Verify(id.Cert, ca, id.Cluster, x509.ExtKeyUsageServerAuth, now)
		return err
	}
	if err := renewed(wrong); err != nil {
		t.Errorf("after a look at a wrong clock: %v", err)
	}
	authority, err := id.Authority()
	if err != nil {
		t.Fatal(err)
	}
	// As earlier releases did.
	if id.Cert, err = authority.SignNode(&id.Key.PublicKey, id.Cluster, id.Node, wrong); err != nil {
		t.Fatal(err)
	}
	if err := renewed(now); err != nil {
		t.Errorf("once the clock is right: %v", err)
	}
}
