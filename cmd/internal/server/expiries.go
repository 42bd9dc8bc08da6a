package server

import (
	"cmp"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"os"
	"slices"
	"time"

	"vigie/internal/backend"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// expirySources finds, by kind, everything whose end stops work. Accounts and partners' cards have no end, and the cluster issues
// its certificate for the API daily. The map is only read.
var expirySources = map[string]func(calendarAdapter) ([]backend.Expiry, error){
	"authority":           calendarAdapter.findAuthorityEnd,
	"node_certificate":    calendarAdapter.findNodeEnd,
	"country_certificate": calendarAdapter.findCountryEnd,
	"partner_certificate": calendarAdapter.findPartnerEnds,
	"api_key":             calendarAdapter.findKeyEnds,
	"provider_authority":  func(a calendarAdapter) ([]backend.Expiry, error) { return []backend.Expiry{{At: a.providerEnd}}, nil },
	"api_certificate": func(a calendarAdapter) ([]backend.Expiry, error) {
		return []backend.Expiry{{At: a.ownCert.readEnd()}}, nil
	},
}

// ListExpiries implements backend.Calendar. A clock in doubt may be right, so what would end by it is announced too.
func (a calendarAdapter) ListExpiries() (out []backend.Expiry) {
	horizon := time.UnixMilli(max(a.node.Cluster.Now().UnixMilli(), a.node.Cluster.Clock.ClockDoubt().Machine)).Add(watchlist.ExpiryNotice)
	for kind, find := range expirySources {
		found, err := find(a)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			a.log.Warn("the end of a certificate or key could not be read", "kind", kind, "error", err)
		}
		for _, e := range found {
			if e.Kind = kind; e.At.UnixMilli() > 0 && !e.At.After(horizon) {
				out = append(out, e)
			}
		}
	}
	slices.SortFunc(out, func(x, y backend.Expiry) int {
		return cmp.Or(x.At.Compare(y.At), cmp.Compare(x.Kind+x.Name, y.Kind+y.Name))
	})
	return out
}

func (a calendarAdapter) findAuthorityEnd() ([]backend.Expiry, error) {
	authority, err := a.node.Rotation.Authority()
	if len(authority.Certificates) == 0 {
		return nil, err
	}
	return []backend.Expiry{{At: authority.Certificates[0].NotAfter}}, err
}

// findNodeEnd leaves out a certificate that ends only because its authority does.
func (a calendarAdapter) findNodeEnd() ([]backend.Expiry, error) {
	st := a.node.Cluster.Status()
	authority, err := a.findAuthorityEnd()
	if len(authority) > 0 && authority[0].At.UnixMilli() == st.CertificateEnds {
		return nil, err
	}
	return []backend.Expiry{{Name: st.Name, At: time.UnixMilli(st.CertificateEnds)}}, err
}

func (a calendarAdapter) findCountryEnd() ([]backend.Expiry, error) {
	border, err := a.node.Cluster.Registry().Border()
	return []backend.Expiry{{At: time.UnixMilli(certifiedUntil(border))}}, err
}

// findPartnerEnds returns when the last certified feed key of each partner ends.
func (a calendarAdapter) findPartnerEnds() (out []backend.Expiry, _ error) {
	all, failed := a.node.Cluster.Registry().ReceivedAll()
	for _, list := range all {
		if list.Removed != nil || len(list.Ratchet) == 0 {
			continue
		}
		ratchet, err := feed.DecodeRatchet(list.Ratchet)
		failed = errors.Join(failed, err)
		var end int64
		for _, key := range ratchet.Keys {
			if key.To >= ratchet.Epoch {
				end = max(end, key.Until)
			}
		}
		out = append(out, backend.Expiry{Name: string(list.Origin), At: time.UnixMilli(end)})
	}
	return out, failed
}

// findKeyEnds leaves out the keys that nobody misses: those that were revoked, or ended over a month ago.
func (a calendarAdapter) findKeyEnds() (out []backend.Expiry, _ error) {
	keys, err := a.node.Cluster.Registry().APIKeys()
	since := a.node.Cluster.Now().Add(-watchlist.ExpiryNotice)
	for _, key := range keys {
		if end := time.UnixMilli(key.ExpiresAt); !key.Revoked && end.After(since) {
			out = append(out, backend.Expiry{Name: key.Label, At: end})
		}
	}
	return out, err
}

// readBundleEnd returns when the last certificate of a PEM file ends, or zero.
func readBundleEnd(path string) (end time.Time) {
	text, _ := os.ReadFile(path) // loadProvider reports a file that is needed and can't be read.
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if cert, err := x509.ParseCertificate(block.Bytes); err == nil && cert.NotAfter.After(end) {
			end = cert.NotAfter
		}
	}
	return end
}
