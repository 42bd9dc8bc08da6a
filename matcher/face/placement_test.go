package face

import (
	"math"
	"math/rand/v2"
	"testing"
)

func drawNoise(w, h int) rgb {
	p := newRGB(w, h)
	_, _ = rand.NewChaCha8([32]byte{}).Read(p.Pix)
	return p
}

func TestSamplesAreBilinearUpToTheEdges(t *testing.T) {
	for _, p := range []rgb{drawNoise(1, 1), drawNoise(2, 2), drawNoise(5, 3)} {
		for y := -1.0; y < 4; y += 0.125 {
			for x := -1.0; x < 6; x += 0.125 {
				want := [3]uint32{128, 128, 128}
				if x >= 0 && y >= 0 && int(x) < p.W-1 && int(y) < p.H-1 {
					fx, fy := x-math.Floor(x), y-math.Floor(y)
					for c := range want {
						mix := func(row []byte) float64 { return (1-fx)*float64(row[3*int(x)+c]) + fx*float64(row[3*int(x)+3+c]) }
						want[c] = uint32(math.Round((1-fy)*mix(p.row(int(y))) + fy*mix(p.row(int(y)+1))))
					}
				}
				if r, g, b := p.sumSamples(complex(x, y), []complex128{0}); [3]uint32{r, g, b} != want {
					t.Fatalf("%d x %d px at %v, %v: %d %d %d, want %v", p.W, p.H, x, y, r, g, b, want)
				}
			}
		}
	}
}

// A plane is scaled along the other axis first, so a transposed one rounds alike.
func TestColoursAreScaledLikePlanes(t *testing.T) {
	transposeChannel := func(p rgb, c int) plane {
		out := newPlane(p.H, p.W)
		for i := range p.W * p.H {
			out.row(i % p.W)[i/p.W] = p.Pix[3*i+c]
		}
		return out
	}
	for _, size := range [][4]int{{37, 29, 11, 7}, {16, 16, 8, 8}, {5, 3, 13, 9}, {2, 9, 1, 1}} {
		p, w, h := drawNoise(size[0], size[1]), size[2], size[3]
		for c := range 3 {
			if got, want := transposeChannel(p.resize(w, h), c), transposeChannel(p, c).resize(h, w); string(got.pix) != string(want.pix) {
				t.Errorf("%v, channel %d: %v, want %v", size, c, got.pix, want.pix)
			}
		}
	}
}
