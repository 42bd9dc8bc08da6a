package kernel

// Parts of the dimensions: each has weights of its own scale. The first plane holds
// part 0 in its low nibbles and part 1 in its whole bytes, the second plane parts 2 and
// 3 likewise; part 4 is in no plane.
//
// A byte serves two dimensions: its low nibble is the code of one, and its high nibble was
// chosen so that the whole byte is that of the other (Code). So only one of the two has to
// be masked out.
const Parts = 5

// PlaneParts are in the planes: parts 0 to 3.
const PlaneParts = 2 * MaxPlanes

var partEnds = [Parts]int{FirstDims / 2, FirstDims, (FirstDims + BothDims) / 2, BothDims, Dims}

// Part returns the dimensions from … to-1 of a part, 0 to Parts-1.
func Part(p int) (from, to int) {
	if p > 0 {
		from = partEnds[p-1]
	}
	return from, partEnds[p]
}

// InBytes says that whole bytes of one of so many planes are the codes of a part.
func InBytes(part, planes int) bool { return part%2 == 1 && part < 2*planes }

// The largest shifts of level 1: sums of nibbles are shifted up to 12 bits, as are
// biases, those of bytes up to 8.
const (
	MaxShiftLow  = 12
	MaxShiftHigh = 8
)

// Weights is the query of level 1: an integer weight per dimension of the planes, and
// how far the sums of the parts and the biases are shifted up. Assembly relies on the
// layout.
//
// Byte j of group g of a lane of the first plane holds the code of dimension 4g+j in
// its low nibble, and is that of 20+4g+j; of the second plane, 40+4g+j and 52+4g+j.
type Weights struct {
	w      [BothDims]int8
	shifts [PlaneParts]uint32
	bias   uint32
	heavy  [MaxPlanes]bool // the weights of a plane's bytes have a Load above MaxLoad
}

// Set takes a weight for each dimension and the shifts of the parts as they count at
// level 2, where whole codes are shifted up, 8 at most: at level 1 a nibble stands for
// 16 times 0 … 15. The shift of biases is at most 12.
func (w *Weights) Set(all *[Dims]int8, whole *[Parts]uint32, bias uint32) {
	w.w, w.bias = [BothDims]int8(all[:]), checkShift(bias, MaxShiftLow)
	for plane := range MaxPlanes {
		w.shifts[2*plane] = checkShift(whole[2*plane], MaxShiftHigh) + MaxShiftLow - MaxShiftHigh
		w.shifts[2*plane+1] = checkShift(whole[2*plane+1], MaxShiftHigh)
		from, to := Part(2*plane + 1)
		w.heavy[plane] = Load(all[from:to]) > MaxLoad
	}
}

// MaxLoad is the largest Load whose products with bytes fit int16. Every Set sums products up in 16 bits, so its scans take no weights
// of bytes whose Load is above it. ScanAll is quick for queries whose nibbles are shifted no less than the biases.
const MaxLoad = 128

// Load is the largest sum of the sizes of a part's weights that have one sign and whose
// products a Set may add up: those for the first two bytes of all groups, for the
// last two, for the even or for the odd ones. There are four weights for each group.
func Load(weights []int8) int {
	var up, down [4]int
	for i, w := range weights {
		up[i%4] += max(int(w), 0)
		down[i%4] -= min(int(w), 0)
	}
	pairs := func(s *[4]int) int { return max(s[0], s[3]) + max(s[1], s[2]) }
	return max(pairs(&up), pairs(&down))
}

// check panics unless the Set can scan so many planes with the weights.
func (s *Set) check(w *Weights, planes int) {
	if w.heavy[0] || w.heavy[planes-1] {
		panic("kernel: the weights of bytes are too heavy")
	}
}
