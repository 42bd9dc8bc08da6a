package face

import (
	"bytes"
	"image"
	"image/gif"
	"io"
	"math"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/image/bmp"
	"golang.org/x/image/tiff"

	"vigie/internal/testkit"
	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

func TestTurnsAddUp(t *testing.T) {
	p := plane{pix: []uint8{1, 2, 3, 4, 5, 6}, stride: 3, w: 3, h: 2}
	for o := 1; o <= 8; o++ {
		for _, turn := range []int{noTurn, halfTurn, clockwise, anticlockwise} {
			if got, want := p.turn(addTurn(o, turn)), p.turn(o).turn(turn); !bytes.Equal(got.pix, want.pix) || got.w != want.w {
				t.Errorf("orientation %d, then %d: %v, want %v", o, turn, got.pix, want.pix)
			}
		}
	}
}

func measureDistance(a, b []float32) (d float64) {
	for i := range a {
		d += float64(a[i]-b[i]) * float64(a[i]-b[i])
	}
	return math.Sqrt(d)
}

// TestAnyWayUp checks that a turned photo gives the upright one's template, and a box in the photo as it was sent.
// With -short it takes the drawn specimen alone; otherwise the London set too.
func TestAnyWayUp(t *testing.T) {
	e := engine(t)
	photos := [][]byte{jpegOf(t, dlib.Specimen(), 95)}
	if testkit.RunsSize(testkit.Large) {
		files, _ := filepath.Glob(filepath.Join(testdata(t, "london_frll"), "img_675", "neutral_front*"))
		for _, file := range files {
			b, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			photos = append(photos, b)
		}
	}
	farthest := 0.0
	for i, photo := range photos {
		upright, err := extract(t, e, photo)
		img, _, _ := image.Decode(bytes.NewReader(photo))
		if err != nil {
			t.Fatal(i, err)
		}
		for _, turn := range []int{halfTurn, clockwise, anticlockwise} {
			b, _ := fromImage(img).turn(turn).encode()
			got, err := extract(t, e, b)
			if err != nil {
				t.Errorf("photo %d, turn %d: %v", i, turn, err)
				continue
			}
			u := upright.Box
			r := turnedBox(turn, image.Rect(u.Left, u.Top, u.Right, u.Bottom), img.Bounds().Dx(), img.Bounds().Dy())
			d := measureDistance(got.Template, upright.Template)
			if farthest = max(farthest, d); d > 0.2 ||
				overlap(got.Box, watchlist.Box{Left: r.Min.X, Top: r.Min.Y, Right: r.Max.X, Bottom: r.Max.Y}) < 0.6 {
				t.Errorf("photo %d, turn %d: distance %.2f, box %v, want %v", i, turn, d, got.Box, r)
			}
		}
	}
	t.Logf("%d photos in three turns; the farthest template is %.3f from the upright one", len(photos), farthest)
}

func TestOfficeFormats(t *testing.T) {
	e := engine(t)
	for name, encode := range map[string]func(io.Writer, image.Image) error{
		"BMP": bmp.Encode,
		"TIFF": func(w io.Writer, m image.Image) error {
			return tiff.Encode(w, m, &tiff.Options{Compression: tiff.Deflate})
		},
		"GIF": func(w io.Writer, m image.Image) error { return gif.Encode(w, m, nil) },
	} {
		var file bytes.Buffer
		if err := encode(&file, dlib.Specimen()); err != nil {
			t.Fatal(err)
		}
		if _, err := extract(t, e, file.Bytes()); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := extract(t, e, file.Bytes()[:file.Len()/2]); code(err) != watchlist.FaceCorrupt {
			t.Errorf("half a %s: %v", name, err)
		}
	}
}
