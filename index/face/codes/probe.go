package codes

import (
	"math"

	"vigie/index/face/kernel"
)

// Probe is a query prepared for the codes of one basis. Between calls of Reset it
// does not change and may be used by several goroutines.
type Probe struct {
	b       *Basis
	turn    uint64 // counts Resets
	weights kernel.Weights
	targets kernel.Targets
	sides   [kernel.MaxPlanes]side // in the dimensions of one plane, and of two
	whole   side                   // in all
	z       [Dims]float32
	at      [Dims]float64 // z as lengths from the centre of the codes
	w       [Dims]int8
}

// side is a query as one of the tests sees it.
type side struct {
	err    float64 // distance from the rotated query to what the weights stand for, bounded
	square float64 // squared norm of what they stand for
	middle float64 // what the centre of the codes contributes to the sum, in units of sums
}

// NewProbe prepares a query of the basis's dimension, padded like the rows, for codes
// that use the kernels of k.
func NewProbe(b *Basis, q []float32, k *kernel.Set) *Probe {
	p := &Probe{}
	p.Reset(b, q, k)
	return p
}

// Reset prepares another query, of the same or another basis, without
// allocating. No other goroutine may use p meanwhile.
func (p *Probe) Reset(b *Basis, q []float32, k *kernel.Set) {
	if len(q) != b.dim {
		panic("codes: a query of another dimension")
	}
	p.b = b
	p.turn++
	slack := b.perGrain*k.Rotate(q, b.rotation, &p.z) + tiny
	for i, z := range p.z {
		p.at[i] = b.length(i, z)
	}
	var shifts [kernel.Parts]uint32
	var t portion
	for part := range shifts {
		finer, bytes := p.finer(part), kernel.InBytes(part, b.planes)
		if part == 0 {
			finer = min(finer, b.biasShift) // so that 16 bits hold the sums of several queries
		}
		p.round(part, finer, math.MaxInt8)
		if bytes {
			finer = p.lighten(part, finer)
		}
		shifts[part] = maxShift - finer
		t.add(p, part, finer, bytes)
		switch _, to := kernel.Part(part); to {
		case kernel.FirstDims:
			p.sides[0] = t.side(slack, t.coarse)
		case kernel.BothDims:
			p.sides[1] = t.side(slack, t.coarse)
		case Dims:
			p.whole = t.side(slack, t.fine)
		}
	}
	p.weights.Set(&p.w, &shifts, fineShift-b.biasShift)
	p.targets.Set(b.planes, &p.w, &shifts, rowBiasShift)
}

// finer is by how many powers of two the weights of a part can be refined without
// one leaving int8.
func (p *Probe) finer(part int) (n uint32) {
	largest := 0.0
	for i, to := kernel.Part(part); i < to; i++ {
		if size := math.Abs(p.at[i]) * p.b.weigh[i]; size > largest {
			largest = size
		}
	}
	for n < maxShift && 2*largest <= math.MaxInt8 {
		largest *= 2
		n++
	}
	return n
}

// round works out the weights of a part, so many powers of two finer than those of the
// basis, and cut to ±most. Any weights will do: their error is taken afterwards.
func (p *Probe) round(part int, finer uint32, most float64) {
	scale := float64(uint32(1) << finer)
	for i, to := kernel.Part(part); i < to; i++ {
		p.w[i] = int8(math.RoundToEven(clamp(p.at[i]*p.b.weigh[i]*scale, -most, most)))
	}
}

// lighten makes the weights of a part coarser until their load is one that all kernels
// take, and returns how much finer than those of the basis they are then.
func (p *Probe) lighten(part int, finer uint32) uint32 {
	from, to := kernel.Part(part)
	for w := p.w[from:to]; kernel.Load(w) > kernel.MaxLoad; {
		if finer == 0 { // a query far from all rows; half of the weights make a load at most
			p.round(part, 0, float64(kernel.MaxLoad/(len(w)/2)))
			break
		}
		finer--
		p.round(part, finer, math.MaxInt8)
	}
	return finer
}

// portion gathers sums over some dimensions.
type portion struct {
	err, square, z float64
	coarse, fine   float64 // what the centre of the codes adds to the sums of level 1 and 2
}

// side rounds up: the sums have a relative error far below 1e-9.
func (t *portion) side(slack, middle float64) side {
	return side{
		err:    math.Sqrt(t.err)*(1+1e-9) + 1e-12*(math.Sqrt(t.z)+math.Sqrt(t.square)) + slack,
		square: t.square,
		middle: middle,
	}
}

// add adds a part whose weights are so many powers of two finer than those of the basis.
func (t *portion) add(p *Probe, part int, finer uint32, bytes bool) {
	scale, weights := float64(uint32(1)<<finer), 0
	for i, to := kernel.Part(part); i < to; i++ {
		z, v := p.at[i], float64(p.w[i])/(p.b.weigh[i]*scale)
		t.err += float64((z - v) * (z - v))
		t.square += float64(v * v)
		t.z += float64(z * z)
		weights += int(p.w[i])
	}
	// Leading and trailing bits are 7½ at the centre. A byte has a low nibble besides.
	centre, sum := 7.5*16, float64(weights<<(maxShift-finer))
	if bytes {
		centre += 7.5
	}
	t.coarse += centre * sum
	t.fine += (centre + 7.5) * sum
}
