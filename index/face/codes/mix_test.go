package codes

import (
	"math"
	"math/rand/v2"
	"testing"

	"vigie/index/face/kernel"
)

// TestMixedPartsFillTheirSteps fits a basis to vectors whose spread falls by a factor of
// three within each part of the first plane. Along every direction of that plane the steps
// are the part's, and the vectors lie around their centre as widely as the steps assume.
func TestMixedPartsFillTheirSteps(t *testing.T) {
	const n, dim = 8000, 48
	r := rand.New(rand.NewPCG(41, 42))
	rows := make([][]float32, n)
	for i := range rows {
		rows[i] = make([]float32, dim)
		for d := range dim {
			rows[i][d] = float32(1 + r.NormFloat64()*math.Pow(3, -float64(d)/mixed))
		}
	}
	b, err := Fit(dim, n, func(i int) []float32 { return rows[i] })
	if err != nil {
		t.Fatal(err)
	}
	for p := range kernel.FirstDims {
		if first := p / mixed * mixed; b.scale[p] != b.scale[first] {
			t.Errorf("direction %d has other steps than %d", p, first)
		}
		square := 0.0
		for _, x := range rows {
			steps := (b.rotated(x, p) - 128) / 16
			square += steps * steps / n
		}
		if got := math.Sqrt(square) * stepPerSigma; math.Abs(got-1) > 0.05 {
			t.Errorf("direction %d: %.2f times the spread that its steps are for", p, got)
		}
	}
}
