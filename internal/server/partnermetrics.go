package server

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// renewBefore is how long before its expiry the next certificate is asked for.
const renewBefore = 30 * 24 * time.Hour

// signatureDue returns 1 if partners get nothing new, or soon won't, until the offline keys sign. Otherwise it returns
// 0.
func (d partnerAdapter) signatureDue() float64 {
	list, err := d.reg.Partners()
	if err != nil || len(list) == 0 {
		return 0
	}
	b, err := d.reg.Border()
	if err != nil || b.Serial == 0 || certifiedUntil(b) < time.Now().Add(renewBefore).UnixMilli() {
		return 1
	}
	return 0
}

// countForked counts the partners that have verified a history that this cluster never signed.
func (d partnerAdapter) countForked() (n float64) {
	list, err := d.reg.Partners()
	if err != nil {
		return 0
	}
	for _, p := range list {
		if c, ok := d.server.Seen(string(p.Card.Country)); ok && c.Another {
			n++
		}
	}
	return n
}

// countOverdueReports counts the hit reports that the entry's owner has not acknowledged in time: those received from
// partners and those sent to partners.
func (d partnerAdapter) countOverdueReports() (received, sent float64) {
	list, err := d.reg.HitReports()
	if err != nil || len(list) == 0 {
		return 0, 0
	}
	own, err := d.origin()
	if err != nil {
		return 0, 0
	}
	now := time.Now().UnixMilli()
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

// registerMetrics exports the states of the partner feeds that an operator must act on.
func (d partnerAdapter) registerMetrics(reg prometheus.Registerer) {
	reg.MustRegister(collector(func(m sampler) {
		m.gauge("vigie_partner_signature_due",
			"1 while partner countries get nothing new, or won't within 30 days, until the country's offline keys sign.", d.signatureDue())
		m.gauge("vigie_partner_another_history",
			"Partner countries that asked this node and hold a history that this cluster never signed.", d.countForked())
		m.gauge("vigie_feed_mirror_bytes",
			"Memory that this node holds for the feeds to partners and edge posts that it serves, about.", float64(d.server.Memory()))
		const late = "Reports on encounters that the entry's owner has not acknowledged within 12 hours."
		received, sent := d.countOverdueReports()
		m.gauge("vigie_hit_reports_late", late, received, "direction", "received")
		m.gauge("vigie_hit_reports_late", late, sent, "direction", "sent")
	}))
}
