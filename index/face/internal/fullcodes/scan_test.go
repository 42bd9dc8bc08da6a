package fullcodes

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"vigie/index/face/codes"
	"vigie/index/face/kernel"
)

func drawVector(rng *rand.Rand, dim int, scale float64) []float32 {
	x := make([]float32, dim)
	for i := range x {
		x[i] = float32(rng.NormFloat64() * scale)
	}
	return x
}

func measureDistance(a, b []float32) float64 {
	sum := 0.0
	for i := range a {
		d := float64(a[i]) - float64(b[i])
		sum += d * d
	}
	return math.Sqrt(sum)
}

// computeResidual returns x − x̂. A query in that direction makes the bound tight.
func computeResidual(c *Codes, row int, x []float32) []float32 {
	rest := slices.Clone(x)
	for dim := range rest {
		word := c.findBlock(row)[dim/wordDims*blockRows+row%blockRows]
		code := int(word >> (4 * (dim % wordDims)) & topCode)
		rest[dim] -= c.terms[row].step * float32(code-zeroCode)
	}
	return rest
}

func FuzzScanLosesNothing(f *testing.F) {
	for seed := range uint64(20) {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, seed uint64) {
		rng := rand.New(rand.NewPCG(seed, 1))
		dim := []int{16, 144, 288, 512}[seed%4]
		scales := []float64{1, 1, 1, 0.05, 0, 1e-42, 1e-11, 5e8, 1e37}
		c := New(dim, 2*blockRows)
		var rows, queries [][]float32
		for row := range blockRows + 5 {
			x := drawVector(rng, dim, scales[rng.IntN(len(scales))])
			switch rng.IntN(4) {
			case 0:
				clear(x[1:])
			case 1:
				x = slices.Repeat(x[:1], dim)
			}
			c.Append(x)
			rows = append(rows, x)
			queries = append(queries, x, computeResidual(c, row, x))
		}
		for _, k := range kernel.Available() {
			for _, q := range queries {
				if p := NewProbe(q, k); p != nil {
					checkEachRowPasses(t, c, p, q, rows)
				}
			}
		}
	})
}

// checkEachRowPasses scans once for each row, with the row's own distance as the limit.
func checkEachRowPasses(t *testing.T, c *Codes, p *Probe, q []float32, rows [][]float32) {
	t.Helper()
	for row, x := range rows {
		distance := measureDistance(q, x)
		found := c.Scan(p, 0, len(rows), distance, nil)
		at := slices.IndexFunc(found, func(s codes.Survivor) bool { return int(s.Row) == row })
		if at < 0 || float64(found[at].Lower) > distance {
			t.Fatalf("row %d at a distance of %g is lost, or its bound is too high: %v", row, distance, found)
		}
		if last := found[len(found)-1]; int(last.Row) >= len(rows) {
			t.Fatalf("row %d was never appended", last.Row)
		}
	}
}

func TestScanRulesOutFarRows(t *testing.T) {
	const dim, n = 288, 10 * blockRows
	rng := rand.New(rand.NewPCG(2, 2))
	c := New(dim, n)
	var last []float32
	for range n {
		last = drawVector(rng, dim, 1/math.Sqrt(dim))
		c.Append(last)
	}
	for _, k := range kernel.Available() {
		if found := c.Scan(NewProbe(last, k), blockRows, n, 1, nil); len(found) != 1 || found[0].Row != n-1 {
			t.Errorf("%s finds %v, want the last row alone", k.Name(), found)
		}
	}
}

func TestProductsAreExact(t *testing.T) {
	const dim = codes.MaxDim
	rng := rand.New(rand.NewPCG(3, 3))
	block := make([]uint64, blockRows*dim/wordDims)
	for i := range block {
		block[i] = rng.Uint64()
		if i%blockRows == 7 {
			block[i] = math.MaxUint64
		}
	}
	mixed := make([]int8, dim)
	for i := range mixed {
		mixed[i] = int8(rng.IntN(2*topWeight+1) - topWeight)
	}
	for _, weights := range [][]int8{mixed, slices.Repeat([]int8{topWeight}, dim), slices.Repeat([]int8{-topWeight}, dim)} {
		var want, got [blockRows]int32
		for row := range want {
			for d, w := range weights {
				code := block[d/wordDims*blockRows+row] >> (4 * (d % wordDims)) & topCode
				want[row] += int32(w) * int32(code)
			}
		}
		for _, k := range kernel.Available() {
			newMultiplier(weights, k)(block, blockRows, &got)
			if got != want {
				t.Errorf("%s gives %v, want %v", k.Name(), got, want)
			}
		}
	}
}
