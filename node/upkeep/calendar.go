package upkeep

import (
	"errors"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster"
	"vigie/internal/metrics"
	"vigie/node/config"
	"vigie/node/feed/upstream"
	"vigie/watchlist"
)

// Calendar confirms the node's date, and knows which certificates and keys end when. It needs no quorum.
type Calendar struct {
	Cluster        *cluster.Node
	Rotation       *Rotation
	Upstream       *upstream.Service
	Settings       func() *config.Settings
	OwnCertificate *OwnCertificate
}

// ConfirmDate ends a doubt about the clock. It refuses with ErrOtherDate, ErrClockJump or ErrDateContradicted.
func (a Calendar) ConfirmDate(day watchlist.PartialDate) error {
	if err := a.CheckDate(day); err != nil {
		return err
	}
	return a.Cluster.Clock.ConfirmClock(day)
}

// CheckDate refuses a day as ConfirmDate would, and changes nothing. A doubt that lasts although a witness is heard is not ended even for a
// moment, since one write in that moment would make the cluster's time leap.
func (a Calendar) CheckDate(day watchlist.PartialDate) error {
	st := a.Cluster.Status()
	hearsWitness := st.ClockOffsetMillis != 0 || a.Cluster.Replica.FSM.Home() != nil && a.Upstream.Puller().Linked()
	if doubt := st.Stamp.Clock; doubt.Machine > doubt.Trusted && hearsWitness {
		return ErrDateContradicted
	}
	_, err := a.Cluster.Clock.MatchDay(day)
	return err
}

// CountEnding counts the active entries that end if the clock in doubt is right.
func (a Calendar) CountEnding(doubt watchlist.ClockDoubt) (n int, _ error) {
	for e, err := range a.Cluster.Registry().EachOutline() {
		if err != nil {
			return 0, err
		}
		if e.Status == watchlist.StatusActive && doubt.MayHaveEnded(e.ExpiresAt) {
			n++
		}
	}
	return n, nil
}

// RegisterMetrics exports the doubt about the clock, and what ends soon.
func (a Calendar) RegisterMetrics(reg prometheus.Registerer) {
	reg.MustRegister(metrics.Collector(func(m metrics.Sampler) {
		m.Flag(
			"vigie_clock_in_doubt", "1 while this node's clock disagrees with the time that it goes by.",
			!a.Cluster.Clock.ClockDoubt().IsZero(),
		)
		counts := map[string]float64{}
		for _, e := range a.ListExpiries() {
			counts[e.Kind]++
		}
		for kind := range expirySources {
			m.Gauge("vigie_expiries", "Certificates and keys that end within 31 days, or have ended.", counts[kind], "kind", kind)
		}
	}))
}

// DescribeCertificateProblem says what is wrong with the organisation's certificate, or returns "".
func (a Calendar) DescribeCertificateProblem() string {
	return a.OwnCertificate.describeProblem(time.Now())
}

// ErrDateContradicted means that a time source contradicts the date that an administrator would confirm.
var ErrDateContradicted = errors.New("a time source contradicts the date")
