package ocr

import (
	"math"
	"slices"
)

// Costs are negative log-likelihoods, in nats.
const (
	// evidenceScale turns the log of a residual into a cost. It is half the number of independent
	// pixels that a sharp cell behaves as if it had.
	evidenceScale = 14.0
	// residualFloor stands for what the templates get wrong about any real print.
	residualFloor = 0.02
)

// cell is what one character position shows.
type cell struct {
	// costs holds the cost of each of mrz.Characters; the least is 0.
	costs [glyphCount]float64
	// obscured tells that the cell is much fainter than its row, or looks much less like a character.
	obscured bool
	// contrast is that of the ink, as a share of the row's median.
	contrast float64
}

// readCells compares every cell of a fitted row with every character.
func (r *row) readCells() []cell {
	cells := make([]cell, r.last-r.first+1)
	contrasts, residuals := make([]float64, len(cells)), make([]float64, len(cells))
	set := r.style.templates()
	scale := evidenceScale / (1 + 0.07*blurs[r.style.blurX]*blurs[r.style.blurY]) // Blur leaves fewer independent pixels.
	var ink patch
	for i := range cells {
		contrasts[i] = r.sample(r.first+i, &ink)
		r.isolate(r.first+i, &ink, r.style)
		costs := cells[i].costs[:]
		for glyph := range costs {
			costs[glyph] = set[glyph].measureResidual(&ink) + residualFloor
		}
		residuals[i] = slices.Min(costs)
		best := &set[max(slices.Index(costs, residuals[i]), 0)]
		contrasts[i] /= best.length
		for glyph, residual := range costs {
			costs[glyph] = min(scale*math.Log(residual/residuals[i]), capCost(best, &set[glyph], residual-residuals[i]))
		}
	}
	usualContrast, usualResidual := median(contrasts), median(residuals)
	for i := range cells {
		cells[i].contrast = contrasts[i] / usualContrast
		cells[i].obscured = cells[i].contrast < 0.12 || residuals[i] > min(max(4*usualResidual, 0.3), 0.5)
	}
	return cells
}

// capCost bounds the cost of a character whose residual exceeds that of the best one by excess. A cell
// that lies between two templates, such as an E with a faded bar, is a doubt however sharp the picture is.
func capCost(best, other *template, excess float64) float64 {
	// A cell a third of the way from best to other has this share of the excess that best itself would have.
	const doubtfulShare = 1.0 / 3
	const lookAlike = 0.2
	if excess == 0 || excess > lookAlike {
		return math.Inf(1)
	}
	share := excess / other.measureResidual(&best.ink) / doubtfulShare
	return doubtMargin * share * share
}

// countUnclear counts the cells that are obscured, or could be any of many characters.
func countUnclear(cells [][]cell) (count int) {
	const manyCharacters = 5
	for _, c := range slices.Concat(cells...) {
		if slices.Sort(c.costs[:]); c.obscured || c.costs[manyCharacters-1] < doubtMargin {
			count++
		}
	}
	return count
}

// mayContinue reports whether more characters may be hidden after the row's cells: the picture ends
// there, or the ink fades into glare.
func (r *row) mayContinue(cells []cell) bool {
	beyond := r.centre.at(float64(r.last) + 1.3)
	size := r.picture[0].Rect.Size()
	outside := real(beyond) < 0 || imag(beyond) < 0 || real(beyond) > float64(size.X) || imag(beyond) > float64(size.Y)
	return outside || cells[len(cells)-1].contrast < 0.5
}
