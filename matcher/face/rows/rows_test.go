//go:build cgo && !nodlib

package rows

import (
	"bytes"
	"errors"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"os"
	"testing"
)

// A reduced pixel is the mean of its square, in whichever order its pixels come, and also where the square is cut.
func TestCanvasAverages(t *testing.T) {
	const width, height = 4001, 3301
	c := NewCanvas(width, height)
	dark, light := bytes.Repeat([]byte{40}, 3*width), bytes.Repeat([]byte{200}, 3*width)
	for y := height; y >= -1; y-- {
		c.Put(1, y, 2, light)
		c.Put(-2, y, 2, dark)
	}
	m := c.Finish()
	if m.Rect.Size() != image.Pt(2001, 1651) {
		t.Fatal(m.Rect)
	}
	for at, want := range map[image.Point]uint8{{0, 0}: 120, {1999, 1650}: 120, {2000, 0}: 40, {2000, 1650}: 40} {
		if got := m.YCbCrAt(at.X, at.Y); got != (color.YCbCr{Y: want, Cb: 128, Cr: 128}) {
			t.Errorf("at %v: %v, want %d", at, got, want)
		}
	}
}

// With a quarter of its coefficients, a progressive JPEG is the whole one at half the size.
func TestJPEGIsLikeGos(t *testing.T) {
	file, err := os.ReadFile("../testdata/specimen-progressive.jpg")
	if err != nil {
		t.Fatal(err)
	}
	whole, err := jpeg.Decode(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	size := whole.Bounds().Size()
	half, err := DecodeJPEG(t.Context(), file, size)
	if err != nil || half.Rect.Size() != size.Div(2) {
		t.Fatal(err)
	}
	off := 0
	for i, got := range half.Y {
		sum := 0
		for k := range 4 {
			sum += int(color.GrayModel.Convert(whole.At(i%half.YStride*2+k%2, i/half.YStride*2+k/2)).(color.Gray).Y)
		}
		off += max(4*int(got)-sum, sum-4*int(got))
	}
	if mean := float64(off) / float64(4*len(half.Y)); mean > 0.5 {
		t.Errorf("pixels differ by %.2f levels on average", mean)
	}
	if _, err := DecodeJPEG(t.Context(), file[:len(file)/2], size); !errors.Is(err, ErrCorrupt) {
		t.Errorf("cut off: %v", err)
	}
	if _, err := DecodeJPEG(t.Context(), file, size.Div(2)); !errors.Is(err, ErrCorrupt) {
		t.Errorf("another size: %v", err)
	}
}

func TestPNGOfEachKind(t *testing.T) {
	r, grey := image.Rect(0, 0, 40, 30), color.Gray{90}
	for name, m := range map[string]interface {
		image.Image
		Set(x, y int, c color.Color)
	}{
		"alpha": image.NewNRGBA(r), "16 bits": image.NewNRGBA64(r), "palette": image.NewPaletted(r, color.Palette{color.Transparent, grey}),
	} {
		m.Set(7, 9, grey)
		var file bytes.Buffer
		if err := png.Encode(&file, m); err != nil {
			t.Fatal(err)
		}
		got, err := DecodePNG(t.Context(), file.Bytes(), r.Max)
		if err != nil || got.YCbCrAt(7, 9).Y != 90 || got.YCbCrAt(8, 9).Y != 255 {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := DecodePNG(t.Context(), file.Bytes()[:file.Len()-30], r.Max); !errors.Is(err, ErrCorrupt) {
			t.Errorf("%s, cut off: %v", name, err)
		}
	}
}
