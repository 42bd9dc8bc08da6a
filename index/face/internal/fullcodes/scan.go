package fullcodes

import (
	"math"
	"runtime"

	"vigie/index/face/codes"
	"vigie/index/face/kernel"
)

const (
	// topWeight is what the query's largest value is rounded to.
	topWeight = 127
	// roundingSlack is added to ρ, and pays for all rounding errors.
	roundingSlack = 1e-5
)

// Probe is a query that is ready for scans. It is safe for concurrent use.
type Probe struct {
	multiply multiplier
	// zeroProduct is the product of the weights with the code of the zero vector.
	zeroProduct int32
	// These are the query's parts of the bound: (1 − ρ)‖q‖², 1 − ρ, 2t and 2(1 + ρ)‖q‖.
	constant, perNorm, perProduct, perError float64
}

// NewProbe prepares q for the kernels of k. It returns nil for a query that codes cannot bound.
func NewProbe(q []float32, k *kernel.Set) *Probe {
	squaredNorm, largest := measureVector(q)
	if !isInRange(squaredNorm) {
		return nil
	}
	step := largest / topWeight
	weights := make([]int8, len(q))
	squaredError := 0.0
	var sum int32
	for i, v := range q {
		weights[i] = int8(math.Round(float64(v) / step))
		rest := float64(v) - step*float64(weights[i])
		squaredError += rest * rest
		sum += int32(weights[i])
	}
	rho := math.Sqrt(squaredError/squaredNorm) + roundingSlack
	return &Probe{
		multiply:    newMultiplier(weights, k),
		zeroProduct: zeroCode * sum,
		constant:    (1 - rho) * squaredNorm,
		perNorm:     1 - rho,
		perProduct:  2 * step,
		perError:    2 * (1 + rho) * math.Sqrt(squaredNorm),
	}
}

// Scan appends to out every row of from … to-1 that may lie within limit of the probe, in their order, each with a lower bound
// of its distance. from is a multiple of codes.Lanes.
func (c *Codes) Scan(p *Probe, from, to int, limit float64, out []codes.Survivor) []codes.Survivor {
	defer runtime.KeepAlive(c.region)
	squaredLimit := limit * limit
	var products [blockRows]int32
	for ; from < to; from += blockRows {
		rows := min(blockRows, to-from)
		p.multiply(c.findBlock(from), rows, &products)
		for i, t := range c.terms[from:][:rows] {
			bound := p.constant + p.perNorm*float64(t.squaredNorm) - p.perError*float64(t.codingError)
			bound -= p.perProduct * float64(t.step) * float64(products[i]-p.zeroProduct)
			if bound <= squaredLimit {
				out = append(out, codes.Survivor{Row: uint32(from + i), Lower: float32(math.Sqrt(max(bound, 0)))})
			}
		}
	}
	return out
}
