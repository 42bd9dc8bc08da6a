package kernel

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/internal/testkit"
)

// several makes queries of one gallery, with thresholds that some lanes reach and
// others don't.
func several(r *rand.Rand, g *gallery, n, lanes int) (all []Wanted) {
	for range n {
		q := &Weights{}
		var whole [Parts]uint32
		for p := range whole {
			whole[p] = r.Uint32N(9)
		}
		if r.IntN(4) > 0 { // as AVX2 wants it
			whole[0] = min(8, max(g.weights.bias, 4)-4+r.Uint32N(2))
			whole[1] = r.Uint32N(min(8, g.weights.bias) + 1)
		}
		weights := g.all
		if r.IntN(4) > 0 {
			fillWeights(r, weights[:], 0)
			lighten(r, &weights)
		}
		q.Set(&weights, &whole, g.weights.bias)
		one := *g
		one.weights = *q
		thr := int32(modelLane(&one, r.IntN(len(g.first)/FirstBlock*Lanes), 1))
		if r.IntN(8) == 0 {
			thr = []int32{-1 << 31, 1<<31 - 1}[r.IntN(2)]
		}
		over := uint32(0) // not known
		if r.IntN(4) > 0 {
			most := int64(thr)
			for v := range lanes {
				most = max(most, modelLane(&one, v, 1))
			}
			over = uint32(most-int64(thr)) + r.Uint32N(3)
		}
		all = append(all, Wanted{
			Weights: q, Thr: thr, Over: over,
			IDs: make([]uint32, lanes+2*Lanes), Sums: make([]int32, lanes+2*Lanes),
		})
	}
	return all
}

// TestScanAllMatchesModel holds the scan for several queries to what each alone gives.
func TestScanAllMatchesModel(t *testing.T) {
	testkit.SkipInShortRace(t)
	eachSet(t, func(t *testing.T, s *Set) {
		r := rand.New(rand.NewPCG(21, 22))
		var rooms Rooms
		narrow := 0
		for _, x := range append(corners()[:25], make([]extremes, 60)...) {
			if x == (extremes{}) {
				x.code = -1
			}
			blocks := 1 + r.IntN(50)
			g := newGallery(r, 1, blocks, x)
			lanes := []int{blocks * Lanes, r.IntN(blocks*Lanes + 1), blocks*Lanes - 31}[r.IntN(3)]
			all, base := several(r, g, 1+r.IntN(Together), lanes), r.Uint32N(2)*Lanes
			rows := [][]byte{nil, make([]byte, (int(base)+blocks*Lanes)*RowSize(1))}[r.IntN(2)]
			s.ScanAll(g.first, lanes, base, all, rows, &rooms)
			for i, q := range all {
				one := *g
				one.weights = *q.Weights
				ids, sums := modelScan(&one, 1, lanes, q.Thr, base)
				if s.kind == avx2 && len(all) > 1 && q.narrow() {
					q.N = nearOnly(t, &one, &q, base)
					narrow++
				}
				if !slices.Equal(ids, q.IDs[:q.N]) || !slices.Equal(sums, q.Sums[:q.N]) {
					t.Fatalf("query %d of %d, %d lanes, threshold %d (-model +kernel):\n%s%s",
						i, len(all), lanes, q.Thr, cmp.Diff(ids, q.IDs[:q.N:q.N]), cmp.Diff(sums, q.Sums[:q.N:q.N]))
				}
			}
		}
		if s.kind == avx2 && narrow < 100 {
			t.Errorf("only %d queries were summed up in 16 bits", narrow)
		}
	})
}

// nearOnly drops the lanes that a query may be given beside those that reach its
// threshold, takes from the sums what they may be too high by, and returns how many are left.
func nearOnly(t *testing.T, g *gallery, q *Wanted, base uint32) (n int) {
	t.Helper()
	unit := q.Weights.bias
	for i, id := range q.IDs[:q.N] {
		sum := modelLane(g, int(id-base), 1)
		over := int64(q.Sums[i]) - sum
		if q.Sums[i] < q.Thr || over <= 0 || over%(1<<(16+unit)) > roundedOff<<unit {
			t.Fatalf("lane %d passes with %d: it has %d, the threshold is %d", id-base, q.Sums[i], sum, q.Thr)
		}
		if sum >= int64(q.Thr) && over <= roundedOff<<unit {
			q.IDs[n], q.Sums[n] = id, int32(sum)
			n++
		}
	}
	return n
}

// BenchmarkScanAll gives the time per query.
func BenchmarkScanAll(b *testing.B) {
	const rows = 1 << 14
	for _, share := range []float64{0.001, 0.02} {
		g := benchGallery(b, rows, 1, share)
		for _, n := range []int{2, 4, 8, 16} {
			b.Run(fmt.Sprintf("%v/%d", share, n), func(b *testing.B) {
				var rooms Rooms
				all := make([]Wanted, n)
				for i := range all {
					all[i] = Wanted{
						Weights: &g.weights, Thr: g.thr[1], Over: 1 << 25,
						IDs: make([]uint32, rows+2*Lanes), Sums: make([]int32, rows+2*Lanes),
					}
				}
				for b.Loop() {
					Best().ScanAll(g.first, rows, 0, all, g.rows, &rooms)
				}
				perRow(b, rows*n, len(g.first))
			})
		}
	}
}
