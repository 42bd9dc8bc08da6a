package search

import (
	"cmp"
	"fmt"
	"slices"

	"vigie/matcher/eval"
	"vigie/watchlist"
)

// truthRows is how many of the best rows the brute force keeps of each query:
// enough for the ten best people, however many photos they have.
const truthRows = 96

// ranked is a row of the brute force with its exact score.
type ranked struct {
	row   int32
	score float64
}

// truth holds the best rows of every query, best first.
type truth struct {
	d    *data
	best [][]ranked
}

// bruteForce scores all rows with every query in float64: sum over the dimensions, in order, of the
// squared difference, no fused multiply-add. It shares no code with the gallery.
func bruteForce(d *data) *truth {
	t := &truth{d: d, best: make([][]ranked, len(d.queries.rows))}
	_ = eval.RunOnAllCores(len(t.best), func(i int) error {
		t.best[i] = rank(d, d.queries.rows[i])
		return nil
	})
	return t
}

// rank gives the best rows of one query. Of equal scores, the earlier row comes first.
func rank(d *data, q []float32) []ranked {
	all := make([]ranked, d.n)
	for i := range all {
		all[i] = ranked{int32(i), exactScore(q, d.row(i))}
	}
	slices.SortFunc(all, func(a, b ranked) int { return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.row, b.row)) })
	return slices.Clone(all[:min(d.n, truthRows)])
}

// exactScore is the gallery's score by definition.
func exactScore(a, b []float32) float64 {
	var s float64
	for i, v := range a {
		e := float64(v) - float64(b[i])
		s += float64(e * e)
	}
	return 1 - s/2
}

// want gives the answer to a query: the k best people with a score of low or
// more, each with the best photo, ties by entry and face id; and whether there
// are more. It fails when the kept rows do not decide that.
func (t *truth) want(query, k int, low float64) ([]watchlist.FaceMatch, bool, error) {
	var all []watchlist.FaceMatch
	seen := map[int32]int{}
	list := t.best[query]
	for _, r := range list {
		if r.score < low {
			break
		}
		who := t.d.owner[r.row]
		m := watchlist.FaceMatch{Entry: entryID(int(who)), Face: faceID(t.d.photo(int(r.row))), Score: r.score}
		if at, ok := seen[who]; !ok {
			seen[who] = len(all)
			all = append(all, m)
		} else if m.Score == all[at].Score && m.Face < all[at].Face {
			all[at] = m
		}
	}
	if len(all) <= k && len(list) == truthRows && len(list) < t.d.n && list[len(list)-1].score >= low {
		return nil, false, fmt.Errorf("brute force: %d rows hold only %d people", truthRows, len(all))
	}
	slices.SortStableFunc(all, func(a, b watchlist.FaceMatch) int {
		return cmp.Or(cmp.Compare(b.Score, a.Score), cmp.Compare(a.Entry, b.Entry))
	})
	if len(all) > k {
		return all[:k], true, nil
	}
	return all, false, nil
}

// answer is what a gallery returned for a probe, K and least score.
type answer struct {
	probe, k int
	low      float64
	matches  []watchlist.FaceMatch
	more     bool
}

// differences counts the answers that are not, bit for bit, the brute force's.
func (t *truth) differences(got []answer) (int, error) {
	bad := 0
	for _, a := range got {
		want, more, err := t.want(a.probe, a.k, a.low)
		if err != nil {
			return 0, err
		}
		if more != a.more || !slices.Equal(want, a.matches) {
			bad++
		}
	}
	return bad, nil
}
