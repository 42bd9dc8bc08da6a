package kernel

import (
	"math"
	"math/rand/v2"
	"testing"

	"vigie/internal/testkit"
)

// randomRotation has rows whose norm is as large as MaxStretch allows, and values of one
// size if flat. It need not be orthogonal for Rotate.
func randomRotation(r *rand.Rand, dim int, flat bool) *Rotation {
	rows := make([]float32, Dims*dim)
	for row := range Dims {
		v, square := rows[row*dim:][:dim], 0.0
		for i := range v {
			if v[i] = float32(r.NormFloat64()); flat {
				v[i] = float32(1 - 2*r.IntN(2))
			}
			square += float64(v[i] * v[i])
		}
		for i := range v {
			v[i] *= float32(math.Sqrt(MaxStretch / square))
		}
	}
	return NewRotation(rows, dim)
}

// TestRotateIsWithinItsGrain holds each product to float64, and all Sets to the same bits.
// A vector along a flat row makes the largest sum that there can be.
func TestRotateIsWithinItsGrain(t *testing.T) {
	testkit.SkipInShortRace(t)
	eachSet(t, func(t *testing.T, s *Set) {
		r := rand.New(rand.NewPCG(5, 6))
		for _, dim := range []int{16, 32, 48, 128, 144, 512, 4096} {
			for round := range 20 {
				rotation, x := randomRotation(r, dim, round%2 == 0), make([]float32, dim)
				scale := math.Exp2(float64(r.IntN(260) - 150))
				for i := range x {
					if x[i] = float32(scale * r.NormFloat64()); round%4 == 0 {
						x[i] = float32(scale * rotation.At(round, i))
					}
				}
				var z, portable [Dims]float32
				grain := s.Rotate(x, rotation, &z)
				if (&Set{}).Rotate(x, rotation, &portable) != grain || z != portable {
					t.Fatalf("dimension %d: %v, portable %v", dim, z, portable)
				}
				for row, got := range z {
					want, sizes := 0.0, 0.0
					for i, v := range x {
						want += float64(v) * rotation.At(row, i)
						sizes += math.Abs(rotation.At(row, i))
					}
					if math.Abs(float64(got)-want) > 0.501*grain*sizes+math.Abs(want)*3.1/(1<<24) {
						t.Fatalf("dimension %d, row %d: %v, want %v with a grain of %v", dim, row, got, want, grain)
					}
				}
			}
		}
	})
}

func TestRotateFindsTheLargest(t *testing.T) {
	eachSet(t, func(t *testing.T, s *Set) {
		const dim = 64
		rotation := randomRotation(rand.New(rand.NewPCG(1, 1)), dim, false)
		for i := range dim {
			for v, want := range map[float64]float64{
				-2: 2. * 8 / longest, 0: 1e-25, 1e-40: 1e-25, math.Inf(-1): math.Inf(1), math.NaN(): math.Inf(1),
			} {
				x := make([]float32, dim)
				x[i] = float32(v)
				if grain := s.Rotate(x, rotation, &[Dims]float32{}); grain != want && !(math.Abs(grain/want-1) < 1e-6) {
					t.Fatalf("%v at %d: a grain of %v, want %v", v, i, grain, want)
				}
			}
		}
	})
}

func TestStretch(t *testing.T) {
	rows := make([]float32, Dims*16)
	rows[0], rows[16+1], rows[79*16], rows[79*16+1] = 1, 1, -0.6, 0.8
	if got := NewRotation(rows, 16).Stretch(); math.Abs(got-2.4) > 1e-4 {
		t.Errorf("%v, want 0.6 + 0.8 + 1", got)
	}
}
