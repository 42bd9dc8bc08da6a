package codes

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"math"

	"vigie/index/face/kernel"
)

// Geometry of the codes.
const (
	Lanes = kernel.Lanes // rows per block of a plane
	Dims  = kernel.Dims  // rotated dimensions that are coded
	// MaxDim is the largest dimension of vectors, padding included. The rounding
	// bounds of DESIGN.md are worked out up to it.
	MaxDim = 4096
)

// Limits of the steps, so that no intermediate result of coding leaves the normal
// range of float32.
const (
	minStep = 1e-9
	maxStep = 1e6
)

// The sums of both levels are in units of which fine make one of the basis.
const (
	fineShift = 12
	fine      = 1 << fineShift
)

// If a row lies within d of a query and within e of its anchor, the squared distance from the
// query to the anchor is ofLimit·d² + ofError·e² at most, since 1/ofLimit + 1/ofError = 1.
// That is (d + e)² where d is 7e, and more elsewhere (DESIGN.md §4).
const (
	ofError = 8.0
	ofLimit = ofError / (ofError - 1)
)

// unitRoundoff is u, half the distance from 1 to the next float32.
const unitRoundoff = 1.0 / (1 << 24)

// tiny is an absolute slack, in distance, above every effect of underflow.
const tiny = 1e-20

// Basis says how vectors of one dimension are coded. It is immutable and safe for
// concurrent use. Exactness never depends on how well it fits the vectors, only
// speed does.
//
// The leading dimensions are in the first plane, more of them in a second one if
// there are two; level 2 alone looks at the rest.
type Basis struct {
	dim       int
	planes    int
	unit      float64          // a squared distance: that of int8 weights without a shift
	biasShift uint32           // log2 of how much finer the biases of the planes are than unit
	unitE8    float32          // unit of the error bytes, a distance
	scale     [Dims]float32    // 8-bit code steps per unit of a rotated coordinate
	offset    [Dims]float32    // code of the rotated coordinate 0
	rows      []float32        // Dims rows of dim values, orthonormal or zero
	id        [16]byte         // of the above
	step      [Dims]float64    // 1/scale: the width of an 8-bit code
	weigh     [Dims]float64    // weight per unit of distance, without a shift
	widen     float64          // upper bound of the rotation's norm
	rotation  *kernel.Rotation // the rows, rounded: what vectors are multiplied with
	perGrain  float64          // error of a rotated vector per unit of the grain that it was rounded to
	perRow    float64          // error of the codes' arithmetic
	coder     kernel.Coder     // what Append needs
}

// Dim returns the dimension of the vectors, a multiple of 16.
func (b *Basis) Dim() int { return b.dim }

// RowBytes is how many bytes a row's codes take: its words and its biases in the
// planes, and its row for level 2.
func (b *Basis) RowBytes() int { return b.planeBytes() + kernel.RowSize(b.planes) }

// The bytes of a row in the first and in the second plane.
const (
	firstBytes  = kernel.FirstBlock / Lanes
	secondBytes = kernel.SecondBlock / Lanes
)

// planeBytes is what level 1 reads of a row at most.
func (b *Basis) planeBytes() int { return firstBytes + (b.planes-1)*secondBytes }

// ID identifies the basis: the leading half of the SHA-256 of its encoding.
func (b *Basis) ID() [16]byte { return b.id }

// finish checks the parameters and works out what follows from them, the bounds
// of all rounding errors in particular (DESIGN.md §3 and §4).
func (b *Basis) finish() error {
	if err := b.check(); err != nil {
		return err
	}
	squares := 0.0
	for p := range Dims {
		b.step[p] = 1 / float64(b.scale[p])
		sq := float64(b.step[p] * b.step[p])
		squares += sq
		b.coder.Square[p] = float32(sq)
		b.weigh[p] = 16 * b.step[p] / b.unit
	}
	b.coder.Scale, b.coder.Offset = b.scale, b.offset
	b.coder.SetPlanes(b.planes)
	if err := b.measure(); err != nil {
		return err
	}
	b.perRow = 272*unitRoundoff*math.Sqrt(squares) + tiny
	sum := sha256.Sum256(b.encode())
	copy(b.id[:], sum[:])
	return nil
}

func within(x, lo, hi float64) bool { return x >= lo && x <= hi } // false for NaN

func (b *Basis) check() error {
	switch {
	case b.dim < 16 || b.dim > MaxDim || b.dim%16 != 0:
		return fmt.Errorf("dimension %d is no multiple of 16 in 16..%d", b.dim, MaxDim)
	case b.planes < 1 || b.planes > kernel.MaxPlanes:
		return fmt.Errorf("%d planes, want 1 or 2", b.planes)
	case b.biasShift > maxShift:
		return fmt.Errorf("the shift of biases is above %d", maxShift)
	case len(b.rows) != Dims*b.dim:
		return fmt.Errorf("%d values in the rotation, want %d", len(b.rows), Dims*b.dim)
	case !within(b.unit, 1e-40, 1e20):
		return errors.New("the unit of level 1 is out of range")
	case !within(float64(b.unitE8), 1e-15, 1e10):
		return errors.New("the unit of the error bytes is out of range")
	}
	for p := range Dims {
		if !within(float64(b.scale[p]), 15.9/maxStep, 16.1/minStep) {
			return errors.New("a step is out of range")
		}
		if !within(float64(b.offset[p]), -1e31, 1e31) {
			return errors.New("an offset is out of range")
		}
	}
	return nil
}

// measure rounds the rotation, and bounds its norm and the errors of computing with it.
// No use is made of how it was found.
func (b *Basis) measure() error {
	for _, v := range b.rows {
		if !within(float64(v), -kernel.MaxStretch, kernel.MaxStretch) {
			return errors.New("a value of the rotation is out of range")
		}
	}
	b.rotation = kernel.NewRotation(b.rows, b.dim)
	stretch := b.rotation.Stretch()
	if stretch > kernel.MaxStretch {
		return errors.New("the rotation is not orthonormal")
	}
	b.widen = math.Sqrt(stretch)*(1+1e-9) + 1e-12
	b.perGrain = 0.51 * math.Sqrt(float64(b.dim)) * b.widen
	return nil
}

// length is a rotated coordinate of dimension d as a length from the centre of the codes.
func (b *Basis) length(d int, z float32) float64 {
	return (float64(z)*float64(b.scale[d]) + float64(b.offset[d]) - 128) * b.step[d]
}
