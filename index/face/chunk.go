package face

import (
	"math/bits"
	"slices"
)

const (
	// chunkRows is how many rows a query looks at before it looks at its bound, and
	// whether somebody still waits for it; sharedRows is that of queries that share a
	// pass: each chunk costs something for each of them.
	chunkRows  = 32768
	sharedRows = 2 * chunkRows
	// firstRows is the first chunk; each of the next is growth times as large, so that a
	// query without a threshold finds a bound at little cost.
	firstRows, growth = 512, 4
)

// chunk is a run of rows of one part; from is a multiple of codes.Lanes.
type chunk struct {
	part     *part
	probe    int // number of its basis
	from, to int
	outliers bool // look at the part's outliers too
}

// split cuts whole parts into chunks of most rows, small ones first.
func split(parts []chunk, backward bool, most int) []chunk {
	if backward {
		slices.Reverse(parts)
	}
	rows := 0
	for _, c := range parts {
		rows += c.to - c.from
	}
	out := make([]chunk, 0, rows/most+len(parts)+bits.Len(uint(most/firstRows)))
	size := firstRows
	for _, c := range parts {
		whole := c
		for whole.from < whole.to {
			c := whole
			if backward {
				c.from = max(whole.from, (whole.to-1)/size*size)
				whole.to = c.from
			} else {
				c.to = min(whole.to, whole.from+size)
				whole.from = c.to
			}
			c.outliers = c.from == 0
			out = append(out, c)
			size = min(growth*size, most)
		}
	}
	return out
}
