package kernel

import "math"

const (
	// unity stands for 1 in a Rotation.
	unity = math.MaxInt16
	// longest is the norm that a vector has at most when it is made whole numbers: its
	// product with a row of a norm of unity·√MaxStretch fits int32.
	longest = 63000
	// MaxStretch is the largest Stretch with which no sum of Rotate wraps around.
	MaxStretch = 1.01
)

// A Rotation is Dims rows of multiples of 1/32767 in -1 … 1. As int16, those for 128
// dimensions stay in a first-level cache. It is immutable and safe for concurrent use.
type Rotation struct {
	dim   int
	pairs []int16 // for each two dimensions, their values in all rows
}

// NewRotation rounds Dims rows of dim values in -1 … 1, and cuts others to that range. dim
// is a positive multiple of 16.
func NewRotation(rows []float32, dim int) *Rotation {
	if dim <= 0 || dim%16 != 0 || len(rows) != Dims*dim {
		panic("kernel: a rotation of another shape")
	}
	r := &Rotation{dim, make([]int16, Dims*dim)}
	for at, v := range rows {
		r.pairs[place(at/dim, at%dim)] = int16(math.Round(unity * float64(max(-1, min(1, v)))))
	}
	return r
}

func place(row, i int) int { return i/2*2*Dims + 2*row + i%2 }

// At returns value i of a row.
func (r *Rotation) At(row, i int) float64 { return float64(r.pairs[place(row, i)]) / unity }

// Stretch returns the largest sum of the sizes of a row's products with all rows, exact but
// for one rounding. By Gershgorin's theorem no squared length grows by more than that factor.
func (r *Rotation) Stretch() float64 {
	var most int64
	for row := range Dims {
		var products [Dims]int64
		for at := 0; at < len(r.pairs); at += 2 * Dims {
			v := (*[2 * Dims]int16)(r.pairs[at:])
			a, b := int64(v[2*row]), int64(v[2*row+1])
			for other := range products {
				products[other] += a*int64(v[2*other]) + b*int64(v[2*other+1])
			}
		}
		var sum int64
		for _, p := range products {
			sum += max(p, -p)
		}
		most = max(most, sum)
	}
	return float64(most) / (unity * unity)
}

// Rotate writes the products of x, of the Rotation's dimension, with its rows to z. Its
// Stretch must be MaxStretch or less.
//
// x is first rounded to multiples of a grain, which is returned: about √len(x)/63000 of its
// largest size, 10⁻²⁵ at least. No value moves by more than 0.501 of it. The products are
// exact but for three roundings to float32, and may overflow. If x is not finite, the grain
// is +Inf and z is 0.
func (s *Set) Rotate(x []float32, r *Rotation, z *[Dims]float32) (grain float64) {
	if len(x) != r.dim {
		panic("kernel: a vector of another dimension")
	}
	size := float64(math.Float32frombits(s.largest(x)))
	if !(size <= math.MaxFloat32) {
		*z = [Dims]float32{}
		return math.Inf(1)
	}
	by := float32(min(longest/(math.Sqrt(float64(r.dim))*size), 1e25))
	grain = 1 / float64(by)
	s.rotate(x, r.pairs, by, float32(grain/unity), z)
	return grain
}

// largestPortable gives the bits of the largest size; those of a NaN are above all others.
func largestPortable(x []float32) (bits uint32) {
	for _, v := range x {
		bits = max(bits, math.Float32bits(v)&math.MaxInt32)
	}
	return bits
}

func rotatePortable(x []float32, pairs []int16, by, back float32, z *[Dims]float32) {
	whole := func(v float32) int32 { return int32(math.RoundToEven(float64(float32(v * by)))) }
	var sums [Dims]int32
	for i := 0; i < len(x); i += 4 {
		a, b, c, d := whole(x[i]), whole(x[i+1]), whole(x[i+2]), whole(x[i+3])
		u, v := (*[2 * Dims]int16)(pairs[i*Dims:]), (*[2 * Dims]int16)(pairs[(i+2)*Dims:])
		for row := range sums {
			sums[row] += a*int32(u[2*row]) + b*int32(u[2*row+1]) + c*int32(v[2*row]) + d*int32(v[2*row+1])
		}
	}
	for row, sum := range sums {
		z[row] = float32(sum) * back
	}
}
