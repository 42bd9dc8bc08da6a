package evalfaces

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/jpeg"
	"math"
	"math/rand/v2"
	"testing"

	"vigie/internal/testkit"
	"vigie/models"
	"vigie/watchlist"
)

// texture draws soft random spots: low frequencies as a face has them.
func texture(seed uint64, size int, scale, dx, dy, gain float64) *facePatch {
	r := rand.New(rand.NewPCG(seed, 3))
	type spot struct{ x, y, wide, high float64 }
	spots := make([]spot, 60)
	for i := range spots {
		spots[i] = spot{r.Float64(), r.Float64(), 0.03 + 0.08*r.Float64(), r.NormFloat64()}
	}
	m := image.NewGray(image.Rect(0, 0, size, size))
	for y := range size {
		for x := range size {
			u, v := (float64(x)/float64(size)-0.5-dx)/scale+0.5, (float64(y)/float64(size)-0.5-dy)/scale+0.5
			sum := 0.0
			for _, s := range spots {
				sum += s.high * math.Exp(-((u-s.x)*(u-s.x)+(v-s.y)*(v-s.y))/(2*s.wide*s.wide))
			}
			m.Pix[y*m.Stride+x] = uint8(min(max(128+gain*sum, 0), 255))
		}
	}
	return &facePatch{m, float64(size) / 2, float64(size) / 2, float64(size) / 2}
}

// TestLikeness: the same picture moved, stretched, scaled and dimmed is the same, and
// another is not.
func TestLikeness(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	a := texture(1, 300, 1, 0, 0, 30)
	for name, c := range map[string]struct {
		b    *facePatch
		same bool
	}{
		"itself":            {a, true},
		"smaller and moved": {texture(1, 200, 0.9, 0.06, -0.04, 30), true},
		"larger and dimmed": {texture(1, 420, 1.12, -0.05, 0.03, 18), true},
		"another":           {texture(2, 300, 1, 0, 0, 30), false},
	} {
		if got := likeness(a, c.b); (got >= likePicture) != c.same {
			t.Errorf("%s: likeness %.3f", name, got)
		}
	}
}

// confused takes everybody for one person, whose face fills the middle of each photo.
type confused struct{ fake }

func (confused) Extract(context.Context, watchlist.Photo) (watchlist.FaceSample, []watchlist.StageTime, error) {
	return watchlist.FaceSample{Box: watchlist.Box{Left: 50, Top: 50, Right: 150, Bottom: 150}}, nil, nil
}

func (confused) Both(context.Context, watchlist.Photo) (watchlist.FaceSample, []float32, []watchlist.StageTime, error) {
	t := make([]float32, models.DlibDim)
	t[3] = 1
	return watchlist.FaceSample{Template: t}, t, nil, nil
}

// Copies of one photograph, under a name each and in two groups, are one person; the
// templates, which tell nobody apart, decide nothing.
func TestDoublesOfSeveralGroups(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	dir := t.TempDir()
	for i := range 5 { // p3 has a photograph of his own
		var b bytes.Buffer
		if err := jpeg.Encode(&b, texture(uint64(i/3*(4-i)), 200, 1, 0, 0, 30).gray, nil); err != nil {
			t.Fatal(err)
		}
		write(t, dir, fmt.Sprintf("%s/p%d/a.jpg", []string{"east", "west"}[i/2%2], i), b.String())
	}
	set, err := Load(t.Context(), dir, confused{}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := set.findDoubles(t.Context(), confused{}, calibration(t), Options{}); err != nil {
		t.Fatal(err)
	}
	if set.Doubles != 4*3/2 || !set.Faults[[2]string{"p0", "p2"}] || set.Faults[[2]string{"p0", "p3"}] {
		t.Errorf("%d pairs, %v", set.Doubles, set.Faults)
	}
	same := newPictures(6)
	same[1], same[3], same[5] = 0, 2, 3
	if got := same.of(double{1, 5}); got != (double{2, 0}) {
		t.Errorf("pictures %v", got)
	}
}
