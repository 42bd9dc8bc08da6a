package kernel

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/internal/testkit"
)

// eachSet runs f once for every Set of this CPU.
func eachSet(t *testing.T, f func(t *testing.T, s *Set)) {
	t.Helper()
	for _, s := range Available() {
		t.Run(s.Name(), func(t *testing.T) { f(t, s) })
	}
}

func corners() []extremes {
	var all []extremes
	for _, code := range []int{-1, 0, 0xff, 0xf0, 0x0f} {
		for _, bias := range []int{0, -1, 1, 2} {
			for _, w := range []int8{0, 127, -127, -128, 1} {
				all = append(all, extremes{code: code, bias: bias, weight: w})
			}
		}
	}
	return all
}

func TestScanMatchesModel(t *testing.T) {
	eachSet(t, func(t *testing.T, s *Set) {
		r := rand.New(rand.NewPCG(1, 2))
		for planes := 1; planes <= MaxPlanes; planes++ {
			for _, x := range corners() {
				blocks := 1 + r.IntN(9)
				g := newGallery(r, planes, blocks, x)
				lanes := []int{blocks * Lanes, r.IntN(blocks*Lanes + 1), r.IntN(blocks*Lanes + 1), blocks*Lanes - 31}[r.IntN(4)]
				for _, d := range []int64{0, 1, -1, 500, -500, math.MaxInt32, math.MinInt32} {
					checkScan(t, s, g, lanes, d, r.Uint32()/2)
				}
			}
		}
	})
}

// TestLongScans takes several runs of a packing scan, with few and many survivors.
func TestLongScans(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	testkit.SkipInShortRace(t)
	eachSet(t, func(t *testing.T, s *Set) {
		r := rand.New(rand.NewPCG(11, 12))
		for planes := 1; planes <= MaxPlanes; planes++ {
			for _, lanes := range []int{992, 1023, 1024, 1025, 1057, 2048, 2049, 3000, 5000} {
				g := newGallery(r, planes, (lanes+Lanes-1)/Lanes, extremes{code: -1})
				for _, share := range []float64{0, 0.01, 0.1, 0.9} {
					thr := threshold(share, func(thr int32) int {
						ids, _ := modelScan(g, planes, lanes, thr, 0)
						return len(ids) * 4096 / lanes
					})
					checkScan(t, s, g, lanes, int64(thr)-int64(g.thr[planes]), r.Uint32()/2)
				}
			}
		}
	})
}

// checkScan compares a scan with the model at a threshold moved by d.
func checkScan(t *testing.T, s *Set, g *gallery, lanes int, d int64, base uint32) {
	t.Helper()
	thr := int32(max(math.MinInt32, min(math.MaxInt32, int64(g.thr[g.planes])+d)))
	if d == math.MaxInt32 || d == math.MinInt32 {
		thr = int32(d)
	}
	out, sums := make([]uint32, lanes+Lanes), make([]int32, lanes+Lanes)
	ids, want := modelScan(g, g.planes, lanes, thr, base)
	n := g.scan(s, lanes, thr, base, out, sums)
	if !slices.Equal(ids, out[:n]) || !slices.Equal(want, sums[:n]) {
		t.Fatalf("%d planes, %d lanes, threshold %d (-model +kernel):\n%s%s",
			g.planes, lanes, thr, cmp.Diff(ids, out[:n:n]), cmp.Diff(want, sums[:n:n]))
	}
}

// scan scans as many planes as the gallery's rows are beside.
func (g *gallery) scan(s *Set, lanes int, thr int32, base uint32, out []uint32, sums []int32) int {
	if g.planes == 1 {
		return s.Scan(g.first, lanes, &g.weights, thr, base, out, sums)
	}
	return s.ScanBoth(g.first, g.second, lanes, &g.weights, thr, base, out, sums)
}

func TestRefineMatchesModel(t *testing.T) {
	testkit.SkipInShortRace(t)
	eachSet(t, func(t *testing.T, s *Set) {
		r := rand.New(rand.NewPCG(3, 4))
		for round := range 400 {
			x := extremes{code: -1}
			if round%4 == 0 {
				x.code = []int{0, 0xff, 0x0f, 0xf0}[round/4%4]
				x.weight = []int8{127, -128, 0, -127, 1}[round/16%5]
			}
			g := newGallery(r, 1+round/2%2, 1+r.IntN(20), x)
			checkRefine(t, s, g, r, r.IntN([]int{70, 1000}[round/8%2]))
		}
	})
}

// checkRefine deepens and refines n random rows with random sums, at a threshold
// near the outcome of one of them and at both ends.
func checkRefine(t *testing.T, s *Set, g *gallery, r *rand.Rand, n int) {
	t.Helper()
	ids, sums := make([]uint32, n), make([]int32, n)
	for i := range ids {
		ids[i] = r.Uint32N(uint32(len(g.rows) / RowSize(g.planes)))
	}
	slices.Sort(ids)
	for i := range sums {
		sums[i] = int32(r.IntN(1<<30) - 1<<29)
		if r.IntN(20) == 0 {
			sums[i] = int32(r.Uint32())
		}
	}
	for _, f := range []struct {
		name   string
		model  func(thr int32, ids []uint32, sums []int32) ([]uint32, []int32)
		kernel func(thr int32, ids []uint32, sums []int32) int
	}{
		{
			"Deepen", func(thr int32, ids []uint32, sums []int32) ([]uint32, []int32) { return modelDeepen(g, thr, ids, sums) },
			func(thr int32, ids []uint32, sums []int32) int { return s.Deepen(g.second, &g.weights, thr, ids, sums) },
		},
		{
			"Refine", func(thr int32, ids []uint32, sums []int32) ([]uint32, []int32) { return modelRefine(g, thr, ids, sums) },
			func(thr int32, ids []uint32, sums []int32) int { return s.Refine(g.rows, &g.targets, thr, ids, sums) },
		},
	} {
		thresholds := []int32{math.MinInt32, math.MaxInt32}
		if n > 0 {
			_, near := f.model(math.MinInt32, ids[n/2:n/2+1], sums[n/2:])
			thresholds = append(thresholds, near[0], near[0]+1)
		}
		for _, thr := range thresholds {
			want, totals := f.model(thr, ids, sums)
			got, have := slices.Clone(ids), slices.Clone(sums)
			k := f.kernel(thr, got, have)
			if !slices.Equal(want, got[:k]) || !slices.Equal(totals, have[:k]) {
				t.Fatalf("%s, %d planes, threshold %d (-model +kernel):\n%s%s", f.name, g.planes, thr, cmp.Diff(want, got[:k:k]), cmp.Diff(totals, have[:k:k]))
			}
		}
	}
}

func TestMisusePanics(t *testing.T) {
	first, second, w, one := make([]byte, 2*FirstBlock), make([]byte, 2*SecondBlock), &Weights{}, &Targets{}
	none, flat := &[Dims]int8{}, &[Parts]uint32{}
	one.Set(1, none, flat, 0)
	rows, out, sums := make([]byte, 64*RowSize(1)), make([]uint32, 96), make([]int32, 96)
	ids := []uint32{0, 63}
	cases := map[string]func(s *Set){
		"no planes":    func(*Set) { PlaneDims(0) },
		"many planes":  func(*Set) { RowSize(3) },
		"bias shift":   func(*Set) { (&Weights{}).Set(none, flat, 13) },
		"low shift":    func(*Set) { (&Weights{}).Set(none, &[Parts]uint32{9}, 0) },
		"high shift":   func(*Set) { (&Weights{}).Set(none, &[Parts]uint32{3: 9}, 0) },
		"never set":    func(s *Set) { s.Refine(rows, &Targets{}, 0, ids, sums) },
		"short plane":  func(s *Set) { s.Scan(first[1:], 33, w, 0, 0, out, sums) },
		"short planes": func(s *Set) { s.ScanBoth(first, second[1:], 33, w, 0, 0, out, sums) },
		"short first":  func(s *Set) { s.ScanBoth(first[1:], second, 33, w, 0, 0, out, sums) },
		"out":          func(s *Set) { s.Scan(first, 64, w, 0, 0, out[1:], sums) },
		"sums":         func(s *Set) { s.Scan(first, 64, w, 0, 0, out, sums[1:]) },
		"negative":     func(s *Set) { s.Scan(first, -1, w, 0, 0, out, sums) },
		"ids wrap":     func(s *Set) { s.Scan(first, 2, w, 0, math.MaxUint32, out, sums) },
		"few sums":     func(s *Set) { s.Refine(rows, one, 0, ids, sums[:1]) },
		"rows":         func(s *Set) { s.Refine(rows[1:], one, 0, ids, sums) },
		"deep id":      func(s *Set) { s.Deepen(second[1:], w, 0, ids, sums) },
		"deep sums":    func(s *Set) { s.Deepen(second, w, 0, ids, sums[:1]) },
		"far shift":    func(*Set) { one.Set(1, none, flat, 32) },
		"part shift":   func(*Set) { one.Set(1, none, &[Parts]uint32{4: maxShift + 1}, 0) },
		"dimension":    func(*Set) { NewRotation(make([]float32, 8*Dims), 8) },
		"few rows":     func(*Set) { NewRotation(make([]float32, 16), 16) },
		"vector": func(s *Set) {
			s.Rotate(make([]float32, 32), NewRotation(make([]float32, 16*Dims), 16), &[Dims]float32{})
		},
	}
	eachSet(t, func(t *testing.T, s *Set) {
		for name, f := range cases {
			if !panics(func() { f(s) }) {
				t.Errorf("%s: no panic", name)
			}
		}
	})
}

// TestHeavyWeights has every Set refuse weights whose sums it would get wrong.
func TestHeavyWeights(t *testing.T) {
	first, second := make([]byte, FirstBlock), make([]byte, SecondBlock)
	out, sums := make([]uint32, 3*Lanes), make([]int32, 3*Lanes)
	for _, c := range []struct {
		all    [Dims]int8
		planes int // from so many on they are too heavy
	}{
		{[Dims]int8{20: 127, 37: 2}, 1},
		{[Dims]int8{20: 127, 22: 2}, 1},
		{[Dims]int8{21: -128, 39: -1}, 1},
		{[Dims]int8{54: 100, 63: 29}, 2},
		{[Dims]int8{0: 127, 1: 127, 20: 127, 21: -128, 23: 127, 24: 1}, 3},
	} {
		w := &Weights{}
		w.Set(&c.all, &[Parts]uint32{}, 0)
		for _, s := range Available() {
			for i, f := range []func(){
				func() { s.Scan(first, Lanes, w, 0, 0, out, sums) },
				func() { s.ScanAll(first, Lanes, 0, []Wanted{{Weights: w, IDs: out, Sums: sums}}, nil, &Rooms{}) },
				func() { s.ScanBoth(first, second, Lanes, w, 0, 0, out, sums) },
				func() { s.Deepen(second, w, 0, []uint32{0}, sums) },
			} {
				if got, want := panics(f), 1+i/2 >= c.planes; got != want {
					t.Errorf("%s, call %d, weights %v: refused %t", s.Name(), i, c.all, got)
				}
			}
		}
	}
}

func panics(f func()) (did bool) {
	defer func() { did = recover() != nil }()
	f()
	return false
}

func TestByName(t *testing.T) {
	for _, s := range Available() {
		got, err := ByName(s.Name())
		if err != nil || got.Name() != s.Name() {
			t.Errorf("ByName(%q) = %v, %v", s.Name(), got, err)
		}
	}
	_, err := ByName("neon9000")
	if err == nil || !strings.Contains(err.Error(), Best().Name()) || !strings.Contains(err.Error(), "portable") {
		t.Errorf("the error for an unknown kernel does not name the others: %v", err)
	}
	if last := Available()[len(Available())-1].Name(); last != "portable" {
		t.Errorf("the last kernel is %s", last)
	}
}

func FuzzScan(f *testing.F) {
	f.Add(uint64(1), byte(0), uint16(40), int32(0), int16(0), int8(0))
	f.Add(uint64(2), byte(1), uint16(64), int32(math.MaxInt32), int16(0xff), int8(127))
	f.Add(uint64(3), byte(2), uint16(1), int32(math.MinInt32), int16(-1), int8(-127))
	f.Fuzz(func(t *testing.T, seed uint64, planes byte, lanes uint16, thr int32, code int16, weight int8) {
		r := rand.New(rand.NewPCG(seed, 0))
		n := int(lanes % 400)
		x := extremes{code: max(-1, int(code)) & 0xff, bias: r.IntN(4) - 1, weight: weight}
		if code < 0 {
			x.code = -1
		}
		g := newGallery(r, 1+int(planes%2), n/Lanes+1, x)
		for _, s := range Available() {
			checkScan(t, s, g, n, int64(thr), uint32(seed)/2)
			checkScan(t, s, g, n, int64(thr)%1000, uint32(seed)/2)
			checkRefine(t, s, g, r, n%50)
		}
	})
}

func ExampleByName() {
	s, err := ByName("portable")
	fmt.Println(s.Name(), err)
	// Output: portable <nil>
}
