package ocr

import (
	"image"
	"sync"

	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

const glyphCount = len(mrz.Characters)

// filler is the index of '<' in mrz.Characters.
const filler = glyphCount - 1

// style says how characters appear in a picture, as indexes into inkThresholds and blurs.
type style struct{ weight, blurX, blurY int }

var (
	// inkThresholds make strokes thinner or bolder: a blurred glyph has ink where it is darker than this.
	inkThresholds = [...]float32{0.68, 0.5, 0.33, 0.18}
	// blurs are deviations in pixels of a cell.
	blurs = [...]float64{0.5, 0.9, 1.35, 1.9, 2.55, 3.3}
	// searchStyle is blurred, so that it also matches cells that are a little off.
	searchStyle = style{weight: 1, blurX: 2, blurY: 2}
)

// template is a character as it is expected in a cell.
type template struct {
	ink patch
	// length is what ink measured before it was normalised.
	length float64
	// changes holds what is added to ink if the character moves right or down by a pixel, and if it
	// grows or slants by one pixel for each pixel from its middle.
	changes [4]patch
	// normal holds the dot products of ink and changes with each other.
	normal matrix
	// spillLeft and spillRight are the ink that blur carries into the neighbouring cells, not normalised.
	spillLeft, spillRight patch
}

// templateSet has a template for each of mrz.Characters.
type templateSet [glyphCount]template

// templateCache holds the sets that were needed so far, at most 96 of 340 KB.
var templateCache sync.Map

// templates returns the set of a style. It is shared, and only read.
func (s style) templates() *templateSet {
	if set, ok := templateCache.Load(s); ok {
		return set.(*templateSet)
	}
	set := new(templateSet)
	for i := range set {
		cells := sharpGlyphs()[s.weight][i].blur(blurs[s.blurX], blurs[s.blurY])
		set[i].fill(&cells[1])
		set[i].spillLeft, set[i].spillRight = cells[0], cells[2]
	}
	templateCache.Store(s, set)
	return set
}

// atLeast returns the style with no less blur than another.
func (s style) atLeast(other style) style {
	return style{s.weight, max(s.blurX, other.blurX), max(s.blurY, other.blurY)}
}

// neighbours lists the styles that differ by one step.
func (s style) neighbours() []style {
	var out []style
	for _, d := range []style{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}, {0, 1, 1}} {
		for _, sign := range []int{1, -1} {
			n := style{s.weight + sign*d.weight, s.blurX + sign*d.blurX, s.blurY + sign*d.blurY}
			least, most := min(n.blurX, n.blurY), max(n.blurX, n.blurY)
			if min(n.weight, least) >= 0 && n.weight < len(inkThresholds) && most < len(blurs) && most-least <= 2 {
				out = append(out, n)
			}
		}
	}
	return out
}

// sharpGlyphs holds each character in each weight, without blur.
var sharpGlyphs = sync.OnceValue(func() *[len(inkThresholds)][glyphCount]patch {
	const oversampling = 4
	const width, height = oversampling * cellWidth, oversampling * cellHeight
	glyphs := new([len(inkThresholds)][glyphCount]patch)
	for g, cell := range DrawCharacters(mrz.Characters, width, height) {
		soft := blurAxis(blurAxis(coverage(cell), oversampling*0.6, 1, width), oversampling*0.6, width, height)
		for weight, threshold := range inkThresholds {
			for i, v := range soft {
				ink := min(max((v-threshold)*6+0.5, 0), 1)
				glyphs[weight][g][i/width/oversampling*cellWidth+i%width/oversampling] += ink
			}
		}
	}
	return glyphs
})

func coverage(cell *image.Alpha) []float32 {
	return watchlist.Map(cell.Pix, func(v uint8) float32 { return float32(v) / 255 })
}

func (t *template) fill(ink *patch) {
	at := func(x, y int) float32 {
		return ink[min(max(y, 0), cellHeight-1)*cellWidth+min(max(x, 0), cellWidth-1)]
	}
	for i := range ink {
		x, y := i%cellWidth, i/cellWidth
		_, fromMiddle := offsetOf(i)
		right, down := (at(x-1, y)-at(x+1, y))/2, (at(x, y-1)-at(x, y+1))/2
		t.changes[0][i], t.changes[1][i], t.changes[2][i], t.changes[3][i] = right, down, down*fromMiddle, right*fromMiddle
	}
	t.ink = *ink
	t.length = t.ink.normalise()
	basis := []*patch{&t.ink}
	for i := range t.changes {
		t.changes[i].flatten()
		t.changes[i].scale(1 / t.length)
		basis = append(basis, &t.changes[i])
	}
	for i, a := range basis {
		for j, b := range basis {
			t.normal[i][j] = a.dot(b)
		}
	}
}

// findBest returns the character whose template correlates best with a cell. The correlation is
// halved if mere stripes explain the cell better, so that lines and edges are not taken for text.
func (set *templateSet) findBest(cell *patch) (glyph int, correlation float64) {
	correlation = -1
	for i := range set {
		if c := set[i].ink.dot(cell); c > correlation {
			glyph, correlation = i, c
		}
	}
	if cell.measureStripes() > correlation {
		return glyph, correlation / 2
	}
	return glyph, correlation
}

// removeSpill takes from a cell that shows a glyph the ink that blur has carried in from its
// neighbours. A neighbour of -1 is absent.
func (set *templateSet) removeSpill(cell *patch, left, glyph, right int) {
	strength := max(set[glyph].ink.dot(cell), 0) / set[glyph].length
	if left >= 0 {
		cell.add(&set[left].spillRight, -strength)
	}
	if right >= 0 {
		cell.add(&set[right].spillLeft, -strength)
	}
	cell.normalise()
}

// misfit is how a character in a cell differs from its template: a shift in pixels of the cell, and
// growth and slant as shares of its height.
type misfit struct{ right, down, growth, slant float64 }

// measureMisfit takes one Lucas-Kanade step from the template to a cell.
func (t *template) measureMisfit(cell *patch) misfit {
	products := vector{t.ink.dot(cell)}
	for i := range t.changes {
		products[i+1] = t.changes[i].dot(cell)
	}
	x := solve(t.normal, products)
	share := func(i int, limit float64) float64 { return min(max(x[i]/max(x[0], 0.3), -limit), limit) }
	return misfit{share(1, 3), share(2, 3), share(3, 0.15), share(4, 0.2)}
}

// measureResidual returns the share of a cell's variance that the template leaves unexplained, when
// the template may move by up to a pixel.
func (t *template) measureResidual(cell *patch) float64 {
	const maxShift = 1.0
	correlation := max(t.ink.dot(cell), 0)
	residual := 1 - correlation*correlation
	for i := range 2 {
		product, square := t.changes[i].dot(cell)-correlation*t.normal[0][i+1], t.normal[i+1][i+1]
		shift := min(max(product/square, -maxShift*correlation), maxShift*correlation)
		residual -= 2*shift*product - shift*shift*square
	}
	return max(residual, 0)
}
