package codes

import (
	"math"
	"slices"

	"vigie/index/face/kernel"
)

// mixed is how many dimensions mix takes: a part of the first plane.
const mixed = kernel.FirstDims / 2

// mix turns principal directions, from one on, within the space that they span, so that
// all have the same spread: then one scale suits the weights of all. Distances in that space
// and the sum of the squared steps stay what they were.
func (p *plan) mix(from int) {
	axes := slices.Clone(p.axes[from*p.dim:][:mixed*p.dim])
	mean, variance := slices.Clone(p.mean[from:from+mixed]), 0.0
	for _, s := range p.sigma[from : from+mixed] {
		variance += s * s / mixed
	}
	for i := range mixed {
		axis, middle := make([]float64, p.dim), 0.0
		for j := range mixed {
			share := hadamard(i, j) / math.Sqrt(mixed)
			middle += share * mean[j]
			for k := range axis {
				axis[k] += share * float64(axes[j*p.dim+k])
			}
		}
		for k, v := range axis {
			p.axes[(from+i)*p.dim+k] = float32(v)
		}
		p.mean[from+i], p.sigma[from+i] = middle, math.Sqrt(variance)
	}
}

// hadamard is an entry, 1 or -1, of a matrix of 20 rows that are orthogonal to each other
// (Paley 1933, for the prime 19).
func hadamard(i, j int) float64 {
	const prime = mixed - 1
	if i == prime || j == prime {
		return 1
	}
	for root := 1; root < prime; root++ {
		if (i+root*root)%prime == j {
			return 1
		}
	}
	return -1
}
