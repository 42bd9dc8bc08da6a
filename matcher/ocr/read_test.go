package ocr_test

import (
	"image"
	"image/color"
	"image/draw"
	"math/rand/v2"
	"slices"
	"testing"

	"vigie/matcher/ocr"
	"vigie/matcher/ocr/ocrtest"
	"vigie/watchlist/mrz"
)

var passport = []string{"P<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L898902C36UTO7408122F1204159ZE184226B<<<<<10"}

func drawPage(lines []string) *image.Gray {
	return ocrtest.DrawPage(rand.New(rand.NewPCG(1, 2)), lines, nil)
}

func TestEveryFormatIsRead(t *testing.T) {
	for _, lines := range [][]string{
		passport,
		{"I<UTOD231458907<<<<<<<<<<<<<<<", "7408122F1204159UTO<<<<<<<<<<<6", "ERIKSSON<<ANNA<MARIA<<<<<<<<<<"},
		{"I<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<", "D231458907UTO7408122F1204159<<<<<<<6"},
		{"V<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L8988901C4XXX4009078F96121096ZE184226B<<<<<<"},
		{"V<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<", "L8988901C4XXX4009078F9612109<<<<<<<<"},
		{"IDFRABERTHIER<<<<<<<<<<<<<<<<<<<<<<<", "8806923102858CORINNE<<<<<<<6512068F6"},
	} {
		if got := ocr.ReadMRZ(drawPage(lines)); got == nil || !slices.Equal(got.Lines, lines) || !got.Clear() {
			t.Errorf("%q is read as %+v", lines, got)
		}
	}
}

// A forger's wrong check digit must reach the officer as it is printed.
func TestWrongCheckDigitsAreNotRepaired(t *testing.T) {
	for _, forged := range []string{"L898902C86", "L898902C38", "L89B902C36"} {
		lines := []string{passport[0], forged + passport[1][10:]}
		if got := ocr.ReadMRZ(drawPage(lines)); got == nil || !slices.Equal(got.Lines, lines) || got.Faults == 0 {
			t.Errorf("%q is read as %+v", lines, got)
		}
	}
}

func TestHiddenCharactersAreDoubts(t *testing.T) {
	page := drawPage(passport)
	zone := ocr.ReadMRZ(page)
	hidden := zone.Origin + 8*zone.Across
	spot := image.Rect(-14, -18, 14, 18).Add(image.Pt(int(real(hidden)), int(imag(hidden))))
	draw.Draw(page, spot, image.NewUniform(color.Gray{Y: 230}), image.Point{}, draw.Src)
	got := ocr.ReadMRZ(page)
	if got == nil || !slices.ContainsFunc(got.Doubts, func(d mrz.Doubt) bool { return d.Line == 0 && d.Position == 8 }) {
		t.Errorf("a letter of the name is hidden: %+v", got)
	}
}

// The first 36 columns of a large visa make a valid small one.
func TestCutOffVisaIsNotClear(t *testing.T) {
	page := drawPage([]string{"V<UTOERIKSSON<<ANNA<MARIA<<<<<<<<<<<<<<<<<<<", "L8988901C4XXX4009078F96121096ZE184226B<<<<<<"})
	zone := ocr.ReadMRZ(page)
	cut := page.SubImage(image.Rect(0, 0, int(real(zone.Origin+35.6*zone.Across)), page.Rect.Dy())).(*image.Gray)
	if got := ocr.ReadMRZ(cut); got != nil && got.Clear() {
		t.Errorf("read without a warning: %q", got.Lines)
	}
}

func TestPicturesWithoutAZone(t *testing.T) {
	noise := image.NewGray(image.Rect(0, 0, 900, 600))
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise.Pix)
	page := drawPage(passport)
	upperPart := page.SubImage(image.Rect(0, 0, page.Rect.Dx(), int(imag(ocr.ReadMRZ(page).Origin))+20)).(*image.Gray)
	for name, img := range map[string]*image.Gray{"noise": noise, "one line": upperPart, "empty": {}, "black": image.NewGray(noise.Rect)} {
		if got := ocr.ReadMRZ(img); got != nil {
			t.Errorf("%s: %q", name, got.Lines)
		}
	}
}

// FuzzReadMRZ paints boxes over a zone and crops it, since random pixels never get past the search for chains.
func FuzzReadMRZ(f *testing.F) {
	page := ocr.Halve(drawPage(passport))
	strip := image.Rect(0, page.Rect.Dy()-100, page.Rect.Dx(), page.Rect.Dy())
	f.Add([]byte{}, uint16(0), uint8(0))
	f.Add([]byte{40, 30, 20, 40, 255, 120, 50, 90, 3, 0}, uint16(130), uint8(20))
	f.Fuzz(func(t *testing.T, boxes []byte, cropRight uint16, cropBottom uint8) {
		img := image.NewGray(image.Rect(0, 0, strip.Dx()-int(cropRight)%strip.Dx(), strip.Dy()-int(cropBottom)%strip.Dy()))
		draw.Draw(img, img.Rect, page, strip.Min, draw.Src)
		for ; len(boxes) >= 5; boxes = boxes[5:] {
			box := image.Rect(0, 0, int(boxes[2]), int(boxes[3])).Add(image.Pt(3*int(boxes[0]), int(boxes[1])%strip.Dy()))
			draw.Draw(img, box, image.NewUniform(color.Gray{Y: boxes[4]}), image.Point{}, draw.Src)
		}
		if got := ocr.ReadMRZ(img); got != nil && got.Validate() != nil {
			t.Errorf("%+v", got)
		}
	})
}
