package upkeep

import (
	"cmp"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"slices"
	"time"

	"vigie/cluster/registry"
	"vigie/internal/texts"
	"vigie/node/account"
	"vigie/node/feed/feedserve"
	"vigie/watchlist"
	"vigie/watchlist/feed"
)

// expirySources finds, by kind, everything whose end stops work. Accounts and partners' cards have no end, and the cluster issues
// its certificate for the API daily. The map is only read.
var expirySources = map[string]func(Calendar) ([]Expiry, error){
	"authority":           Calendar.findAuthorityEnd,
	"node_certificate":    Calendar.findNodeEnd,
	"country_certificate": Calendar.findCountryEnd,
	"partner_certificate": Calendar.findPartnerEnds,
	"api_key":             Calendar.findKeyEnds,
	"provider_authority":  Calendar.findProviderEnd,
	"api_certificate": func(a Calendar) ([]Expiry, error) {
		return []Expiry{{At: a.OwnCertificate.readEnd()}}, nil
	},
}

// ListExpiries returns the ends that are due to be announced, the earliest first. A clock in doubt may be right, so what would end by it is
// announced too.
func (a Calendar) ListExpiries() (out []Expiry) {
	horizon := time.UnixMilli(max(a.Cluster.Now().UnixMilli(), a.Cluster.Clock.ClockDoubt().Machine)).Add(watchlist.ExpiryNotice)
	for kind, find := range expirySources {
		found, err := find(a)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			a.Cluster.Log.Warn("the end of a certificate or key could not be read", "kind", kind, "error", err)
		}
		for _, e := range found {
			if e.Kind = kind; e.At.UnixMilli() > 0 && !e.At.After(horizon) {
				out = append(out, e)
			}
		}
	}
	slices.SortFunc(out, func(x, y Expiry) int {
		return cmp.Or(x.At.Compare(y.At), cmp.Compare(x.Kind+x.Name, y.Kind+y.Name))
	})
	return out
}

func (a Calendar) findAuthorityEnd() ([]Expiry, error) {
	authority, err := a.Rotation.Authority()
	if len(authority.Certificates) == 0 {
		return nil, err
	}
	return []Expiry{{At: authority.Certificates[0].NotAfter}}, err
}

// findNodeEnd leaves out a certificate that ends only because its authority does.
func (a Calendar) findNodeEnd() ([]Expiry, error) {
	st := a.Cluster.Status()
	authority, err := a.findAuthorityEnd()
	if len(authority) > 0 && authority[0].At.UnixMilli() == st.CertificateEnds {
		return nil, err
	}
	return []Expiry{{Name: st.Name, At: time.UnixMilli(st.CertificateEnds)}}, err
}

func (a Calendar) findCountryEnd() ([]Expiry, error) {
	border, err := registry.Border.Get(a.Cluster.Registry())
	return []Expiry{{At: time.UnixMilli(feedserve.CertifiedUntil(border))}}, err
}

// findPartnerEnds returns when the last certified feed key of each partner ends.
func (a Calendar) findPartnerEnds() (out []Expiry, _ error) {
	all, failed := registry.ReceivedFeeds.List(a.Cluster.Registry())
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
		out = append(out, Expiry{Name: string(list.Origin), At: time.UnixMilli(end)})
	}
	return out, failed
}

// findKeyEnds leaves out the keys that nobody misses: those that were revoked, or ended over a month ago.
func (a Calendar) findKeyEnds() (out []Expiry, _ error) {
	keys, err := registry.APIKeys.List(a.Cluster.Registry())
	since := a.Cluster.Now().Add(-watchlist.ExpiryNotice)
	for _, key := range keys {
		if end := time.UnixMilli(key.ExpiresAt); !key.Revoked && end.After(since) {
			out = append(out, Expiry{Name: key.Label, At: end})
		}
	}
	return out, err
}

// findProviderEnd finds when the last of the identity provider's authorities ends.
func (a Calendar) findProviderEnd() ([]Expiry, error) {
	var end time.Time
	for block, rest := pem.Decode([]byte(a.Settings().SignIn.Provider.CA)); block != nil; block, rest = pem.Decode(rest) {
		if cert, err := x509.ParseCertificate(block.Bytes); err == nil && cert.NotAfter.After(end) {
			end = cert.NotAfter
		}
	}
	return []Expiry{{At: end}}, nil
}

// Expiry is the end of a certificate or key.
type Expiry struct {
	// Kind is one of those that the contract lists for Expiry. Name tells several of a kind apart.
	Kind, Name string
	At         time.Time
}

// Describe words the end as it stands at now, with what to do.
func (e Expiry) Describe(now time.Time) texts.Text {
	when := texts.Get("expiring.will")
	if !now.Before(e.At) {
		when = texts.Get("expiring.has")
	}
	if e.Name != "" {
		when = texts.Join(texts.Same(`"`+e.Name+`"`), when)
	}
	return texts.Find("expiry", e.Kind).Fill(when, e.At.UTC().Format(time.DateOnly))
}

// ListTasks has a task for each end that is announced: either for those of this machine, or for those of the country.
func (a Calendar) ListTasks(ofMachine bool) (tasks []Task) {
	now := a.Cluster.Now()
	for _, e := range a.ListExpiries() {
		if slices.Contains([]string{"node_certificate", "api_certificate", "provider_authority"}, e.Kind) != ofMachine {
			continue
		}
		task := NewAdvisedTask(Warning, "expiry_"+e.Kind, e.Name, e.Describe(now))
		if !now.Before(e.At) {
			task.Level = Danger
		}
		if e.Kind == "api_key" {
			task = task.At("accounts/keys").For(account.AccountsManage)
		}
		tasks = append(tasks, task)
	}
	return tasks
}
