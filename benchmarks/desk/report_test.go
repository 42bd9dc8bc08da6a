package desk

import (
	"strings"
	"testing"

	"vigie/benchmarks"
)

// TestGoalsGoByTheWorstRow: a goal is judged by the worst list that it holds for, and never by the
// rows of the earlier release or of dlib alone.
func TestGoalsGoByTheWorstRow(t *testing.T) {
	r := Report{
		Rows: []Row{
			{series: series{Names: namesOfficials}, Entries: 200, Innocent: Count{5, 1000}, Year: Count{97, 100}, FalsePapers: Count{60, 100}},
			{
				series: series{Names: namesUnfitted}, Entries: 2000,
				Innocent: Count{13, 1000}, Year: Count{91, 100}, FalsePapers: Count{90, 100},
			},
			{series: series{Names: namesOfficials, Alone: true}, Entries: 2000, Innocent: Count{30, 1000}, FalsePapers: Count{50, 100}},
			{series: series{Names: namesConcentrated}, Entries: 2000, Innocent: Count{19, 1000}, Year: Count{10, 100}},
			{series: series{Names: namesOfficials, Release: true}, Entries: 200, Innocent: Count{590, 1000}, FalsePapers: Count{70, 100}},
		},
		Speed: Speed{Now: benchmarks.Latency{P50: 3, P99: 20}, Release: benchmarks.Latency{P50: 2.5, P99: 10}},
	}
	for what, want := range map[string]struct {
		value   float64
		reached bool
	}{
		"alerted on, by papers":         {0.013, false},
		"concentrated names, by papers": {0.019, true},
		"with a year, up to 2,000":      {0.91, true},
		"under false papers":            {0.1, false},
		"with a stranger's papers":      {0.6, false},
		"p50":                           {1.2, true},
		"p99":                           {2, false},
	} {
		found := 0
		for _, g := range r.Goals() {
			if !strings.Contains(g.What, what) {
				continue
			}
			if found++; g.Value == nil || *g.Value < want.value-1e-9 || *g.Value > want.value+1e-9 || g.Reached != want.reached {
				t.Errorf("%s: %+v, want %+v", what, g, want)
			}
		}
		if found != 1 {
			t.Errorf("%d goals about %q", found, what)
		}
	}
}
