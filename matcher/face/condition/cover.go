package condition

import (
	"image"
	"math"
	"slices"
)

const cellSide = 4

// edges holds how strongly the luma rises in each of eight directions.
type edges [8]float64

func (e edges) strength() (mean float64) {
	for _, rise := range e {
		mean += rise / float64(len(e))
	}
	return mean
}

// describeCover describes each cell of a zone by its edges, its brightness and its hue. All are relative to the same face's skin
// in another zone, so the tone of that skin cancels out. The factors bring the features to a similar spread.
func (f *face) describeCover(zone, skinZone image.Rectangle) (features []float64) {
	skin := f.averageColour(skinZone)
	noise := 0.004 * skin.luma()
	floor := 0.3*f.measureEdges(zone).strength() + noise
	usual := f.measureEdges(middleZone).strength() + noise
	for y := zone.Min.Y; y < zone.Max.Y; y += cellSide {
		for x := zone.Min.X; x < zone.Max.X; x += cellSide {
			cell := image.Rect(x, y, x+cellSide, y+cellSide)
			rises := f.measureEdges(cell)
			strength := rises.strength()
			for _, rise := range rises {
				features = append(features, 0.5*rise/(strength+floor))
			}
			seen := f.averageColour(cell)
			brightness := min(max(math.Log(seen.luma()/skin.luma()), -1.5), 1.5)
			hue := min(5*compareHues(seen, skin), 1)
			detail := 0.7 * math.Log((strength+noise)/usual)
			features = append(features, brightness, min(math.Abs(brightness), 1), hue, detail)
		}
	}
	return features
}

func (f *face) measureEdges(zone image.Rectangle) (e edges) {
	share := 0.5 / float64(zone.Dx()*zone.Dy())
	for y := zone.Min.Y; y < zone.Max.Y; y++ {
		for x := zone.Min.X; x < zone.Max.X; x++ {
			across := f.luma[y][x+1] - f.luma[y][x-1]
			down := f.luma[y+1][x] - f.luma[y-1][x]
			for i, slope := range [4]float64{across, down, (across + down) / math.Sqrt2, (across - down) / math.Sqrt2} {
				e[i] += share * (math.Abs(slope) + slope)
				e[i+4] += share * (math.Abs(slope) - slope)
			}
		}
	}
	return e
}

// compareHues returns 0 for two colours that differ in brightness alone, and at most 2.
func compareHues(a, b colour) (distance float64) {
	for i := range a {
		distance += math.Abs(a[i]/a.sum() - b[i]/b.sum())
	}
	return distance
}

// hasPatternedCover reports whether three quarters of the mouth and chin have much stronger edges than the eyes, as a checked scarf
// has. Lips and teeth fill less than that, and a beard's edges are weaker.
func (f *face) hasPatternedCover() bool {
	const leastRatio = 1.8
	var strengths []float64
	for y := mouthZone.Min.Y + 2*cellSide; y < mouthZone.Max.Y; y += cellSide {
		for x := mouthZone.Min.X; x < mouthZone.Max.X; x += cellSide {
			strengths = append(strengths, f.measureEdges(image.Rect(x, y, x+cellSide, y+cellSide)).strength())
		}
	}
	slices.Sort(strengths)
	return strengths[len(strengths)/4] > leastRatio*f.measureEdges(eyesZone).strength()
}
