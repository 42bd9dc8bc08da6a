package ocr

import (
	"cmp"
	"image"
	"math"
	"math/cmplx"
	"slices"
)

const (
	// A chain has between minLinks and maxLinks blobs.
	minLinks, maxLinks = 8, 46
	// linkTolerance is how far a blob may lie from where the chain expects it, in pitches.
	linkTolerance = 0.3
	// maxSkipped is how many characters in a row a chain may lack.
	maxSkipped = 2
	// bucketSide is the side of the squares by which blobs are looked up, in pixels.
	bucketSide = 16
)

// link is a blob in a chain.
type link struct {
	blob   int
	column int
	centre complex128
}

// chain is a row of blobs at a fixed pitch, in order of their columns. It may run against the
// direction of reading.
type chain struct {
	links []link
	// regularity grows with each blob that lies where it was expected.
	regularity float64
}

// blobIndex finds blobs by their place.
type blobIndex struct {
	blobs   []blob
	grid    image.Point
	buckets [][]int32
}

func newBlobIndex(blobs []blob, size image.Point) *blobIndex {
	x := &blobIndex{blobs: blobs, grid: size.Div(bucketSide).Add(image.Pt(1, 1))}
	x.buckets = make([][]int32, x.grid.X*x.grid.Y)
	for i, b := range blobs {
		at := int(imag(b.centre))/bucketSide*x.grid.X + int(real(b.centre))/bucketSide
		x.buckets[at] = append(x.buckets[at], int32(i))
	}
	return x
}

// findNearest returns the blob nearest to a point, within a radius and of about a size. It passes
// over the blob except, and returns -1 if there is none.
func (x *blobIndex) findNearest(p complex128, radius, size float64, except int) (nearest int, distance float64) {
	const sizeRatio = 1.6
	nearest, least := -1, radius*radius
	for row := max(int(imag(p)-radius)/bucketSide, 0); row <= min(int(imag(p)+radius)/bucketSide, x.grid.Y-1); row++ {
		for column := max(int(real(p)-radius)/bucketSide, 0); column <= min(int(real(p)+radius)/bucketSide, x.grid.X-1); column++ {
			for _, i := range x.buckets[row*x.grid.X+column] {
				b := x.blobs[i]
				d := b.centre - p
				squared := real(d)*real(d) + imag(d)*imag(d)
				if squared < least && int(i) != except && b.size < sizeRatio*size && size < sizeRatio*b.size {
					nearest, least = int(i), squared
				}
			}
		}
	}
	return nearest, math.Sqrt(least)
}

// findChains returns the chains among the blobs of a picture, the most regular first.
func findChains(blobs []blob, size image.Point) []chain {
	index := newBlobIndex(blobs, size)
	taken := make([]bool, len(blobs))
	var chains []chain
	for i, b := range blobs {
		if taken[i] {
			continue
		}
		next, pitch := index.findNearest(b.centre, 2*b.size, b.size, i)
		if next < 0 || pitch < 0.6*b.size {
			continue
		}
		c := chain{links: []link{{i, 0, b.centre}, {next, 1, blobs[next].centre}}}
		c.extend(index, b.size)
		c.reverse()
		c.extend(index, b.size)
		if len(c.links) < minLinks || c.regularity < minLinks/2 {
			continue
		}
		for _, l := range c.links {
			taken[l.blob] = true
		}
		chains = append(chains, c)
	}
	slices.SortStableFunc(chains, func(a, b chain) int { return cmp.Compare(b.regularity, a.regularity) })
	return chains
}

// extend adds blobs of about a size after the last one, for as long as they keep the pitch.
func (c *chain) extend(index *blobIndex, size float64) {
	const lookBack = 6
	for skipped := 0; len(c.links) < maxLinks; {
		last, earlier := c.links[len(c.links)-1], c.links[max(len(c.links)-1-lookBack, 0)]
		step := (last.centre - earlier.centre) / complex(float64(last.column-earlier.column), 0)
		tolerance := linkTolerance * cmplx.Abs(step)
		found, off := index.findNearest(last.centre+step*complex(float64(skipped+1), 0), tolerance, size, last.blob)
		if found < 0 {
			if skipped++; skipped > maxSkipped || len(c.links) < 4 {
				return
			}
			continue
		}
		c.links = append(c.links, link{found, last.column + skipped + 1, index.blobs[found].centre})
		c.regularity += 1 - 1.5*off/tolerance*off/tolerance - float64(skipped)/2
		size += (index.blobs[found].size - size) / 4
		skipped = 0
	}
}

func (c *chain) reverse() {
	slices.Reverse(c.links)
	for i := range c.links {
		c.links[i].column = -c.links[i].column
	}
}
