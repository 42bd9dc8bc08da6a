package server

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"

	"vigie/index/text"
)

// TestTextMetrics gives every field another number and looks for each.
func TestTextMetrics(t *testing.T) {
	reg := prometheus.NewPedanticRegistry()
	st := text.Status{Ready: true, Entries: 11, Applied: 12, Lag: 13, Waiting: 14, Failures: 15}
	if err := reg.Register(textCollector{func() text.Status { return st }}); err != nil {
		t.Fatal(err)
	}
	families, err := reg.Gather()
	if err != nil {
		t.Fatal(err)
	}
	got := map[string]float64{}
	for _, f := range families {
		m := f.GetMetric()[0]
		got[strings.TrimPrefix(f.GetName(), "vigie_text_index_")] = m.GetGauge().GetValue() + m.GetCounter().GetValue()
	}
	want := map[string]float64{"ready": 1, "entries": 11, "applied_index": 12, "lag": 13, "waiting": 14, "failures_total": 15}
	if d := cmp.Diff(want, got); d != "" {
		t.Errorf("metrics (-want +got):\n%s", d)
	}
}
