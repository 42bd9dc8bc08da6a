package eval

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"vigie/models/calibrate"
)

// twoSides is a population of 8 dimensions: two groups that differ in mean and
// size, variance in the first axes only.
func twoSides() *Population {
	p := &Population{dim: 8, between: make([]float32, 64), within: make([]float32, 64)}
	for k, sd := range []float32{0.8, 0.5, 0.3, 0.1} {
		p.between[k*8+k] = sd
		p.within[k*8+(k+1)] = sd / 4
	}
	a, b := make([]float32, 8), make([]float32, 8)
	a[7], b[7], b[0] = 2, 1, 3
	p.groups = []group{{mean: a, scale: 1, upTo: 0.5}, {mean: b, scale: 0.5, upTo: 1}}
	return p
}

func enrol(t *testing.T, c *Crowd, first, people, per int) []float32 {
	t.Helper()
	out := make([]float32, people*per*c.p.dim)
	if err := c.Enrol(first, per, out); err != nil {
		t.Fatal(err)
	}
	return out
}

func TestEnrolInPartsGivesTheSamePeople(t *testing.T) {
	c := twoSides().Crowd(1)
	whole := enrol(t, c, 0, 1000, 2)
	parts := append(enrol(t, c, 0, 512, 2), enrol(t, c, 512, 488, 2)...)
	if !slices.Equal(whole, parts) {
		t.Error("the crowd depends on how it is cut")
	}
	if slices.Equal(whole, enrol(t, twoSides().Crowd(2), 0, 1000, 2)) {
		t.Error("another seed gives the same people")
	}
	if err := c.Enrol(3, 2, whole); err == nil {
		t.Error("a start within a block must be refused")
	}
	if err := c.Enrol(0, 2, whole[:5]); err == nil {
		t.Error("a part of a template must be refused")
	}
}

func TestAnotherIsANewPhotoOfThePerson(t *testing.T) {
	c := twoSides().Crowd(4)
	all := enrol(t, c, 0, 600, 1)
	people := []int{0, 5, 255, 256, 599, 5}
	for i, photo := range c.Another(people, 0) {
		own := Distance(photo, all[people[i]*8:people[i]*8+8])
		if own == 0 || own > 1.2 {
			t.Errorf("person %d: the new photo lies %.2f from the enrolled one", people[i], own)
		}
	}
	a, b := c.Another(people, 0), c.Another(people, 1)
	if !slices.Equal(a[1], a[5]) || slices.Equal(a[1], b[1]) {
		t.Error("the photo must depend on person and take alone")
	}
}

// TestFitRecoversThePopulation fits a crowd and compares means, sizes and the
// distances of the fitted population with the original's.
func TestFitRecoversThePopulation(t *testing.T) {
	p := twoSides()
	crowd := p.Crowd(9)
	x := enrol(t, crowd, 0, 4000, 2)
	groups := []calibrate.Group{{Name: calibrate.DefaultAnchor}, {Name: "b"}, {Name: "c"}}
	for i := range 4000 {
		g := &groups[0]
		if x[i*16+7] < 1.5 { // the groups' means differ there, and nothing else
			g = &groups[1+i%2]
		}
		for k := range 2 {
			if k == 1 && i%3 > 0 {
				continue // one person in three has a mate
			}
			g.Samples = append(g.Samples, calibrate.Sample{Person: fmt.Sprint(i), Template: x[i*16+k*8 : i*16+k*8+8]})
		}
	}
	fit, err := FitPopulation(groups)
	if err != nil {
		t.Fatal(err)
	}
	size := func(p *Population, g int) float64 {
		return float64(p.groups[g].scale) * Distance(p.between, make([]float32, 64))
	}
	for g := range 2 {
		if d := Distance(fit.groups[g].mean, p.groups[g].mean); d > 0.1 {
			t.Errorf("group %d: the mean lies %.3f off", g, d)
		}
		if r := size(fit, g) / size(p, g); math.Abs(r-1) > 0.05 {
			t.Errorf("group %d: between-person size is %.3f of the original", g, r)
		}
	}
	want, err := p.Measure(3, 20000, 1)
	if err != nil {
		t.Fatal(err)
	}
	got, err := fit.Measure(3, 20000, 1)
	if err != nil {
		t.Fatal(err)
	}
	if math.Abs(got.Mated/want.Mated-1) > 0.05 || math.Abs(got.Impostor/want.Impostor-1) > 0.05 || math.Abs(got.FMR[0].FMR/want.FMR[0].FMR-1) > 0.15 {
		t.Errorf("the fitted population measures %+v, the original %+v", got, want)
	}
}

func TestFitRefusesTooFewMates(t *testing.T) {
	g := calibrate.Group{Name: "a"}
	for i := range 50 {
		g.Samples = append(g.Samples, calibrate.Sample{Person: fmt.Sprint(i), Template: make([]float32, 8)})
	}
	if _, err := FitPopulation([]calibrate.Group{g}); err == nil {
		t.Error("a fit without mates must fail")
	}
	if _, err := FitPopulation(nil); err == nil {
		t.Error("a fit without templates must fail")
	}
}
