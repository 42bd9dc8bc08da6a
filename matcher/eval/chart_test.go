package eval

import (
	"encoding/xml"
	"math"
	"strings"
	"testing"
)

func TestPointsLieWhereTheAxesSay(t *testing.T) {
	points := []Point{{0, 0}, {0.01, 0}, {0.1, 5}, {math.NaN(), 1}, {1, 10}}
	svg := string(Chart{Title: "a < b", LogX: true, Lines: []Line{{Name: "<script>", Points: points}}}.SVG())
	if err := xml.Unmarshal([]byte(svg), new(struct{})); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`points="70.0,385.0 315.0,210.0 560.0,35.0 "`, ">0.01<", ">10<", "&lt;script&gt;"} {
		if !strings.Contains(svg, want) {
			t.Errorf("%s is missing from\n%s", want, svg)
		}
	}
}

func TestEmptyAndFlatCharts(t *testing.T) {
	if svg := (Chart{LogY: true, Lines: []Line{{Points: []Point{{1, 0}, {2, 0}}}}}).SVG(); svg != nil {
		t.Errorf("a line without a point on the axis gives\n%s", svg)
	}
	if svg := string(Chart{Bars: []Bar{{"none", 0}}}.SVG()); !strings.Contains(svg, ">none<") || strings.Contains(svg, "NaN") {
		t.Errorf("a bar of 0 gives\n%s", svg)
	}
}
