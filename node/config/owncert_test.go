package config

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

type issued struct {
	cert *x509.Certificate
	key  ed25519.PrivateKey
	pem  string
}

// issue makes a certificate: a leaf if the name has a dot, and a root without an issuer.
func issue(t *testing.T, name string, days int, by *issued) *issued {
	public, key, _ := ed25519.GenerateKey(rand.Reader)
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, DNSNames: []string{name}, BasicConstraintsValid: true, IsCA: !strings.Contains(name, "."),
		NotBefore: time.Now().AddDate(-1, 0, 0), NotAfter: time.Now().AddDate(0, 0, days),
	}
	if by == nil {
		by = &issued{cert: template, key: key}
	}
	der, errCreate := x509.CreateCertificate(rand.Reader, template, by.cert, public, by.key)
	cert, errParse := x509.ParseCertificate(der)
	if err := errors.Join(errCreate, errParse); err != nil {
		t.Fatal(err)
	}
	return &issued{cert, key, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))}
}

func install(t *testing.T, address string, leaf *issued, chain string) *Certificate {
	dir, c := t.TempDir(), &Config{Advertise: Advertise{API: address}}
	c.API.CertificateFile, c.API.KeyFile = filepath.Join(dir, "chain.pem"), filepath.Join(dir, "key.pem")
	key, err := x509.MarshalPKCS8PrivateKey(leaf.key)
	err = errors.Join(err, os.WriteFile(c.API.CertificateFile, []byte(leaf.pem+chain), 0o600),
		os.WriteFile(c.API.KeyFile, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}), 0o600))
	cert, errRead := ReadCertificate(c)
	if err := errors.Join(err, errRead); err != nil {
		t.Fatal(err)
	}
	return cert
}

func TestRenewal(t *testing.T) {
	const host, address = "dakar.example", "10.0.0.1:8443"
	root := issue(t, "root", 900, nil)
	upper, ended := issue(t, "upper", 5, root), issue(t, "ended", -1, root)
	lower, other := issue(t, "lower", 900, upper), issue(t, "other", 900, issue(t, "other-root", 900, nil))
	leaf, chain := issue(t, host, 90, lower), lower.pem+upper.pem
	old := install(t, address, leaf, chain)
	if !old.End().Equal(upper.cert.NotAfter) {
		t.Errorf("the chain ends at %v, not with its intermediate", old.End())
	}
	for name, c := range map[string]struct {
		leaf  *issued
		chain string
		want  error
	}{
		"the same chain":     {leaf, chain, nil},
		"in another order":   {leaf, root.pem + upper.pem + lower.pem, nil},
		"another authority":  {issue(t, host, 90, other), other.pem, nil},
		"issued by the root": {issue(t, host, 90, root), "", nil},
		"cut short":          {leaf, chain[:len(chain)-200], errDamaged},
		"no intermediate":    {leaf, "", ErrNoIssuer},
		"half of the chain":  {leaf, lower.pem, errChain},
		"a foreign chain":    {leaf, other.pem, errChain},
		"an ended chain":     {issue(t, host, 90, ended), ended.pem, errDates},
		"another node's":     {issue(t, "thies.example", 90, lower), chain, errRenamed},
	} {
		if err := install(t, address, c.leaf, c.chain).CheckRenewal(old, time.Now()); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
	}
	if install(t, "thies.example:443", leaf, chain).Check(time.Now()) == nil {
		t.Error("a certificate that lacks the advertised name passes")
	}
}
