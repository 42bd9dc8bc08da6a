package server

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// dueBefore is how long before its end the next certificate is asked for.
const dueBefore = 30 * 24 * time.Hour

// signatureDue is 1 while partners get nothing new, or soon won't, for want of a signature
// of the offline keys; 0 without partners.
func (d partnerDesk) signatureDue() float64 {
	list, err := d.reg.Partners()
	if err != nil || len(list) == 0 {
		return 0
	}
	b, err := d.reg.Border()
	if err != nil || b.Serial == 0 || certifiedUntil(b) < time.Now().Add(dueBefore).UnixMilli() {
		return 1
	}
	return 0
}

// anotherHistory counts the partners that have verified what this cluster never signed.
func (d partnerDesk) anotherHistory() (n float64) {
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

// forged shows to Prometheus that somebody else speaks for this country.
func (d partnerDesk) forged() prometheus.Collector {
	return prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "vigie_partner_another_history", Help: "Partner countries that asked this node and hold a history that this cluster never signed.",
	}, d.anotherHistory)
}

// metrics shows to Prometheus what an operator must act on.
func (d partnerDesk) metrics() prometheus.Collector {
	return prometheus.NewGaugeFunc(prometheus.GaugeOpts{
		Name: "vigie_partner_signature_due", Help: "1 while partner countries get nothing new, or won't within 30 days, until the country's offline keys sign.",
	}, d.signatureDue)
}

// unanswered counts the reports on encounters that their owner should have acknowledged:
// those of partners on entries here, and those from here on partners' entries.
func (d partnerDesk) unanswered() (received, sent float64) {
	list, err := d.reg.HitReports()
	if err != nil || len(list) == 0 {
		return 0, 0
	}
	own, err := d.own()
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

// late shows them to Prometheus.
func (d partnerDesk) late() []prometheus.Collector {
	gauge := func(direction string, count func() float64) prometheus.Collector {
		return prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "vigie_hit_reports_late", Help: "Reports on encounters that the entry's owner has not acknowledged within 12 hours.", ConstLabels: prometheus.Labels{"direction": direction},
		}, count)
	}
	return []prometheus.Collector{
		gauge("received", func() float64 { n, _ := d.unanswered(); return n }),
		gauge("sent", func() float64 { _, n := d.unanswered(); return n }),
	}
}
