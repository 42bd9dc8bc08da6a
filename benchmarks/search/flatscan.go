package search

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"vigie/benchmarks/search/flat"
)

// flatChunk is how many rows a flat scan compares before it looks at the
// distances.
const flatChunk = 1024

// near is a row at a squared distance.
type near struct {
	row int64
	d2  float32
}

// nearest keeps the k nearest rows, the farthest of them last.
type nearest struct {
	k    int
	list []near
}

// limit is what a squared distance must stay below to get in.
func (n *nearest) limit(cap float32) float32 {
	if len(n.list) < n.k {
		return cap
	}
	return min(n.list[len(n.list)-1].d2, cap)
}

func (n *nearest) offer(h near) {
	at, _ := slices.BinarySearchFunc(n.list, h, func(a, b near) int { return cmp.Compare(a.d2, b.d2) })
	if len(n.list) == n.k {
		n.list = n.list[:n.k-1]
	}
	n.list = slices.Insert(n.list, at, h)
}

// flatSearch finds the k nearest of rows below a squared distance by looking at
// each.
func flatSearch(q, rows []float32, k int, limit float32) []near {
	n := nearest{k: k, list: make([]near, 0, k)}
	scan := flat.Best()
	var out [flatChunk]float32
	dim := len(q)
	for at := 0; at < len(rows)/dim; at += flatChunk {
		m := min(flatChunk, len(rows)/dim-at)
		scan.Distances(q, rows[at*dim:(at+m)*dim], dim, out[:m])
		bound := n.limit(limit)
		for i, v := range out[:m] {
			if v < bound {
				n.offer(near{int64(at + i), v})
				bound = n.limit(limit)
			}
		}
	}
	return n.list
}

// flatSide is the flat scan as a contender.
func (c *comparison) flatSide() side {
	s := side{row: c.row(flatName)}
	s.row.Kernel = flat.Best().Name()
	s.pass = func(_ context.Context, from, to int) (time.Duration, error) {
		qs := c.data.queries[c.kind].rows
		start := time.Now()
		for _, q := range qs[from:to] {
			flatSearch(q, c.data.rows, c.k, math.MaxFloat32)
		}
		return time.Since(start), nil
	}
	return s
}
