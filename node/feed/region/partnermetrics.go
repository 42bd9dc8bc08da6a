package region

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster/registry"
	"vigie/internal/metrics"
	"vigie/node/feed/feedserve"
)

// renewBefore is how long before its expiry the next certificate is asked for.
const renewBefore = 30 * 24 * time.Hour

// signatureDue returns 1 if partners get nothing new, or soon won't, until the offline keys sign. Otherwise it returns
// 0.
func (a Partners) signatureDue(now time.Time) float64 {
	list, err := registry.Partners.List(a.Registry)
	if err != nil || len(list) == 0 {
		return 0
	}
	b, err := registry.Border.Get(a.Registry)
	if err != nil || b.Serial == 0 || b.Next != nil || feedserve.CertifiedUntil(b) < now.Add(renewBefore).UnixMilli() {
		return 1
	}
	return 0
}

// countForked counts the partners that have verified a history that this cluster never signed.
func (a Partners) countForked() (n float64) {
	list, err := registry.Partners.List(a.Registry)
	if err != nil {
		return 0
	}
	for _, p := range list {
		if c, ok := a.Server.Seen(string(p.Card.Country)); ok && c.Another {
			n++
		}
	}
	return n
}

// countOverdueReports counts the hit reports that the entry's owner has not acknowledged in time: those received from
// partners and those sent to partners.
func (a Partners) countOverdueReports(now int64) (received, sent float64) {
	list, err := a.Registry.HitReports()
	if err != nil || len(list) == 0 {
		return 0, 0
	}
	own, err := a.origin()
	if err != nil {
		return 0, 0
	}
	for _, h := range list {
		switch {
		case h.Acknowledges != "" || h.AnsweredAt > 0 || now <= h.Due():
		case h.ID.Origin() == own.Country:
			sent++
		default:
			received++
		}
	}
	return received, sent
}

// RegisterMetrics exports the states of the partner feeds that an operator must act on.
func (a Partners) RegisterMetrics(reg prometheus.Registerer, now func() time.Time) {
	reg.MustRegister(metrics.Collector(func(m metrics.Sampler) {
		m.Gauge("vigie_partner_signature_due",
			"1 while partner countries get nothing new, or won't within 30 days, until the country's offline keys sign.",
			a.signatureDue(now()))
		m.Gauge("vigie_partner_another_history",
			"Partner countries that asked this node and hold a history that this cluster never signed.", a.countForked())
		m.Counter("vigie_partner_retired_key_requests_total",
			"Requests that this node refused from stolen posts, or under keys that a partner has replaced.", float64(a.Server.Attempts()))
		m.Gauge("vigie_feed_mirror_bytes",
			"Memory that this node holds for the feeds to partners and edge posts that it serves, about.", float64(a.Server.Memory()))
		const late = "Reports on encounters that the entry's owner has not acknowledged within 12 hours."
		received, sent := a.countOverdueReports(now().UnixMilli())
		m.Gauge("vigie_hit_reports_late", late, received, "direction", "received")
		m.Gauge("vigie_hit_reports_late", late, sent, "direction", "sent")
	}))
}
