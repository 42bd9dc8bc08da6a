package pki

import (
	"crypto/rand"
	"crypto/x509"
	"fmt"
	"net"
	"slices"
	"time"

	"vigie/internal/wrap"
)

// A voucher is a certificate by which a home vouches for the authority of one of its edge posts, for that post's host names and addresses
// alone: a cross-certificate with name constraints (RFC 5280, 4.2.1.10). The post shows it behind its API certificate, so that tablets
// accept the post by the home's ca.pem as well as by the post's own.

// voucherStep is the step to which a voucher's end is rounded, so that a post needs to store a new one only once a month.
const voucherStep = 30 * 24 * time.Hour

// CanVouch reports whether an authority may have another below it. Those of 1.5.0 and earlier may not.
func CanVouch(authority *x509.Certificate) bool { return authority.MaxPathLen > 0 }

// Vouch signs the voucher for a post's authority, in DER. It lasts at least NodeLife.
func (a *Authority) Vouch(post *x509.Certificate, hosts []string, now time.Time) ([]byte, error) {
	serial, err := newSerial()
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		SerialNumber: serial, RawSubject: post.RawSubject, SubjectKeyId: post.SubjectKeyId,
		NotBefore: a.cert.NotBefore, NotAfter: now.Truncate(voucherStep).Add(voucherStep + NodeLife),
		IsCA: true, BasicConstraintsValid: true, MaxPathLenZero: true,
		KeyUsage: x509.KeyUsageCertSign, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
		// A kind of name for which nothing is listed would be free, so each list begins with a name that no machine has.
		PermittedDNSDomainsCritical: true,
		PermittedDNSDomains:         []string{"invalid"},
		PermittedIPRanges:           []*net.IPNet{rangeOf(net.IPv4zero)},
	}
	for _, host := range hosts {
		if ip := net.ParseIP(host); ip != nil {
			template.PermittedIPRanges = append(template.PermittedIPRanges, rangeOf(ip))
		} else {
			template.PermittedDNSDomains = append(template.PermittedDNSDomains, host)
		}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, a.cert, post.PublicKey, a.key)
	return der, wrap.Error(err, "signing a voucher")
}

// rangeOf returns the range that holds one address.
func rangeOf(ip net.IP) *net.IPNet {
	if short := ip.To4(); short != nil {
		ip = short
	}
	return &net.IPNet{IP: ip, Mask: net.CIDRMask(8*len(ip), 8*len(ip))}
}

// ListVouched returns those of the hosts that a voucher names.
func ListVouched(voucher *x509.Certificate, hosts []string) []string {
	return slices.DeleteFunc(slices.Clone(hosts), func(host string) bool {
		hasAddress := func(r *net.IPNet) bool { return r.IP.String() == host }
		return !slices.Contains(voucher.PermittedDNSDomains, host) && !slices.ContainsFunc(voucher.PermittedIPRanges, hasAddress)
	})
}

// RenewVouchers returns the vouchers that a post keeps once its home has sent fresh ones. A held one stays if the fresh one says the same.
// It also stays, until its end, if an authority has signed it that the home has replaced, since tablets may still have that one alone.
func RenewVouchers(held, fresh [][]byte, own *x509.Certificate, now time.Time) (kept [][]byte) {
	old := ParseVouchers(held)
	for _, voucher := range ParseVouchers(fresh) {
		if i := slices.IndexFunc(old, func(v *x509.Certificate) bool { return describeVoucher(v) == describeVoucher(voucher) }); i >= 0 {
			voucher = old[i]
		}
		kept = append(kept, voucher.Raw)
		old = slices.DeleteFunc(old, func(v *x509.Certificate) bool { return slices.Equal(v.AuthorityKeyId, voucher.AuthorityKeyId) })
	}
	for _, voucher := range old {
		if now.Before(voucher.NotAfter) && slices.Equal(voucher.SubjectKeyId, own.SubjectKeyId) {
			kept = append(kept, voucher.Raw)
		}
	}
	return kept
}

// ParseVouchers returns the vouchers that can be read.
func ParseVouchers(encoded [][]byte) (vouchers []*x509.Certificate) {
	for _, der := range encoded {
		if voucher, err := x509.ParseCertificate(der); err == nil {
			vouchers = append(vouchers, voucher)
		}
	}
	return vouchers
}

func describeVoucher(v *x509.Certificate) string {
	return fmt.Sprint(v.AuthorityKeyId, v.SubjectKeyId, v.PermittedDNSDomains, v.PermittedIPRanges, v.NotAfter.Unix())
}
