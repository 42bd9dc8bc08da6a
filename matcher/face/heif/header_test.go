package heif

import (
	"errors"
	"image"
	"os"
	"path/filepath"
	"testing"

	"vigie/matcher/face/rows"
)

// Each table of orientations does to a point what its name says.
func TestOrientationTables(t *testing.T) {
	// shown is where each EXIF orientation displays the stored point (1, 2), seen from the centre with y downwards.
	shown := [9]image.Point{1: {1, 2}, 2: {-1, 2}, 3: {-1, -2}, 4: {1, -2}, 5: {2, 1}, 6: {-2, 1}, 7: {-2, -1}, 8: {2, -1}}
	for o := 1; o <= 8; o++ {
		p := shown[o]
		if shown[afterTurn[o]] != image.Pt(p.Y, -p.X) || shown[afterLeftRight[o]] != image.Pt(-p.X, p.Y) ||
			shown[afterTopBottom[o]] != image.Pt(p.X, -p.Y) {
			t.Errorf("orientation %d", o)
		}
	}
}

// FuzzReadHeader checks that the tiles of whatever is accepted cover the picture.
func FuzzReadHeader(f *testing.F) {
	paths, _ := filepath.Glob("../testdata/formats/*.[ha][ev]i[cf]")
	if len(paths) == 0 {
		f.Fatal("no files to start from")
	}
	for _, path := range paths {
		file, err := os.ReadFile(path)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		Detect(file)
		h, err := ReadHeader(file)
		if _, unsupported := errors.AsType[rows.UnsupportedError](err); unsupported || errors.Is(err, rows.ErrCorrupt) {
			return
		}
		l := h.colour
		covered := image.Rect(0, 0, l.columns*l.tileSize.X, len(l.tiles)/l.columns*l.tileSize.Y)
		shown := image.Rectangle{Max: h.Size}.Add(h.corner)
		if err != nil || shown.Empty() || !shown.In(covered) || h.Orientation < 1 || h.Orientation > 8 || h.Memory <= 0 {
			t.Fatalf("%v in %v, orientation %d, memory %d, %v", shown, covered, h.Orientation, h.Memory, err)
		}
	})
}
