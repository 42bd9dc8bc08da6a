package search

import (
	"context"
	"fmt"
	"time"

	"vigie/index/face"
	"vigie/watchlist"
)

// kinds are the kinds of queries.
var kinds = [2]string{"hit", "miss"}

// comparison is what the contenders of one contest are asked.
type comparison struct {
	name    string
	data    *data
	truth   *truth
	kind    string
	k       int
	tau     *float64 // nil for none
	queries int      // of a pass; 0 for Options.Queries
	// asked holds the matcher's searches, by kind and probe. Without it, the gallery is asked once, for k and tau.
	asked map[string][][]watchlist.FaceQuery
}

func (c *comparison) row(contender string) Row {
	return Row{Name: c.name, Space: c.data.label, N: c.data.n, K: c.k, Kind: c.kind, Contender: contender}
}

// recallDone completes a row with the recall of the last pass, whose rows found holds.
func (c *comparison) recallDone(found *[][]int64) func(*Row) {
	return func(r *Row) {
		at, first := c.truth.recall(c.kind, c.k, *found)
		r.Recall, r.RecallAt1 = &at, &first
	}
}

// low is the least score that counts.
func (c *comparison) low() float64 {
	if c.tau == nil {
		return -1e30
	}
	return scoreAt(*c.tau)
}

// listSearches gives what the gallery is asked for one probe.
func (c *comparison) listSearches(probe int) []watchlist.FaceQuery {
	if c.asked != nil {
		return c.asked[c.kind][probe]
	}
	template := c.data.queries[c.kind].templates[probe]
	return []watchlist.FaceQuery{{Template: template, Model: c.data.space.Model(), K: c.k, MinScore: c.low()}}
}

// ours is the gallery as a contender, through its public Search. Every answer is compared with the brute force.
func (c *comparison) ours(g *face.Gallery, label, kernel string) side {
	s := side{row: c.row(label)}
	s.row.Kernel = kernel
	bad := new(int)
	s.row.Differences = bad
	s.pass = func(ctx context.Context, from, to int) (time.Duration, error) {
		var got []answer
		start := time.Now()
		for probe := from; probe < to; probe++ {
			for _, q := range c.listSearches(probe) {
				matches, more, err := g.Search(ctx, q, nil)
				if err != nil {
					return 0, fmt.Errorf("search: %w", err)
				}
				got = append(got, answer{probe: probe, k: q.K, low: q.MinScore, matches: matches, more: more})
			}
		}
		took := time.Since(start)
		n, err := c.truth.differences(c.kind, got)
		*bad += n
		return took, err
	}
	return s
}
