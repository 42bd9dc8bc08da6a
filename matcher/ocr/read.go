package ocr

import (
	"image"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

const (
	// minSide is the least width and height of a picture that is searched, in pixels.
	minSide = 16
	// searchSide is the longest side of the first picture in which blobs are looked for.
	searchSide = 1100
	// maxChainsTried bounds the work of one search.
	maxChainsTried = 8
	// maxDoubts is the number of doubts beyond which a reading is a guess, and is not given.
	maxDoubts = 30
	// doubtsPerFault weighs a fault against doubts when readings are compared.
	doubtsPerFault = 4
)

// Result is a zone that was read, and where it lies.
type Result struct {
	mrz.Scan
	// Faults counts wrong check digits, unknown countries and impossible dates.
	Faults int
	// Origin is the middle of the first character, in pixels. Across and Down are the vectors of one
	// character pitch along the lines and down the page, in the left half of the zone.
	Origin, Across, Down complex128
}

// Clear reports whether nothing speaks against the reading.
func (r *Result) Clear() bool { return r.Faults == 0 && len(r.Doubts) == 0 }

// BetterThan reports whether less speaks against the reading than against another, which may be nil.
func (r *Result) BetterThan(other *Result) bool {
	return other == nil || doubtsPerFault*r.Faults+len(r.Doubts) < doubtsPerFault*other.Faults+len(other.Doubts)
}

// search is one way to look for blobs: at so many halvings from the first picture, and this much darker than the paper.
type search struct {
	halvings int
	darker   float32
}

// searches are tried in turn until one gives a good reading.
var searches = []search{{0, 0.13}, {-1, 0.13}, {0, 0.28}, {0, 0.05}, {-1, 0.28}, {1, 0.13}, {-1, 0.05}}

// ReadMRZ reads the zone in a picture, in whatever direction it lies. It returns nil if there is no
// readable zone. Characters need a pitch of about 6 pixels or more. The work grows with the
// picture's area, which the caller bounds.
func ReadMRZ(img *image.Gray) *Result {
	if min(img.Rect.Dx(), img.Rect.Dy()) < minSide {
		return nil
	}
	reader := zoneReader{picture: newPyramid(img)}
	first := 0
	for first+1 < len(reader.picture) && max(img.Rect.Dx(), img.Rect.Dy())>>first > searchSide {
		first++
	}
	var doubled *image.Gray
	for i, s := range searches {
		switch level := first + s.halvings; {
		case level >= 0 && level < len(reader.picture):
			reader.search(reader.picture[level], 1/float64(int(1)<<level), s.darker)
		case level < 0 && max(img.Rect.Dx(), img.Rect.Dy()) <= searchSide*2/3:
			if doubled == nil {
				doubled = double(img)
			}
			reader.search(doubled, 2, s.darker)
		}
		if reader.done() || reader.best != nil && i > 0 {
			break
		}
	}
	return reader.best
}

// zoneReader keeps the best reading of a picture over several searches.
type zoneReader struct {
	picture pyramid
	best    *Result
	// seeds are the rows from which a block was built.
	seeds []*row
}

// done reports whether more searching is useless. A fault without any doubt is printed on the document.
func (z *zoneReader) done() bool {
	const maxSeeds = 4
	return len(z.seeds) >= maxSeeds || z.best != nil && (z.best.Faults == 0 || len(z.best.Doubts) == 0)
}

// search tries the chains in a picture that has the given scale.
func (z *zoneReader) search(img *image.Gray, scale float64, darker float32) {
	chains := findChains(findBlobs(img, darker), img.Rect.Size())
	for _, c := range chains[:min(len(chains), maxChainsTried)] {
		middle := c.links[len(c.links)/2].centre / complex(scale, 0)
		if slices.ContainsFunc(z.seeds, func(r *row) bool { return r.covers(middle) }) {
			continue
		}
		seed := startRow(z.picture, c, scale)
		if seed == nil {
			continue
		}
		z.seeds = append(z.seeds, seed)
		for _, w := range findWindows(findBlock(seed)) {
			if result := readWindow(w); result != nil && result.BetterThan(z.best) {
				z.best = result
			}
			if z.best != nil && z.best.Faults == 0 {
				return
			}
		}
		if z.done() {
			return
		}
	}
}

// readWindow reads the characters in a window. It returns nil if they are no zone.
func readWindow(w window) *Result {
	rows := w.fitRows()
	cells := watchlist.Map(rows, (*row).readCells)
	if countUnclear(cells) > 2*maxDoubts/3 {
		return nil
	}
	if last := len(rows) - 1; w.width == 36 && rows[last].mayContinue(cells[last]) {
		// The first 36 characters of a visa's 44 are a valid zone too, and no check digit tells.
		cells[last][w.width-1].obscured = true
	}
	d := decode(cells)
	if len(d.scan.Doubts)+doubtsPerFault*max(d.faults-2, 0) > maxDoubts && len(d.scan.Doubts) > maxDoubts/4 {
		return nil
	}
	top := rows[0]
	_, across, down := top.frame(float64(top.first + w.width/8))
	return &Result{Scan: d.scan, Faults: d.faults, Origin: top.centre.at(float64(top.first)), Across: across, Down: down}
}
