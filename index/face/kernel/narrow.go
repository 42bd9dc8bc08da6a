package kernel

import "math"

const (
	// window is how many sums from the threshold on AVX2 can tell from those below when it
	// scans for several queries. They stand in the upper half of the positive int16.
	window = 1 << 14
	// roundedOff is more than such a sum loses, whose unit is that of the biases: two sums
	// of bytes are shifted down to it.
	roundedOff = 2
)

// A narrow is a query of a scan for several with AVX2, and what a run leaves for it. Sums
// are kept in 16 bits, so that window stands for the threshold. Assembly relies on the
// layout.
type narrow struct {
	// weights of two dimensions each: for nibbles and for bytes, the first and the last two
	// of a group, and each group.
	weights [2][2][firstGroups][8]uint32
	under   [16]int16               // what makes window of the threshold
	shifts  [2][2]uint64            // of the sums of nibbles up, of those of bytes down
	thr     [8]int32                // what 0 stands for
	_       [32]byte                // up to a cache line
	_       [runRows]int16          // sums of 32 lanes: 0 to 7, 16 to 23, 8 to 15, 24 to 31
	sets    [runRows / Lanes]uint32 // a bit for each lane that reaches the threshold
	up      [2]uint64               // log2 of the unit
	order   [64]uint8               // where the sums of 64 lanes lie
	of      Weights                 // the query
	at      int32                   // its threshold
	taken   bool
	_       [83]byte
}

// narrow says whether AVX2 can scan for the query and others at once: the unit of the biases
// lies between those of bytes and of nibbles, and 16 bits tell the sums that matter.
func (q *Wanted) narrow() bool {
	w, unit := q.Weights, q.Weights.bias
	return w.shifts[1] <= unit && unit <= w.shifts[0] && q.Over > 0 && q.Over < (window-roundedOff)<<unit &&
		int64(q.Thr)+window<<unit < math.MaxInt32
}

// set takes a query over.
func (n *narrow) set(w *Weights, thr int32) {
	same := n.taken && n.of == *w
	if same && n.at == thr {
		return
	}
	n.at = thr
	unit := w.bias
	least := (int64(thr)+1<<unit-1)>>unit - window
	for i := range n.under {
		n.under[i] = int16(roundedOff - least)
	}
	for i := range n.thr {
		n.thr[i] = int32(least << unit)
	}
	if same {
		return
	}
	n.of, n.taken = *w, true
	n.up[0] = uint64(unit)
	n.shifts[0][0], n.shifts[1][0] = uint64(w.shifts[0]-unit), uint64(unit-w.shifts[1])
	for i := range n.order {
		n.order[i] = uint8(i&^24 | i&8<<1 | i&16>>1)
	}
	for d := 0; d < FirstDims; d += 2 {
		v := uint32(uint8(w.w[d])) | uint32(uint8(w.w[d+1]))<<8
		v |= v << 16
		n.weights[d/(FirstDims/2)][d/2%2][d/4%firstGroups] = [8]uint32{v, v, v, v, v, v, v, v}
	}
}
