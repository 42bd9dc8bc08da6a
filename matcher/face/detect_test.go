package face

import (
	"bytes"
	"image"
	"path/filepath"
	"slices"
	"testing"

	"golang.org/x/image/draw"

	"vigie/internal/testkit"
	"vigie/matcher/face/dlib"
	"vigie/watchlist"
)

// levelSpy notes the finest level that was searched.
type levelSpy struct {
	recogniser
	finest int
}

func (s *levelSpy) ScanLevels(p dlib.Pixels, first, end int) (dlib.Hits, error) {
	s.finest = min(s.finest, first)
	return s.recogniser.ScanLevels(p, first, end)
}

// With -short this takes a few portraits of each set; otherwise every tenth.
func TestCoarseToFineFindsTheSameFace(t *testing.T) {
	e, worker := spied(t)
	<-e.workers // No worker is idle, so the spy sees every level.
	defer func() { e.workers <- worker }()
	step, compared, spared := 10, 0, 0
	if !testkit.RunsSize(testkit.Large) {
		step = 150
	}
	files, _ := filepath.Glob(filepath.Join(testdata(t, "london_frll"), "..", "*", "*", "*.jpg"))
	for i := 0; i < len(files); i += step {
		p := fromImage(decodeFile(t, files[i])).rgb().scaled(searchSize, false).Pixels
		want, err := e.detect(worker, p)
		if err != nil || len(want) != 1 {
			continue
		}
		spy := &levelSpy{worker, dlib.AllLevels}
		if got, err := e.detectCoarseToFine(spy, p); err != nil || !slices.Equal(got, want) {
			t.Errorf("photo %d: %v, want %v; error %v", i, got, want, err)
		}
		if compared++; spy.finest > 0 {
			spared++
		}
	}
	t.Logf("%d portraits; the finest level was spared in %d", compared, spared)
	if spared == 0 {
		t.Error("every level of every photo was searched")
	}
}

// A probe overlooks somebody far behind the traveller, but nobody who may be meant. Enrolment overlooks nobody.
func TestPeopleInTheBackground(t *testing.T) {
	e := engine(t)
	files, _ := filepath.Glob(filepath.Join(testdata(t, "london_frll"), "img_675", "neutral_front*"))
	for side, want := range map[int]string{220: "ok", 400: watchlist.FaceMultiple, 600: watchlist.FaceMultiple} {
		m := grey(800, 700)
		drawHead(m, decodeFile(t, files[0]), image.Pt(230, 350), 700)
		drawHead(m, decodeFile(t, files[1]), image.Pt(620, 350), side)
		photo := jpegOf(t, m, 90)
		if _, err := extract(t, e, photo); code(err) != want {
			t.Errorf("a probe with a second portrait of %d px: %s, want %s", side, code(err), want)
		}
		if _, _, err := e.Enrol(t.Context(), watchlist.Photo{Bytes: photo}); code(err) != watchlist.FaceMultiple {
			t.Errorf("a reference with a second portrait of %d px: %s", side, code(err))
		}
	}
}

func decodeFile(t *testing.T, name string) image.Image {
	t.Helper()
	m, _, err := image.Decode(bytes.NewReader(readFile(t, name)))
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// drawHead draws the middle of a square portrait, scaled to a side, round a point. It returns where it drew.
func drawHead(m *image.RGBA, portrait image.Image, centre image.Point, side int) image.Rectangle {
	half := image.Pt(side/4+side/32, side*3/8)
	part := image.Rectangle{centre.Sub(half), centre.Add(half)}.Intersect(m.Rect)
	whole := image.Rect(-side/2, -side/2, side/2, side/2).Add(centre)
	draw.BiLinear.Scale(m.SubImage(part).(*image.RGBA), whole, portrait, portrait.Bounds(), draw.Src, nil)
	return part
}
