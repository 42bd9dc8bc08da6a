package search

import (
	"bytes"
	"image"
	"image/jpeg"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/image/draw"

	"vigie/internal/testkit"
	"vigie/matcher/face"
	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

func encodeJPEG(t *testing.T, m image.Image) []byte {
	t.Helper()
	var b bytes.Buffer
	must(t, jpeg.Encode(&b, m, &jpeg.Options{Quality: 90}))
	return b.Bytes()
}

// turnJPEG turns a photo by some quarter turns.
func turnJPEG(t *testing.T, photo []byte, quarters int) []byte {
	t.Helper()
	m, err := jpeg.Decode(bytes.NewReader(photo))
	must(t, err)
	for range quarters {
		size := m.Bounds().Size()
		turned := image.NewRGBA(image.Rect(0, 0, size.Y, size.X))
		for y := range size.Y {
			for x := range size.X {
				turned.Set(size.Y-1-y, x, m.At(x, y))
			}
		}
		m = turned
	}
	return encodeJPEG(t, m)
}

// readPortraits returns about n evenly spread photos of a set of the test data, of different persons: a file's name
// has the person before its last underscore, and exclude_pairs.csv names those who are in the set under two names.
func readPortraits(t *testing.T, set, pattern string, n int) (photos [][]byte) {
	t.Helper()
	dir := testkit.FindData("faces", set)
	paths, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil || len(paths) == 0 {
		t.Skipf("SKIPPED: no test photos in %s; set VIGIE_TESTDATA", dir)
	}
	person := func(path string) string { return path[:strings.LastIndex(path, "_")] }
	twice, _ := os.ReadFile(filepath.Join(dir, "exclude_pairs.csv")) // Not every set has one.
	paths = slices.DeleteFunc(paths, func(p string) bool { return bytes.Contains(twice, []byte(filepath.Base(person(p)))) })
	paths = slices.CompactFunc(paths, func(a, b string) bool { return person(a) == person(b) })
	for part := range slices.Chunk(paths, max(1, len(paths)/n)) {
		photo, err := os.ReadFile(part[0])
		must(t, err)
		photos = append(photos, photo)
	}
	return photos
}

// placeInFrame puts a portrait into a phone's 12 MP frame, of which the stored copy keeps a third of the resolution.
func placeInFrame(t *testing.T, photo []byte) []byte {
	t.Helper()
	portrait, err := jpeg.Decode(bytes.NewReader(photo))
	must(t, err)
	frame := image.NewRGBA(image.Rect(0, 0, 3000, 4000))
	draw.ApproxBiLinear.Scale(frame, image.Rect(800, 900, 2200, 2300), portrait, portrait.Bounds(), draw.Src, nil)
	return encodeJPEG(t, frame)
}

// TestSameSample measures both sides of sameSample with the real engine: the stored copy of a photo gives its template
// again, and no other photo does.
func TestSameSample(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	if !dlib.Available() {
		t.Skip("SKIPPED: needs the face engine")
	}
	photos := readPortraits(t, "london_frll", "img_675/neutral*.jpg", 17)
	for i := range photos {
		photos[i] = placeInFrame(t, photos[i])
	}
	photos = append(photos, readPortraits(t, "nigeria_officials", "img_250/*.jpg", 100)...)
	engine, err := face.NewEngine(face.Options{ModelDir: "../../var/models", Workers: 1})
	if err != nil {
		t.Skipf("SKIPPED: %v", err)
	}
	defer engine.Close()
	var (
		stored       []watchlist.Face
		same, others []float64
	)
	for i, photo := range photos {
		sample, kept, err := engine.Enrol(t.Context(), watchlist.Photo{Bytes: photo})
		if err != nil {
			continue
		}
		again, _, err := engine.Enrol(t.Context(), watchlist.Photo{Bytes: kept})
		if err != nil {
			t.Errorf("the copy of photo %d: %v", i, err)
			continue
		}
		for _, f := range stored {
			others = append(others, measureLikeness(f, again))
		}
		f := watchlist.Face{Model: sample.Model, Template: watchlist.EncodeTemplate(sample.Template)}
		stored, same = append(stored, f), append(same, measureLikeness(f, again))
	}
	slices.Sort(same)
	slices.Sort(others)
	t.Logf("the least alike of %d copies: %.4f; the most alike of %d other pairs: %.4f",
		len(same), same[:5], len(others), others[len(others)-5:])
	if same[0] < sameSample || others[len(others)-1] >= sameSample {
		t.Error("the limit does not part a photo's own copy from other photos")
	}
}
