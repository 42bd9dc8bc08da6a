package kernel

// neonLanes is how many lanes NEON sums up at once.
const neonLanes = 16

// Every arm64 processor has NEON.
func supported() []kind { return []kind{neon} }

// A neonFactor is what a query multiplies one plane with. Assembly relies on the layout.
type neonFactor struct {
	low, high, bias uint32 // shifts
	// offset is what the sums lack, because a byte c is multiplied as the signed c-128.
	offset int32
	// weights holds for each group those of the four nibbles, then those of the four bytes.
	weights [firstGroups][8]int8
}

func (w *Weights) makeNEONFactor(plane int) neonFactor {
	from, middle := Part(2 * plane)
	f := neonFactor{low: w.shifts[2*plane], high: w.shifts[2*plane+1], bias: w.bias}
	for i := range middle - from {
		f.weights[i/4][i%4] = w.w[from+i]
		f.weights[i/4][4+i%4] = w.w[middle+i]
		f.offset += 128 * int32(w.w[middle+i]) << f.high
	}
	return f
}

func (s *Set) scan(first []byte, lanes int, w *Weights, thr int32, base uint32, out []uint32, sums []int32) int {
	return s.scanBoth(first, nil, lanes, w, thr, base, out, sums)
}

// scanBoth scans one plane, or two when there is a second one.
func (s *Set) scanBoth(first, second []byte, lanes int, w *Weights, thr int32, base uint32, out []uint32, sums []int32) int {
	if s.kind == portable {
		return scanPortable(first, second, lanes, w, thr, base, out, sums)
	}
	one, two, n := w.makeNEONFactor(0), w.makeNEONFactor(1), 0
	for from := 0; from < lanes; from += runRows {
		var totals [runRows]int32
		var peaks [runRows / neonLanes]int32
		rows := min(runRows, lanes-from)
		blocks := (rows + Lanes - 1) / Lanes
		addPlaneNEON(&first[from/Lanes*FirstBlock], blocks, firstGroups, &one, &totals[0], &peaks[0])
		if len(second) > 0 {
			addPlaneNEON(&second[from/Lanes*SecondBlock], blocks, secondGroups, &two, &totals[0], &peaks[0])
		}
		for begin := 0; begin < rows; begin += neonLanes {
			if peaks[begin/neonLanes] < thr {
				continue
			}
			for lane := begin; lane < min(begin+neonLanes, rows); lane++ {
				if totals[lane] >= thr {
					out[n], sums[n] = base+uint32(from+lane), totals[lane]
					n++
				}
			}
		}
	}
	return n
}

// addPlaneNEON adds what some blocks of a plane hold to the totals of their lanes, and writes the largest of every neonLanes totals
// to peaks.
//
//go:noescape
func addPlaneNEON(plane *byte, blocks, groups int, f *neonFactor, totals, peaks *int32)
