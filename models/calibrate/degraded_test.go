package calibrate

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestSharedConditionMakesStrangersLessAlike(t *testing.T) {
	const dim = 16
	random := rand.New(rand.NewPCG(1, 2))
	var clean, withCopies []Sample
	for person := range 200 {
		s := Sample{Person: string(rune(person)), Template: make([]float32, dim)}
		for i := range s.Template {
			s.Template[i] = float32(random.NormFloat64())
		}
		clean = append(clean, s)
		s.Degraded = [][]float32{slices.Clone(s.Template)}
		s.Degraded[0][0] += 4
		withCopies = append(withCopies, s)
	}
	scoreStrangers := func(learned []Sample) (sum float64) {
		space, err := fitTransform([]Group{{Samples: learned}}, []float64{1}, Part{Dim: dim, Keep: dim, Lambda: Lambda}, 0)
		if err != nil {
			t.Fatal(err)
		}
		for pair := range slices.Chunk(withCopies, 2) {
			a, _ := space.apply(pair[0].Degraded[0])
			b, _ := space.apply(pair[1].Degraded[0])
			sum += dot(a, b)
		}
		return sum
	}
	if before, after := scoreStrangers(clean), scoreStrangers(withCopies); after > before/2 {
		t.Errorf("the scores add up to %v with degraded copies, and to %v without", after, before)
	}
}
