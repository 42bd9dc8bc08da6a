package evalfaces

import (
	"strings"
	"testing"
)

func TestDescribeFurthest(t *testing.T) {
	g := &Growth{Rows: []GrowthRow{
		{Target: 0.01, FPIR: 0.012, Gallery: 100, Probes: 7},
		{Target: 0.01, FPIR: 0.005, Gallery: 200, Probes: 3},
	}}
	const want = "target of 1 %, furthest of all sizes | 50.0 % | 2 sizes; at 200 persons, 3 real probes match |\n"
	if got := g.DescribeFurthest(); !strings.HasSuffix(got, want) {
		t.Errorf("the table is:\n%s", got)
	}
}
