package face

import (
	"image"
	"image/color"
	"image/draw"
	"path/filepath"
	"testing"

	"vigie/watchlist"
)

func TestGhostImage(t *testing.T) {
	e := engine(t)
	files, _ := filepath.Glob(filepath.Join(testdata(t, "london_frll"), "img_675", "neutral_front*"))
	for _, c := range []struct {
		name         string
		person, side int
		veil         uint8 // the opacity of the white that lies over the second face
		want         string
	}{
		{"smaller and paler", 2, 320, 120, "ok"},
		{"smaller", 2, 270, 0, "ok"},
		{"paler and larger", 2, 520, 160, "ok"},
		{"another person, smaller and paler", 3, 320, 120, watchlist.FaceMultiple},
	} {
		t.Run(c.name, func(t *testing.T) {
			page := grey(800, 560)
			portrait := drawHead(page, decodeFile(t, files[2]), image.Pt(600, 280), 450)
			ghost := drawHead(page, decodeFile(t, files[c.person]), image.Pt(200, 280), c.side)
			draw.Draw(page, ghost, image.NewUniform(color.NRGBA{255, 255, 255, c.veil}), image.Point{}, draw.Over)
			photo := watchlist.Photo{Bytes: jpegOf(t, page, 85)}
			probe, _, probeErr := e.Extract(t.Context(), photo)
			reference, _, referenceErr := e.Enrol(t.Context(), photo)
			if code(probeErr) != c.want || code(referenceErr) != c.want {
				t.Fatalf("probe %s, reference %s, want %s", code(probeErr), code(referenceErr), c.want)
			}
			if c.want == "ok" && min(probe.Box.Left, reference.Box.Left) < portrait.Min.X {
				t.Errorf("the ghost image was taken: %v, %v", probe.Box, reference.Box)
			}
		})
	}
}
