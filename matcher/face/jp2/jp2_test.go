package jp2

import (
	"encoding/binary"
	"errors"
	"image/color"
	"os"
	"path/filepath"
	"testing"
)

func readSample(t testing.TB, name string) []byte {
	t.Helper()
	file, err := os.ReadFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	return file
}

// Each sample has 64 x 48 px, in two halves of one colour each.
func TestDecode(t *testing.T) {
	coloured := [2]color.RGBA{{200, 40, 40, 255}, {30, 60, 220, 255}}
	for name, halves := range map[string][2]color.RGBA{
		"rgb.jp2": coloured, "rgb.j2k": coloured, "ycc.jp2": coloured, "alpha.jp2": coloured,
		"grey16.jp2": {{64, 64, 64, 255}, {191, 191, 191, 255}},
	} {
		file := readSample(t, name)
		if head, err := ReadHeader(file); err != nil || !Detect(file) || head.Width != 64 || head.Height != 48 {
			t.Fatalf("%s: %+v, %v", name, head, err)
		}
		img, err := Decode(file)
		if errors.Is(err, ErrAbsent) {
			t.Skip("SKIPPED: this build has no JPEG 2000 decoder")
		} else if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		near := func(a, b uint8) bool { return max(a, b)-min(a, b) <= 3 }
		for i, want := range halves {
			got := color.RGBAModel.Convert(img.At(16+32*i, 40)).(color.RGBA)
			if !near(got.R, want.R) || !near(got.G, want.G) || !near(got.B, want.B) {
				t.Errorf("%s: half %d is %v, want %v", name, i, got, want)
			}
		}
		if _, err := Decode(file[:len(file)-20]); !errors.Is(err, ErrCorrupt) {
			t.Errorf("%s cut off: %v", name, err)
		}
	}
}

func TestTooManyTilesAreRefused(t *testing.T) {
	file := readSample(t, "rgb.j2k")
	binary.BigEndian.PutUint32(file[24:], 1)
	binary.BigEndian.PutUint32(file[28:], 1)
	if _, err := ReadHeader(file); !errors.Is(err, ErrUnsupported) {
		t.Errorf("3,072 tiles: %v", err)
	}
}

func FuzzDecode(f *testing.F) {
	for _, name := range []string{"rgb.jp2", "rgb.j2k", "grey16.jp2"} {
		f.Add(readSample(f, name))
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		head, err := ReadHeader(file)
		if err != nil || head.Width*head.Height > 1<<16 {
			return
		}
		if img, err := Decode(file); err == nil && (img.Bounds().Dx() != head.Width || img.Bounds().Dy() != head.Height) {
			t.Errorf("%v pixels under the header %+v", img.Bounds(), head)
		}
	})
}
