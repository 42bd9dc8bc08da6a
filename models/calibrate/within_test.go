package calibrate

import (
	"math/rand/v2"
	"testing"
)

// Where photos of one person differ mostly in two directions, damping those misses fewer mates among persons that the
// space was not learned from.
func TestDampWithin(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 7))
	in := Input{Model: "a"}
	for _, name := range []string{"others", DefaultAnchor} {
		g := people(r, name, 300, 200, 16, 0.5)
		for _, s := range g.Samples {
			s.Template[14] += float32(2 * r.NormFloat64())
			s.Template[15] += float32(2 * r.NormFloat64())
		}
		in.Groups = append(in.Groups, g)
	}
	measure := func(within float64) float64 {
		in.Parts = []Part{{Model: "a", Dim: 16, Weight: 1, Within: within}}
		tables, _, err := DisjointPool(in, Options{}, 3)
		if err != nil {
			t.Fatal(err)
		}
		s := tables[1].Scores(nil)
		return s.FNMR(s.Threshold(1e-3))
	}
	if plain, damped := measure(0), measure(2); damped > 0.7*plain || plain < 0.05 {
		t.Errorf("FNMR is %.3f with damping and %.3f without", damped, plain)
	}
}
