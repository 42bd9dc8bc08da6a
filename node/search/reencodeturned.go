package search

import (
	"bytes"
	"image"
	"image/color"
	"image/jpeg"
)

const (
	// gridSide is the side of the grid of grey levels by which two photos are compared.
	gridSide = 32
	// maxPixels bounds what is decoded here. The engine keeps photos of at most 1280 px a side.
	maxPixels = 2048 * 2048
)

type grid [gridSide][gridSide]int

// isTurned reports whether the engine turned a stored photo to make the upright one: whether the stored one is nearer
// to it after one of the quarter turns than as it is. Both are JPEGs that the engine wrote.
func isTurned(stored, upright []byte) bool {
	a, okA := readGrid(stored)
	b, okB := readGrid(upright)
	if !okA || !okB {
		return false
	}
	asStored := a.measureDistance(b)
	for range 3 {
		if a = a.turn(); a.measureDistance(b) < asStored {
			return true
		}
	}
	return false
}

// readGrid samples a JPEG at the centres of the grid's cells, which a quarter turn maps onto each other.
func readGrid(photo []byte) (*grid, bool) {
	if size, err := jpeg.DecodeConfig(bytes.NewReader(photo)); err != nil || size.Width*size.Height > maxPixels {
		return nil, false
	}
	picture, err := jpeg.Decode(bytes.NewReader(photo))
	if err != nil {
		return nil, false
	}
	g, size := new(grid), picture.Bounds().Size()
	for y := range gridSide {
		for x := range gridSide {
			at := image.Pt((2*x+1)*size.X, (2*y+1)*size.Y).Div(2 * gridSide)
			grey, _, _, _ := color.GrayModel.Convert(picture.At(at.X, at.Y)).RGBA()
			g[y][x] = int(grey)
		}
	}
	return g, true
}

// turn returns the grid after a quarter turn.
func (g *grid) turn() *grid {
	out := new(grid)
	for y := range gridSide {
		for x := range gridSide {
			out[x][gridSide-1-y] = g[y][x]
		}
	}
	return out
}

func (g *grid) measureDistance(other *grid) (sum int) {
	for y := range gridSide {
		for x := range gridSide {
			d := g[y][x] - other[y][x]
			sum += max(d, -d)
		}
	}
	return sum
}
