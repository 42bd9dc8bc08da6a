package request

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/sync/semaphore"

	"vigie/watchlist"
)

// Metrics are the API's counters. Their labels are operations, status codes, problem codes and stages, and never a person, an entry
// or an address.
type Metrics struct {
	requests      *prometheus.CounterVec
	seconds       *prometheus.HistogramVec
	inFlight      prometheus.Gauge
	stages        *prometheus.HistogramVec
	candidates    prometheus.Histogram
	refused       *prometheus.CounterVec
	Logins        *prometheus.CounterVec
	denied        *prometheus.CounterVec
	auditFailures prometheus.Counter
	panics        prometheus.Counter
}

// The queues that a search can be refused by.
const (
	queueSlots   = "slots"
	queueGallery = "gallery"
)

// NewMetrics registers the API's counters.
func NewMetrics(reg prometheus.Registerer) (*Metrics, error) {
	m := &Metrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "vigie_http_requests_total", Help: "Requests by operation and status.",
		}, []string{"operation", "status"}),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "vigie_http_request_seconds", Help: "Time from header to answer.", Buckets: prometheus.ExponentialBuckets(0.001, 2, 16),
		}, []string{"operation"}),
		inFlight: prometheus.NewGauge(prometheus.GaugeOpts{Name: "vigie_http_requests_in_flight", Help: "Requests being served."}),
		stages: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name: "vigie_match_stage_seconds", Help: "Time of one stage of a match.", Buckets: prometheus.ExponentialBuckets(0.0001, 2, 18),
		}, []string{"stage"}),
		candidates: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name: "vigie_match_candidates", Help: "Candidates per lead.", Buckets: []float64{0, 1, 2, 5, 10, 20, 50},
		}),
		refused: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "vigie_searches_refused_total",
			Help: "Matches and replays refused because the node was busy: no slot in time, or the gallery's queue was full.",
		}, []string{"queue"}),
		Logins: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "vigie_logins_total", Help: "Sign-ins by outcome."},
			[]string{"outcome"}),
		denied: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "vigie_http_denied_total", Help: "Requests refused by the guard, by problem.",
		}, []string{"code"}),
		auditFailures: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "vigie_audit_failures_total", Help: "Answers withheld because the audit log could not be written.",
		}),
		panics: prometheus.NewCounter(prometheus.CounterOpts{Name: "vigie_http_panics_total", Help: "Requests that panicked."}),
	}
	for _, queue := range []string{queueSlots, queueGallery} {
		m.refused.WithLabelValues(queue) // from 0, so that the first one is seen as an increase
	}
	var errs []error
	for _, c := range []prometheus.Collector{
		m.requests, m.seconds, m.inFlight, m.stages, m.candidates, m.refused, m.Logins, m.denied, m.auditFailures, m.panics,
	} {
		errs = append(errs, reg.Register(c))
	}
	if err := errors.Join(errs...); err != nil {
		return nil, fmt.Errorf("register the API metrics: %w", err)
	}
	return m, nil
}

// beginRequest counts a request as in flight. The returned function counts it as answered.
func (m *Metrics) beginRequest(c *Call) func(status int) {
	m.inFlight.Inc()
	return func(status int) {
		m.inFlight.Dec()
		m.requests.WithLabelValues(c.operationID(), strconv.Itoa(status)).Inc()
		m.seconds.WithLabelValues(c.operationID()).Observe(time.Since(c.arrived).Seconds())
	}
}

// ObserveLead counts a lead's candidates and the time of its stages.
func (m *Metrics) ObserveLead(l *watchlist.Lead) {
	m.candidates.Observe(float64(len(l.Candidates)))
	for _, s := range l.Stages {
		m.stages.WithLabelValues(s.Stage).Observe(float64(s.Micros) / 1e6)
	}
}

// Slots limits how many searches and photo readings run at once.
type Slots struct {
	Metrics *Metrics
	// Free counts the free slots, and Timeout bounds the wait for one.
	Free    *semaphore.Weighted
	Timeout time.Duration
}

// busyDetail is the answer to a search that found no slot, or no place in the gallery's queue.
const busyDetail = "More searches are waiting than this node takes. Nothing was searched: send it again in a moment."

// Run waits for a free slot and runs a search in it, whatever its number of photos. A search that can't have its turn is
// counted and refused.
func (s *Slots) Run(ctx context.Context, search func() error) error {
	sctx, cancel := context.WithTimeout(ctx, s.Timeout)
	defer cancel()
	if err := s.Free.Acquire(sctx, 1); err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		s.Metrics.refused.WithLabelValues(queueSlots).Inc()
		return FailDetail("overloaded", busyDetail)
	}
	defer s.Free.Release(1)
	err := search()
	if errors.Is(err, watchlist.ErrOverloaded) {
		s.Metrics.refused.WithLabelValues(queueGallery).Inc()
		return FailDetail("overloaded", busyDetail)
	}
	return err
}
