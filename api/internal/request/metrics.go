package request

import (
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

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

// The queues that a request can be refused by.
const (
	queueSlots   = "slots"
	queueGallery = "gallery"
	queuePhotos  = "photos"
	queueJobs    = "jobs"
	queueSignIns = "sign_ins"
	queueUploads = "uploads"
	queueOther   = "other"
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
			Help: "Searches and other work refused because the node was busy, by the queue that was full.",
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
	for _, queue := range []string{queueSlots, queueGallery, queuePhotos, queueJobs, queueSignIns, queueUploads, queueOther} {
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

// refuseAsBusy counts and returns the refusal of work that found no place in a queue.
func (m *Metrics) refuseAsBusy(queue string) *Error {
	m.refused.WithLabelValues(queue).Inc()
	detail := "More is waiting than this node takes. Nothing was searched or changed: send it again in a moment."
	return &Error{Code: "overloaded", Detail: detail, isCounted: true}
}

// countOtherRefusal counts the refusals for overload that come from behind the queues, such as from the cluster.
func (m *Metrics) countOtherRefusal(e *Error) {
	if !e.isCounted && (e.Code == "overloaded" || e.Code == watchlist.FaceEngineOverload) {
		m.refused.WithLabelValues(queueOther).Inc()
	}
}
