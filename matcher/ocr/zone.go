package ocr

import (
	"cmp"
	"math"
	"math/cmplx"
	"slices"
)

const (
	// minProbe is the least result of probe at which a row is worth fitting.
	minProbe = 0.52
	// minRowCharacters is the least number of characters that a row of a zone must show.
	minRowCharacters = 16
	// The least and the greatest distance between the rows of a zone, in pitches.
	minSpacing, maxSpacing = 1.2, 3.8
)

// startRow turns a chain into a row of OCR-B characters in the direction of reading. It returns nil
// if the chain is something else.
func startRow(picture pyramid, c chain, scale float64) *row {
	var candidates []*row
	scores := map[*row]float64{}
	for range 2 {
		r := newRow(picture, c, scale)
		scores[r] = r.tryOffsets(r.probe(), &r.shape.terms[0], -0.15i, 0.15i)
		candidates = append(candidates, r)
		c.reverse()
	}
	var best *row
	bestSum := 0.0
	for _, r := range candidates {
		if scores[r] < minProbe-0.05 || r.tryOffsets(scores[r], &r.shape.terms[0], -0.18, 0.18) < minProbe {
			continue
		}
		r.measure(r.first, r.last)
		r.adaptStyle()
		r.refine()
		r.refine()
		sum := 0.0
		for _, m := range r.matches {
			sum += m.correlation
		}
		if sum > bestSum {
			best, bestSum = r, sum
		}
	}
	if best == nil || !best.complete() {
		return nil
	}
	return best
}

// complete grows a roughly fitted row to its full length, and reports whether it can be part of a zone.
func (r *row) complete() bool {
	if 3*r.countGood() < r.last-r.first {
		return false
	}
	r.grow()
	r.adaptStyle()
	r.refine()
	r.grow()
	return r.countGood() >= minRowCharacters
}

// findNeighbour returns the next row below (direction 1) or above (-1), with the same numbering of
// columns. It returns nil if there is none.
func (r *row) findNeighbour(direction float64) *row {
	for _, spacing := range r.findInkPeaks(direction) {
		next := &row{picture: r.picture, shape: r.shape, first: r.first, last: r.last, style: r.style.atLeast(searchStyle)}
		var knots []knot
		for column := float64(r.first); column <= float64(r.last); column++ {
			centre, _, down := r.frame(column)
			knots = append(knots, knot{column, 1, centre + down*complex(direction*spacing, 0)})
		}
		next.fitCentre(knots)
		_, across, down := next.frame(next.middle())
		score := next.tryOffsets(next.probe(), &next.centre.terms[0], -0.4*across, -0.2*across, 0.2*across, 0.4*across)
		if next.tryOffsets(score, &next.centre.terms[0], -0.15*down, 0.15*down) < minProbe {
			continue
		}
		next.refine()
		next.refine()
		if next.complete() {
			return next
		}
	}
	return nil
}

// findInkPeaks returns the distances, in pitches, at which a band beside the row has more vertical
// edges than the bands next to it. The nearest comes first.
func (r *row) findInkPeaks(direction float64) []float64 {
	const resolution, halfBand = 10, 6 // in steps a pitch, and in steps
	edges := make([]float64, maxSpacing*resolution+halfBand+2)
	for column := float64(r.first); column <= float64(r.last); column += 0.37 {
		centre, across, down := r.frame(column)
		img, scale := r.picture.levelFor(cmplx.Abs(across))
		for i := range edges {
			p := (centre + down*complex(direction*float64(i)/resolution, 0)) * scale
			edges[i] += math.Abs(float64(levelAt(img, p+across*scale/10) - levelAt(img, p-across*scale/10)))
		}
	}
	band := func(i int) (sum float64) {
		for d := -halfBand; d <= halfBand; d++ {
			sum += edges[max(i+d, -i-d)] * float64(halfBand*halfBand+1-d*d)
		}
		return sum
	}
	var peaks []float64
	for i := int(minSpacing * resolution); i <= maxSpacing*resolution; i++ {
		if here := band(i); here > band(i-1) && here >= band(i+1) && here > 0.3*band(0) {
			peaks = append(peaks, float64(i)/resolution)
		}
	}
	return peaks
}

// findBlock returns a row with the rows of characters above and below it, from the top.
func findBlock(seed *row) []*row {
	const maxFurtherRows = 2
	rows := []*row{seed}
	for _, direction := range []float64{1, -1} {
		for r, n := seed, 0; n < maxFurtherRows; n++ {
			if r = r.findNeighbour(direction); r == nil {
				break
			}
			if direction > 0 {
				rows = append(rows, r)
			} else {
				rows = slices.Insert(rows, 0, r)
			}
		}
	}
	return rows
}

// window is a part of a block that has the size of a zone.
type window struct {
	rows []*row
	// starts holds the first column in each row.
	starts []int
	width  int
	score  float64
}

// findWindows returns the few windows that cover a block's characters best, the best first.
func findWindows(block []*row) []window {
	const maxWindows, maxScoreGap = 4, 1.5
	var windows []window
	for _, size := range []struct{ lines, width int }{{2, 44}, {2, 36}, {3, 30}} {
		for top := 0; top+size.lines <= len(block); top++ {
			rows := block[top : top+size.lines]
			for start := rows[0].first - 2*reach; start+size.width <= rows[0].last+2*reach; start++ {
				if w := placeWindow(rows, start, size.width); w.score > 0.1*float64(size.lines*size.width) {
					windows = append(windows, w)
				}
			}
		}
	}
	slices.SortStableFunc(windows, func(a, b window) int { return cmp.Compare(b.score, a.score) })
	for i, w := range windows {
		if i == maxWindows || w.score < windows[0].score-maxScoreGap {
			return windows[:i]
		}
	}
	return windows
}

// placeWindow scores the window that starts at a column of the first row. The other rows may start a
// column off, since a strong slant can shift their numbering.
func placeWindow(rows []*row, start, width int) window {
	const neutralMatch, shiftPenalty = 0.55, 0.25
	w := window{rows: rows, width: width}
	for i, r := range rows {
		best, bestStart := math.Inf(-1), start
		for shift := -min(i, 1); shift <= min(i, 1); shift++ {
			score := -shiftPenalty * math.Abs(float64(shift))
			for column := range width {
				score += max(r.matches[start+shift+column].correlation-neutralMatch, -0.15)
			}
			if score > best {
				best, bestStart = score, start+shift
			}
		}
		w.starts, w.score = append(w.starts, bestStart), w.score+best
	}
	return w
}

// fitRows returns copies of the window's rows that are fitted to its columns alone.
func (w window) fitRows() []*row {
	rows := make([]*row, len(w.rows))
	for i, r := range w.rows {
		fitted := *r
		fitted.first, fitted.last, fitted.matches = w.starts[i], w.starts[i]+w.width-1, map[int]match{}
		for column := fitted.first; column <= fitted.last; column++ {
			fitted.matches[column] = r.matches[column]
		}
		fitted.refine()
		fitted.adaptStyle()
		fitted.refine()
		rows[i] = &fitted
	}
	return rows
}
