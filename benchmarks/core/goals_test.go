package core

import (
	"strings"
	"testing"

	"vigie/matcher/eval"
)

func TestGoals(t *testing.T) {
	r := &Report{
		Photos: []Query{{What: "small"}, {What: "large"}, {What: "pair"}},
		PhotoPasses: []PhotoPass{
			{What: "small", Latency: eval.Latency{P50: 40, P99: 120}, Ratio: 0.6},
			{What: "pair", Ratio: 0.8},
			{What: "large", Latency: eval.Latency{P50: 130, P99: 140}, Ratio: 0.1},
		},
		RecommendedMB: 340,
		Rates:         []Rate{{OneCore: 10, TwoCores: 18, Ratio: 1.8}},
	}
	got := ""
	for _, g := range goals(r) {
		if g.Reached {
			got += "+"
		} else {
			got += "-"
		}
	}
	if want := "+-+-++--+"; got != want {
		t.Errorf("goals reached: %s instead of %s", got, want)
	}
	r.Goals = goals(r)
	page, details, _ := strings.Cut(r.Markdown(), eval.Details)
	if !strings.Contains(page, "over one | 1.8 x |") || strings.Contains(page, " ms |") ||
		!strings.Contains(details, "| small | 40.0 | 120.0 |") {
		t.Errorf("the report lacks ratios or passes, or repeats a time:\n%s%s", page, details)
	}
}
