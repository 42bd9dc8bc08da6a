package kernel

import "encoding/binary"

// The portable scan takes two lanes at once. Masked, a uint64 of one group holds in its
// four 16-bit columns two codes of each of two lanes. Its product with the multiplier
// w1 + w0<<16 (signed, modulo 2^64) has code0·w0 + code1·w1 of the lanes in columns 1 and
// 3. Columns add up over the groups of a plane and fit int16: those of nibbles since
// 5·2·15·128 = 19,200 does, those of bytes by MaxLoad.
const (
	pickNibbles = 0x000f_000f_000f_000f
	pickBytes   = 0x00ff_00ff_00ff_00ff
	center      = 0x8000_8000_8000_8000 // makes all columns non-negative, so that none borrows
	columns     = 0x0000_ffff_0000_ffff // columns 1 and 3, once shifted to 0 and 2
	centers     = 0x8000                // what center adds to a lane's sum
)

// multipliers of one group: for the bytes 0 and 2, and 1 and 3, of each lane.
type multipliers struct {
	lowEven, lowOdd, highEven, highOdd uint64
}

func multiplier(w0, w1 int8) uint64 { return uint64(int64(w1) + int64(w0)<<16) }

// A factor is what a query multiplies one plane with.
type factor struct {
	groups          [firstGroups]multipliers
	n               int    // groups
	weights         []int8 // of nibbles, then of bytes
	low, high, bias uint32 // shifts
}

func (w *Weights) factor(plane int) factor {
	from, middle := Part(2 * plane)
	f := factor{
		n: (middle - from) / 4, weights: w.w[from : 2*middle-from],
		low: w.shifts[2*plane], high: w.shifts[2*plane+1], bias: w.bias,
	}
	for g := range f.n {
		l, h := w.w[from+4*g:][:4], w.w[middle+4*g:][:4]
		f.groups[g] = multipliers{
			multiplier(l[0], l[2]), multiplier(l[1], l[3]),
			multiplier(h[0], h[2]), multiplier(h[1], h[3]),
		}
	}
	return f
}

// add adds what a block holds to the totals of its leading lanes. It reads no others.
func (f *factor) add(block []byte, total []int32) {
	for lane := 0; lane+1 < len(total); lane += 2 {
		lowEven, lowOdd, highEven, highOdd := uint64(center), uint64(center), uint64(center), uint64(center)
		for g := range f.groups[:f.n] {
			at, w := g*groupSize+4*lane, &f.groups[g]
			x := binary.LittleEndian.Uint64(block[at : at+8])
			lowEven += (x & pickNibbles) * w.lowEven
			highEven += (x & pickBytes) * w.highEven
			lowOdd += (x >> 8 & pickNibbles) * w.lowOdd
			highOdd += (x >> 8 & pickBytes) * w.highOdd
		}
		l0, l1 := split(lowEven, lowOdd)
		h0, h1 := split(highEven, highOdd)
		total[lane] += l0<<(f.low&31) + h0<<(f.high&31) + f.biasOf(block, lane)
		total[lane+1] += l1<<(f.low&31) + h1<<(f.high&31) + f.biasOf(block, lane+1)
	}
	if last := len(total) - 1; last%2 == 0 {
		total[last] += f.oneLane(block, last)
	}
}

// split makes the sums of two lanes of the columns of their even and their odd bytes.
func split(even, odd uint64) (first, second int32) {
	both := even>>16&columns + odd>>16&columns
	return int32(uint32(both)) - 2*centers, int32(both>>32) - 2*centers
}

// oneLane is what a block holds for a single lane, without a look at its neighbour.
func (f *factor) oneLane(block []byte, lane int) int32 {
	var low, high int32
	for i := range 4 * f.n {
		c := block[i/4*groupSize+4*lane+i%4]
		low += int32(f.weights[i]) * int32(c&15)
		high += int32(f.weights[4*f.n+i]) * int32(c)
	}
	return low<<(f.low&31) + high<<(f.high&31) + f.biasOf(block, lane)
}

func (f *factor) biasOf(block []byte, lane int) int32 {
	at := f.n*groupSize + 2*lane
	return int32(int16(binary.LittleEndian.Uint16(block[at:at+2]))) << (f.bias & 31)
}

// scanPortable scans one plane, or two when there is a second one.
func scanPortable(first, second []byte, lanes int, w *Weights, thr int32, base uint32, out []uint32, sums []int32) int {
	one, two, n := w.factor(0), w.factor(1), 0
	for from := 0; from < lanes; from += Lanes {
		var room [Lanes]int32
		total := room[:min(Lanes, lanes-from)]
		one.add(first[from/Lanes*FirstBlock:][:FirstBlock], total)
		if len(second) > 0 {
			two.add(second[from/Lanes*SecondBlock:][:SecondBlock], total)
		}
		for lane, s := range total {
			if s >= thr {
				out[n], sums[n] = base+uint32(from+lane), s
				n++
			}
		}
	}
	return n
}

func deepenPortable(second []byte, w *Weights, thr int32, ids []uint32, sums []int32) int {
	f, n := w.factor(1), 0
	for i, id := range ids {
		s := sums[i] + f.oneLane(second[int(id/Lanes)*SecondBlock:][:SecondBlock], int(id%Lanes))
		if s >= thr {
			ids[n], sums[n] = id, s
			n++
		}
	}
	return n
}
