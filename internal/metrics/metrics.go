package metrics

import (
	"slices"

	"github.com/prometheus/client_golang/prometheus"
)

// Collector is a prometheus.Collector that reads its values at each scrape. It describes no metric in advance, because
// some labels hold versions that change while the node runs. No metric holds personal data.
type Collector func(Sampler)

// Describe implements prometheus.Collector.
func (Collector) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector.
func (c Collector) Collect(ch chan<- prometheus.Metric) { c(ch) }

// Sampler sends the samples of one scrape. Labels are given as pairs of name and value.
type Sampler chan<- prometheus.Metric

// Gauge sends a value that may go up and down.
func (m Sampler) Gauge(name, help string, value float64, labels ...string) {
	m.send(prometheus.GaugeValue, name, help, value, labels)
}

// Counter sends a value that only grows.
func (m Sampler) Counter(name, help string, value float64, labels ...string) {
	m.send(prometheus.CounterValue, name, help, value, labels)
}

// Flag sends a gauge that is 1 if on is true and 0 otherwise.
func (m Sampler) Flag(name, help string, on bool) {
	value := 0.0
	if on {
		value = 1
	}
	m.Gauge(name, help, value)
}

func (m Sampler) send(kind prometheus.ValueType, name, help string, value float64, pairs []string) {
	labels := prometheus.Labels{}
	for pair := range slices.Chunk(pairs, 2) {
		labels[pair[0]] = pair[1]
	}
	m <- prometheus.MustNewConstMetric(prometheus.NewDesc(name, help, nil, labels), kind, value)
}
