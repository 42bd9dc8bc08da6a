package face

import (
	"bytes"
	"image"
	"math"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

// cutLondonChips returns the chips of a dozen portraits that the weights were not fitted on.
func cutLondonChips(t testing.TB) (chips []dlib.Pixels) {
	t.Helper()
	engine(t)
	paths, _ := filepath.Glob(filepath.Join(testdata(t, "london_frll"), "*", "*.jpg"))
	recognizer, err := dlib.Open(modelDir)
	if err != nil || len(paths) == 0 {
		t.Fatalf("%d portraits, %v", len(paths), err)
	}
	defer recognizer.Close()
	for i := range 12 {
		file, err := os.ReadFile(paths[i*len(paths)/12])
		if err != nil {
			t.Fatal(err)
		}
		decoded, _, err := image.Decode(bytes.NewReader(file))
		if err != nil {
			t.Fatal(err)
		}
		photo := newRGB(decoded.Bounds().Dx()/2, decoded.Bounds().Dy()/2).Pixels
		for at := range photo.W * photo.H {
			r, g, b, _ := decoded.At(at%photo.W*2, at/photo.W*2).RGBA()
			copy(photo.Pix[3*at:], []byte{byte(r >> 8), byte(g >> 8), byte(b >> 8)})
		}
		found, err := recognizer.Detect(photo)
		if err != nil || len(found) == 0 {
			t.Fatalf("no face: %v", err)
		}
		face, err := recognizer.Align(photo, found[0].Box)
		if err != nil {
			t.Fatal(err)
		}
		chips = append(chips, face.Chip)
	}
	return chips
}

// repaintRows returns a change of the levels in some rows of a chip.
func repaintRows(top, bottom int, brush func(x, y int, level float64) float64) func(dlib.Pixels) dlib.Pixels {
	return func(chip dlib.Pixels) dlib.Pixels {
		chip.Pix = slices.Clone(chip.Pix)
		for i := 3 * top * chip.W; i < 3*bottom*chip.W; i++ {
			chip.Pix[i] = byte(brush(i/3%chip.W, i/3/chip.W, float64(chip.Pix[i])))
		}
		return chip
	}
}

func TestConditionsRaiseTheirCues(t *testing.T) {
	black := func(_, _ int, _ float64) float64 { return 15 }
	checked := func(x, y int, _ float64) float64 { return float64(30 + (x/8+y/8)%2*200) }
	dim := func(_, _ int, level float64) float64 { return 0.3 * level }
	darkSkin := func(_, _ int, level float64) float64 { return 255 * math.Pow(level/255, 1.6) }
	blur := func(chip dlib.Pixels) dlib.Pixels { return rgb{chip}.resize(22, 22).resize(150, 150).Pixels }
	chips := cutLondonChips(t)
	for name, c := range map[string]struct {
		change func(dlib.Pixels) dlib.Pixels
		wall   byte
		cue    string
	}{
		"a cap":                           {repaintRows(0, 26, black), 200, ""},
		"darker skin before a white wall": {repaintRows(0, 150, darkSkin), 255, ""},
		"a lit face at night":             {dlib.Pixels.Mirror, 0, ""},
		"sunglasses":                      {repaintRows(34, 64, black), 200, watchlist.CuePhotoEyesCovered},
		"a veil":                          {repaintRows(78, 150, black), 200, watchlist.CuePhotoMouthCovered},
		"a checked scarf":                 {repaintRows(78, 150, checked), 200, watchlist.CuePhotoMouthCovered},
		"dusk":                            {repaintRows(0, 150, dim), 70, watchlist.CuePhotoTooDark},
		"a window behind":                 {repaintRows(0, 150, dim), 255, watchlist.CuePhotoBacklit},
		"out of focus":                    {blur, 200, watchlist.CuePhotoBlurred},
	} {
		wall := dlib.Pixels{W: 1, H: 1, Pix: []byte{c.wall, c.wall, c.wall}}
		for i, chip := range chips {
			chip = c.change(chip)
			q := qualityOf(poseOf(frontal(), viewOf(400, 300), 400, 300), lightOf(chip))
			addConditions(&q, chip, wall, image.Rect(0, 0, 1, 1))
			var err error
			if q.Flags, err = Verdict(q, false); err != nil || q.Cue() != c.cue {
				t.Errorf("%s, face %d: flags %v, %v", name, i, q.Flags, err)
			}
			flags, err := Verdict(q, true)
			if err != nil || slices.Contains(flags, watchlist.FlagLowQualityReference) != (c.cue != "") {
				t.Errorf("%s, face %d as a reference: flags %v, %v", name, i, flags, err)
			}
		}
	}
}

func TestPossiblePhotocopyFlagsOnlyAReference(t *testing.T) {
	q := qualityOf(poseOf(frontal(), viewOf(400, 300), 400, 300), lightOf(skin(0.4, 1, 1)))
	q.Components = append(q.Components, watchlist.QualityComponent{Name: watchlist.ComponentPhotocopy, Value: 0.5})
	probe, _ := Verdict(q, false)
	reference, err := Verdict(q, true)
	if err != nil || len(probe) > 0 || !slices.Contains(reference, watchlist.FlagLowQualityReference) {
		t.Errorf("as a probe %v, as a reference %v, %v", probe, reference, err)
	}
}

func TestBlackAndWhitePortraitRaisesNoCue(t *testing.T) {
	const portrait = "../../var/demo-faces/profile-picture-4.jpg"
	if _, err := os.Stat(portrait); err != nil {
		t.Skip("SKIPPED: no portrait; run `make demo-faces`")
	}
	for _, side := range []int{320, 400, 480, 512} {
		photo, _ := fromImage(decodeFile(t, portrait)).scaled(side, false).encode()
		if s, err := extract(t, engine(t), photo); err != nil || s.Quality.Cue() != "" {
			t.Errorf("%d px: flags %v, %v", side, s.Quality.Flags, err)
		}
	}
}

func TestConditionsOfABlackChipAreNumbers(t *testing.T) {
	var q watchlist.FaceQuality
	addConditions(&q, dlib.NewPixels(150, 150), dlib.NewPixels(1, 1), image.Rectangle{})
	for _, c := range q.Components {
		if math.IsNaN(c.Value) || c.Value < 0 || c.Value > 1 {
			t.Errorf("%+v", c)
		}
	}
}

func BenchmarkConditions(b *testing.B) {
	chip := skin(0.4, 1, 1)
	for b.Loop() {
		addConditions(&watchlist.FaceQuality{}, chip, chip, image.Rect(50, 50, 100, 100))
	}
}
