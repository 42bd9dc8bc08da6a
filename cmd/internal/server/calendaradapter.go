package server

import (
	"errors"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"vigie/cluster/clock"
	"vigie/internal/backend"
	"vigie/node"
	"vigie/watchlist"
)

// calendarAdapter implements backend.Calendar.
type calendarAdapter struct {
	node *node.Node
	log  *slog.Logger
	// providerEnd is when the configured authority of the identity provider ends, or zero.
	providerEnd time.Time
	ownCert     *ownCertificate
}

// ConfirmDate implements backend.Calendar.
func (a calendarAdapter) ConfirmDate(day watchlist.PartialDate) error {
	if err := a.CheckDate(day); err != nil {
		return err
	}
	return convertClockError(a.node.Cluster.Clock.ConfirmClock(day))
}

// CheckDate implements backend.Calendar. A doubt that lasts although a witness is heard is not ended even for a moment, since one
// write in that moment would make the cluster's time leap.
func (a calendarAdapter) CheckDate(day watchlist.PartialDate) error {
	st := a.node.Cluster.Status()
	hearsWitness := st.ClockOffsetMillis != 0 || a.node.Cluster.Replica.FSM.Home() != nil && a.node.Upstream.Puller().Linked()
	if doubt := st.Stamp.Clock; doubt.Machine > doubt.Trusted && hearsWitness {
		return backend.ErrDateContradicted
	}
	_, err := a.node.Cluster.Clock.MatchDay(day)
	return convertClockError(err)
}

func convertClockError(err error) error {
	switch {
	case errors.Is(err, clock.ErrOtherDate):
		return backend.ErrOtherDate
	case errors.Is(err, clock.ErrClockJump):
		return backend.ErrClockJump
	}
	return err
}

// CountEnding implements backend.Calendar.
func (a calendarAdapter) CountEnding(doubt watchlist.ClockDoubt) (n int, _ error) {
	for e, err := range a.node.Cluster.Registry().EachOutline() {
		if err != nil {
			return 0, err
		}
		if e.Status == watchlist.StatusActive && doubt.MayHaveEnded(e.ExpiresAt) {
			n++
		}
	}
	return n, nil
}

func (a calendarAdapter) registerMetrics(reg prometheus.Registerer) {
	reg.MustRegister(collector(func(m sampler) {
		m.flag(
			"vigie_clock_in_doubt", "1 while this node's clock disagrees with the time that it goes by.",
			!a.node.Cluster.Clock.ClockDoubt().IsZero(),
		)
		counts := map[string]float64{}
		for _, e := range a.ListExpiries() {
			counts[e.Kind]++
		}
		for kind := range expirySources {
			m.gauge("vigie_expiries", "Certificates and keys that end within 31 days, or have ended.", counts[kind], "kind", kind)
		}
	}))
}

// DescribeCertificateProblem says what is wrong with the organisation's certificate, or returns "".
func (a calendarAdapter) DescribeCertificateProblem() string {
	return a.ownCert.describeProblem(time.Now())
}
