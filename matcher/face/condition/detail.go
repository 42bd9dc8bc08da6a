package condition

import (
	"image"
	"math"
	"slices"
)

// directions are the steps along which detail is measured, with the log ratios of fine to medium and of medium to coarse detail that
// clean photos have on average. Shake wipes the detail out along one of them, and a lens out of focus along all.
var directions = [...]struct {
	step         image.Point
	fine, medium float64
}{
	{image.Pt(1, 0), -1.64, -1.13},
	{image.Pt(0, 1), -1.52, -0.81},
	{image.Pt(1, 1), -1.32, -0.75},
	{image.Pt(1, -1), -1.31, -0.75},
	{image.Pt(2, 1), -1.06, -0.63},
	{image.Pt(2, -1), -1.06, -0.62},
	{image.Pt(1, 2), -0.78, -0.50},
	{image.Pt(1, -2), -0.78, -0.50},
}

// describeBlur returns the ratios of detail by direction, and again from the worst direction to the best.
func (f *face) describeBlur() []float64 {
	var fine, medium, balance []float64
	across := f.measureDetail(directions[0].step.Mul(2))
	for _, d := range directions {
		middle := f.measureDetail(d.step.Mul(2))
		fine = append(fine, f.measureDetail(d.step)-middle-d.fine)
		medium = append(medium, middle-f.measureDetail(d.step.Mul(4))-d.medium)
		balance = append(balance, middle-across)
	}
	byDirection := slices.Concat(fine, medium, balance)
	slices.Sort(fine)
	slices.Sort(medium)
	slices.Sort(balance)
	return slices.Concat(byDirection, fine, medium, balance)
}

// measureDetail returns the log energy of the second differences over a step.
func (f *face) measureDetail(step image.Point) float64 {
	energy := 1.0
	for y := wholeZone.Min.Y; y < wholeZone.Max.Y; y++ {
		for x := wholeZone.Min.X; x < wholeZone.Max.X; x++ {
			bend := f.luma[y+step.Y][x+step.X] + f.luma[y-step.Y][x-step.X] - 2*f.luma[y][x]
			energy += bend * bend
		}
	}
	return math.Log(energy)
}

// describeTones returns the marks of a copier: hard contrast, tones that pile up at black and white, and grain on smooth skin.
func (f *face) describeTones() []float64 {
	var tones, grains histogram
	for y := wholeZone.Min.Y; y < wholeZone.Max.Y; y++ {
		for x := wholeZone.Min.X; x < wholeZone.Max.X; x++ {
			tones.add(f.luma[y][x])
			grains.add(4 * math.Abs(f.luma[y][x]-f.luma[y][x+1]-f.luma[y+1][x]+f.luma[y+1][x+1]))
		}
	}
	features := []float64{
		tones.findQuantile(0.9) - tones.findQuantile(0.1),
		tones.findQuantile(0.04) - tones.findQuantile(0.002),
		tones.findQuantile(0.998) - tones.findQuantile(0.96),
		grains.findQuantile(0.3),
		grains.findQuantile(0.6),
		grains.findQuantile(0.85),
		grains.findQuantile(0.97),
	}
	for i, levels := range features {
		features[i] = math.Log(levels + 3)
	}
	return features
}

// hasTwoTones reports whether two thirds of the face are ink or bare paper, with some of each, as in a fax.
func (f *face) hasTwoTones() bool {
	const tolerance = 24
	levels := countLevels(f.chip, image.Rectangle{Min: wholeZone.Min.Mul(2), Max: wholeZone.Max.Mul(2)}, 1)
	var ink, paper int
	for i := range tolerance {
		ink += levels.counts[i]
		paper += levels.counts[255-i]
	}
	return 3*(ink+paper) > 2*levels.total && 20*min(ink, paper) > levels.total
}

// histogram counts levels from 0 to 255.
type histogram struct {
	counts [256]int
	total  int
}

func (h *histogram) add(level float64) {
	h.counts[min(int(level), len(h.counts)-1)]++
	h.total++
}

// findQuantile returns the level that a share of the values does not exceed.
func (h *histogram) findQuantile(share float64) float64 {
	left := share * float64(h.total)
	for level, count := range h.counts {
		if left -= float64(count); left <= 0 {
			return float64(level)
		}
	}
	return 0
}
