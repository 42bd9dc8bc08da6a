package pki

import (
	"crypto/x509"
	"reflect"
	"slices"
	"testing"
	"time"
)

func vouch(t *testing.T, home, post *Authority, now time.Time, hosts ...string) []byte {
	t.Helper()
	voucher, err := home.Vouch(post.Certificate(), hosts, now)
	if err != nil {
		t.Fatal(err)
	}
	return voucher
}

// isTrusted reports whether a client with one root accepts a certificate that a post's authority has issued for a host.
func isTrusted(t *testing.T, root, post *Authority, voucher []byte, host string) bool {
	t.Helper()
	cert, err := post.IssueServer([]string{host}, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	options := x509.VerifyOptions{DNSName: host, Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool()}
	options.Roots.AddCert(root.Certificate())
	options.Intermediates.AddCert(ParseVouchers([][]byte{voucher})[0])
	_, err = cert.Leaf.Verify(options)
	return err == nil
}

func TestStolenPostPosesAsNoOtherMachine(t *testing.T) {
	home, post := newAuthority(t, time.Now()), newAuthority(t, time.Now())
	all := []string{"10.1.0.1", "kidira.example", "fd00::1", "10.0.0.1", "10.1.0.2", "dakar.example", "fd00::2", "localhost", "127.0.0.1"}
	for _, own := range [][]string{all[:3], all[:1], all[1:2], all[2:3], nil} {
		voucher := vouch(t, home, post, time.Now(), own...)
		for _, host := range all {
			if got := isTrusted(t, home, post, voucher, host); got != slices.Contains(own, host) {
				t.Errorf("that the home's file trusts a post of %v as %s is %t", own, host, got)
			}
			if !isTrusted(t, post, post, voucher, host) {
				t.Errorf("the post's own file does not trust it as %s", host)
			}
		}
		if got := ListVouched(ParseVouchers([][]byte{voucher})[0], all); !slices.Equal(got, own) {
			t.Errorf("the voucher for %v names %v", own, got)
		}
	}
	member := issue(t, post, testCluster, time.Now())
	if _, err := Verify(member, home.Certificate(), testCluster, x509.ExtKeyUsageClientAuth, time.Now()); err == nil {
		t.Error("a post certifies a member of its home")
	}
}

func TestRenewVouchers(t *testing.T) {
	now := time.Now().Truncate(voucherStep)
	home, restored, post, rotated := newAuthority(t, now), newAuthority(t, now), newAuthority(t, now), newAuthority(t, now)
	held := vouch(t, home, post, now, "10.1.0.1")
	same, moved := vouch(t, home, post, now.Add(time.Hour), "10.1.0.1"), vouch(t, home, post, now, "10.1.0.7")
	later, ofRestored := vouch(t, home, post, now.Add(voucherStep), "10.1.0.1"), vouch(t, restored, post, now, "10.1.0.1")
	for name, c := range map[string]struct {
		fresh, want [][]byte
		own         *Authority
		age         time.Duration
	}{
		"nothing new":            {[][]byte{same}, [][]byte{held}, post, 0},
		"another host":           {[][]byte{moved}, [][]byte{moved}, post, 0},
		"a month later":          {[][]byte{later}, [][]byte{later}, post, voucherStep},
		"the home sends none":    {nil, [][]byte{held}, post, 0},
		"the home was restored":  {[][]byte{ofRestored}, [][]byte{ofRestored, held}, post, 0},
		"the old one has ended":  {[][]byte{ofRestored}, [][]byte{ofRestored}, post, 2 * NodeLife},
		"the post has a new key": {nil, nil, rotated, 0},
	} {
		if got := RenewVouchers([][]byte{held}, c.fresh, c.own.Certificate(), now.Add(c.age)); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %d vouchers are kept, and not the expected %d", name, len(got), len(c.want))
		}
	}
}
