package ocr

import (
	"math"
	"math/cmplx"
	"slices"
)

const (
	// goodMatch is the correlation from which a cell is taken to hold a character.
	goodMatch = 0.68
	// reach is how many columns beyond its ends a row looks for more characters.
	reach = 5
	// maxColumns bounds a row: the longest line, and some clutter at its ends.
	maxColumns = 56
)

// row is a line of characters in a picture.
type row struct {
	picture pyramid
	// centre gives the middle of each column's cell.
	centre curve
	// shape gives the slant of the characters as its real part, and their height less 1 as its
	// imaginary part. Both are relative to OCR-B at the row's pitch.
	shape curve
	// first and last are the outermost columns.
	first, last int
	style       style
	matches     map[int]match
}

// match is what was last measured in a cell.
type match struct {
	glyph       int
	correlation float64
	// centre and shape are the values of the row's curves at which the cell would fit its template.
	centre, shape complex128
}

// newRow lays a row along a chain whose blobs were found at the given scale of the picture.
func newRow(picture pyramid, c chain, scale float64) *row {
	r := &row{picture: picture, first: c.links[0].column, last: c.links[len(c.links)-1].column, style: searchStyle}
	knots := make([]knot, len(c.links))
	for i, l := range c.links {
		knots[i] = knot{float64(l.column), 0.2, l.centre / complex(scale, 0)}
	}
	r.fitCentre(knots)
	return r
}

// fitCentre fits the row's curve. The stiffness allows what perspective and a bent page do to a
// whole line, and keeps a short row straight.
func (r *row) fitCentre(knots []knot) {
	r.centre = fitCurve(knots, r.middle(), 0, 0, 0.001, 0.01, 0.1)
}

func (r *row) middle() float64 { return float64(r.first+r.last) / 2 }

// step returns the vector from one character to the next at a column.
func (r *row) step(column float64) complex128 {
	return r.centre.at(column+0.5) - r.centre.at(column-0.5)
}

// frame returns the middle of a cell, and the vectors that are one pitch across and down the page there.
func (r *row) frame(column float64) (centre, across, down complex128) {
	across = r.step(column)
	return r.centre.at(column), across, across * (r.shape.at(column) + 1i)
}

// sample fills a patch with the normalised ink of a cell, and returns its contrast.
func (r *row) sample(column int, cell *patch) float64 {
	centre, across, down := r.frame(float64(column))
	img, scale := r.picture.levelFor(cmplx.Abs(across))
	across, down = across*scale/cellWidth, down*scale/cellWidth
	start := centre*scale - across*(cellWidth-1)/2 - down*(cellHeight-1)/2
	for y := range cellHeight {
		p := start
		for x := range cellWidth {
			cell[y*cellWidth+x] = -levelAt(img, p)
			p += across
		}
		start += down
	}
	return cell.normalise()
}

// isolate removes the neighbours' ink from a column's cell, if the style is blurred enough for that to matter.
func (r *row) isolate(column int, cell *patch, s style) {
	glyphAt := func(column int) int {
		if m := r.matches[column]; m.correlation >= goodMatch {
			return m.glyph
		}
		return -1
	}
	if own := glyphAt(column); own >= 0 && s.blurX > searchStyle.blurX {
		s.templates().removeSpill(cell, glyphAt(column-1), own, glyphAt(column+1))
	}
}

// probe returns the mean correlation of a few cells spread over the row.
func (r *row) probe() float64 {
	const count = 8
	var cell patch
	set, sum := r.style.templates(), 0.0
	for i := range count {
		r.sample(r.first+(r.last-r.first)*(2*i+1)/(2*count), &cell)
		_, correlation := set.findBest(&cell)
		sum += correlation
	}
	return sum / count
}

// tryOffsets adds to a value of the row the offset with which it probes best, if any helps. It takes
// the present result of probe, and returns the new one.
func (r *row) tryOffsets(score float64, value *complex128, offsets ...complex128) float64 {
	start, best := *value, *value
	for _, offset := range offsets {
		*value = start + offset
		if s := r.probe(); s > score {
			score, best = s, *value
		}
	}
	*value = best
	return score
}

// measure matches the cells from one column to another.
func (r *row) measure(from, to int) {
	if r.matches == nil {
		r.matches = map[int]match{}
	}
	var cell patch
	set := r.style.templates()
	// Heavy blur hides the characters' height, so less of a deviation is believed then.
	heightRange := min(0.25, 0.3/blurs[r.style.blurY])
	for column := from; column <= to; column++ {
		r.sample(column, &cell)
		r.isolate(column, &cell, r.style)
		glyph, correlation := set.findBest(&cell)
		off := set[glyph].measureMisfit(&cell)
		centre, across, down := r.frame(float64(column))
		centre += across*complex(off.right/cellWidth, 0) + down*complex(off.down/cellWidth, 0)
		shape := (r.shape.at(float64(column))+1i)*complex(1+off.growth, 0) + complex(off.slant, -1)
		shape = complex(real(shape), min(max(imag(shape), -heightRange), 1.5*heightRange))
		r.matches[column] = match{glyph, correlation, centre, shape}
	}
}

// refit fits the row's curves to its matches. Poor matches count little, and outliers less in a second fit.
func (r *row) refit() {
	var centres, shapes []knot
	for column := r.first; column <= r.last; column++ {
		m := r.matches[column]
		trust := min(max((m.correlation-0.5)/0.35, 0), 1)
		if trust == 0 {
			continue
		}
		centres = append(centres, knot{float64(column), trust * trust, m.centre})
		if m.glyph == filler {
			trust /= 2 // The filler's size differs most between the makers of the typeface.
		}
		shapes = append(shapes, knot{float64(column), trust * trust, m.shape})
	}
	if len(centres) < minLinks/2 {
		return
	}
	r.fitCentre(centres)
	pitch := cmplx.Abs(r.step(r.middle()))
	for i, k := range centres {
		off := cmplx.Abs(k.value-r.centre.at(k.column)) / (0.08*pitch + 1e-9)
		centres[i].weight /= 1 + off*off
		shapes[i].weight /= 1 + off*off
	}
	r.fitCentre(centres)
	r.shape = fitCurve(shapes, r.middle(), 0.01, 0.1)
}

// refine measures all cells again and fits the row to them.
func (r *row) refine() {
	r.measure(r.first, r.last)
	r.refit()
}

// grow extends the row at both ends for as long as it finds characters there.
func (r *row) grow() {
	for _, direction := range []int{1, -1} {
		end := &r.last
		if direction < 0 {
			end = &r.first
		}
		for r.last-r.first < maxColumns {
			from := *end
			r.measure(min(from+direction, from+reach*direction), max(from+direction, from+reach*direction))
			for i := 1; i <= reach; i++ {
				if r.matches[from+i*direction].correlation >= goodMatch {
					*end = from + i*direction
				}
			}
			if *end == from {
				break
			}
			r.refit()
		}
	}
}

// countGood counts the cells that hold a character.
func (r *row) countGood() (count int) {
	for column := r.first; column <= r.last; column++ {
		if r.matches[column].correlation >= goodMatch {
			count++
		}
	}
	return count
}

// adaptStyle takes the stroke weight and blur with which the row's characters match best.
func (r *row) adaptStyle() {
	var cells []patch
	var columns []int
	for column := r.first; column <= r.last; column++ {
		if r.matches[column].correlation >= goodMatch {
			cells, columns = append(cells, patch{}), append(columns, column)
			r.sample(column, &cells[len(cells)-1])
		}
	}
	best := math.Inf(-1)
	for candidates := []style{r.style}; ; candidates = r.style.neighbours() {
		before := best
		for _, s := range candidates {
			set, score := s.templates(), 0.0
			for i, cell := range cells {
				r.isolate(columns[i], &cell, s)
				score += set[r.matches[columns[i]].glyph].ink.dot(&cell)
			}
			if score > best {
				best, r.style = score, s
			}
		}
		if best == before {
			return
		}
	}
}

// covers reports whether a point lies on the row.
func (r *row) covers(p complex128) bool {
	for column := r.first; column <= r.last; column++ {
		if centre, across, _ := r.frame(float64(column)); cmplx.Abs(p-centre) < 0.7*cmplx.Abs(across) {
			return true
		}
	}
	return false
}

func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return sorted[len(sorted)/2]
}
