package webhook

import (
	"slices"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/watchlist"
)

// Summary counts what needs an administrator's attention. It is the same on every node, and up to 30 seconds old.
type Summary struct {
	// SetAside counts the refused messages that nobody has cleared.
	SetAside int
	// Disabled counts the webhooks whose receiver has said that it is gone.
	Disabled int
	// Failing counts the other webhooks whose receiver does not take its next message.
	Failing int
}

// Summarize sums up the state of the stored webhooks.
func Summarize(hooks []watchlist.Webhook) (s Summary) {
	for i := range hooks {
		w := &hooks[i]
		s.SetAside += len(w.SetAside) + w.GivenUp
		if w.Disabled() {
			s.Disabled++
		} else if w.Fault != "" {
			s.Failing++
		}
	}
	return s
}

// metrics holds the gauges, each of which is labelled with a webhook's name.
type metrics struct {
	faulty, setAside, disabled *prometheus.GaugeVec
	// shown lists the webhooks of the last call of show.
	shown []string
}

func newMetrics(reg prometheus.Registerer) metrics {
	gauge := func(name, help string) *prometheus.GaugeVec {
		g := prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: name, Help: help}, []string{"webhook"})
		reg.MustRegister(g)
		return g
	}
	return metrics{
		faulty:   gauge("vigie_webhook_faulty", "1 where a webhook's receiver did not take its last message, by its name, on the leader."),
		setAside: gauge("vigie_webhook_set_aside", "Messages that a webhook's receiver refused and that nobody has cleared, by its name."),
		disabled: gauge("vigie_webhook_disabled", "1 where a webhook gets nothing because its receiver answered 410 Gone, by its name."),
	}
}

// show sets the gauges that every node derives from the stored webhooks.
func (m *metrics) show(hooks []watchlist.Webhook) {
	var names []string
	for i := range hooks {
		s := Summarize(hooks[i : i+1])
		m.setAside.WithLabelValues(hooks[i].Name).Set(float64(s.SetAside))
		m.disabled.WithLabelValues(hooks[i].Name).Set(float64(s.Disabled))
		names = append(names, hooks[i].Name)
	}
	for _, name := range m.shown {
		if !slices.Contains(names, name) {
			m.setAside.DeleteLabelValues(name)
			m.disabled.DeleteLabelValues(name)
		}
	}
	m.shown = names
}

func countIf(b bool) float64 {
	if b {
		return 1
	}
	return 0
}
