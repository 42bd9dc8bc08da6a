package server

import (
	"crypto/tls"
	"crypto/x509"
	"testing"
	"time"
)

// TestCertificateFollowsTheClock: one that was issued before the clock was set right is not
// used for the rest of the day, nor one of an authority that was replaced.
func TestCertificateFollowsTheClock(t *testing.T) {
	now, issued, replaced := time.Unix(0, 0), 0, false
	s := &certSource{now: func() time.Time { return now }, issue: func() (tls.Certificate, error) {
		issued++
		return tls.Certificate{Leaf: &x509.Certificate{NotBefore: now.Add(-time.Hour), NotAfter: now.Add(time.Hour)}}, nil
	}, valid: func(*x509.Certificate) bool { return !replaced }}
	for want, clock := range []time.Time{now, now.AddDate(80, 0, 0), now.AddDate(56, 0, 0)} {
		now = clock
		for range 2 {
			if _, err := s.get(nil); err != nil || issued != want+1 {
				t.Errorf("at %s: %d certificates, want %d, %v", now, issued, want+1, err)
			}
		}
	}
	replaced = true
	if _, err := s.get(nil); err != nil || issued != 4 {
		t.Errorf("after the authority was replaced: %d certificates, want 4, %v", issued, err)
	}
}
