package face

import (
	"bytes"
	"errors"
	"image"
	"image/color"
	"image/draw"
	"math"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"vigie/internal/testkit"
	"vigie/matcher/face/onnx"
	"vigie/matcher/face/onnx/onnxtest"
	"vigie/models"
	"vigie/watchlist"
)

func recommendedOptions() (Options, error) {
	r, err := models.OpenRecipe(models.RecommendedRecipe)
	second := onnx.Options{Library: modelDir + "/libonnxruntime.so.1", Model: modelDir + "-test/" + r.File.Name, Recipe: r}
	return Options{ModelDir: modelDir, Workers: 2, Second: &second}, err
}

var sharedYuNet = sync.OnceValues(func() (*Engine, error) {
	o, err := recommendedOptions()
	if err != nil {
		return nil, err
	}
	return NewEngine(o)
})

// yunetEngine returns the shared engine with the recommended models.
func yunetEngine(t testing.TB) *Engine {
	t.Helper()
	if !onnx.Available() {
		t.Skip("SKIPPED: this build has no face engine")
	}
	onnxtest.Recommended(t, "../..")
	e, err := sharedYuNet()
	if err != nil || e.Detector() != models.DetectorName {
		t.Fatalf("no engine with YuNet: %v", err)
	}
	return e
}

// TestWithYuNet repeats the tests of what must not depend on the detector.
func TestWithYuNet(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	yunetEngine(t)
	for name, test := range map[string]func(*testing.T){
		"turned": TestAnyWayUp, "orientation": TestOrientation, "ghost": TestGhostImage, "two far away": TestTwoPersonsFarAway,
		"data page": TestScanPageCutsThePortrait, "PDF": TestPagesOfPDF, "small": TestSmallFaceIsCutFromTheFinestPixels,
		"one of ten": TestPickOneOfTen, "background": TestPeopleInTheBackground,
	} {
		t.Run(name, test)
	}
}

func TestYuNetIsNotUsedWithGoFace(t *testing.T) {
	e := yunetEngine(t)
	o, _ := recommendedOptions()
	o.GoFace = true
	if o.findDetector() != "" || e.Pipeline() == e.Model() {
		t.Errorf("go-face gets the detector %q, and YuNet's pipeline is %q", o.findDetector(), e.Pipeline())
	}
}

func TestYuNetFindsNoFaceInBlankPictures(t *testing.T) {
	for _, size := range []image.Point{{64, 64}, {800, 200}, {200, 800}, {1200, 900}} {
		if _, err := extract(t, yunetEngine(t), jpegOf(t, grey(size.X, size.Y), 90)); code(err) != watchlist.FaceNone {
			t.Errorf("%v: %s", size, code(err))
		}
	}
}

// TestYuNetAgreesWithHOG checks that HOG's box picks the face, and that dlib's half is what a node without YuNet makes.
// The face is also found when it fills the frame, and behind a cloth.
func TestYuNetAgreesWithHOG(t *testing.T) {
	testkit.MarkSize(t, testkit.Medium)
	e := yunetEngine(t)
	files, _ := filepath.Glob(filepath.Join(testdata(t, "london_frll"), "img_675", "neutral_front*"))
	for i, file := range files[:8] {
		photo := watchlist.Photo{Bytes: readFile(t, file)}
		old, _, oldErr := engine(t).Enrol(t.Context(), photo)
		photo.Face = &old.Box
		got, _, err := e.Enrol(t.Context(), photo)
		if err := errors.Join(oldErr, err); err != nil {
			t.Fatal(i, err)
		}
		if d := measureDistance(old.Template, got.Template); d > 0.1 {
			t.Errorf("photo %d: dlib's halves are %.3f apart", i, d)
		}
		m, box := grey(675, 675), image.Rect(got.Box.Left, got.Box.Top, got.Box.Right, got.Box.Bottom)
		draw.Draw(m, m.Rect, decodeFile(t, file), image.Point{}, draw.Src)
		if _, err := extract(t, e, jpegOf(t, m.SubImage(box), 90)); err != nil {
			t.Errorf("photo %d, filling the frame: %v", i, err)
		}
		for _, shift := range []int{-90, 55} {
			cloth := box.Add(image.Pt(0, box.Dy()*shift/100))
			draw.Draw(m, cloth, image.NewUniform(color.RGBA{50, 60, 120, 255}), image.Point{}, draw.Src)
		}
		if covered, err := extract(t, e, jpegOf(t, m, 90)); err != nil || overlap(covered.Box, got.Box) < sameFace {
			t.Errorf("photo %d, covered: %v, box %v", i, err, covered.Box)
		}
	}
}

func TestHOGEnrolsTheCopiesThatYuNetMisses(t *testing.T) {
	e := yunetEngine(t)
	files, _ := filepath.Glob(filepath.Join(testdata(t, "london_frll"), "img_675", "neutral_front*"))
	threshold := repaintRows(0, 400, func(_, _ int, level float64) float64 { return 255 * min(math.Floor(level/125), 1) })
	unseen := 0
	for i, file := range files[:8] {
		plain := image.NewGray(image.Rect(0, 0, 675, 675))
		draw.Draw(plain, plain.Rect, decodeFile(t, file), image.Point{}, draw.Src)
		copied := rgb{threshold(fromImage(plain).rgb().resize(400, 400).Pixels)}
		content, _ := copied.picture().encode()
		photo := watchlist.Photo{Bytes: content}
		if _, _, err := e.EnrolWithHOG(t.Context(), photo); err != nil {
			continue
		}
		if found, _ := e.detectWithYuNet(copied); len(found) > 0 {
			continue
		}
		unseen++
		if s, _, err := e.Enrol(t.Context(), photo); err != nil || !slices.Contains(s.Quality.Flags, watchlist.FlagPhotocopied) {
			t.Errorf("photo %d: flags %v, %v", i, s.Quality.Flags, err)
		}
	}
	if unseen == 0 {
		t.Error("no copy needed HOG")
	}
}

func TestYuNetOnPressPhotos(t *testing.T) {
	e, dir := yunetEngine(t), testdata(t, "../faces-wild/lfw")
	for _, c := range []struct{ what, person, want string }{
		{"others stand behind", "Denis_Fassou-Nguesso", "ok"},
		{"a profile beside the subject", "Gabriel_Valdes", "ok"},
		{"two subjects", "Ali_Abbas", watchlist.FaceMultiple},
		{"a couple", "Andrew_Niccol", watchlist.FaceMultiple},
		{"a profile", "Mercedes_Amor", watchlist.FaceTurnedAway},
		{"a profile, and a face at the edge", "Franklin_Damann", watchlist.FaceTurnedAway},
	} {
		photo := watchlist.Photo{Bytes: readFile(t, filepath.Join(dir, c.person, c.person+"_0001.jpg"))}
		_, _, probeErr := e.Extract(t.Context(), photo)
		s, _, err := e.Enrol(t.Context(), photo)
		if code(probeErr) != c.want || code(err) != c.want || err == nil && (s.Box.Left > 125 || s.Box.Right < 125) {
			t.Errorf("%s: probe %s, reference %s at %v, want %s", c.what, code(probeErr), code(err), s.Box, c.want)
		}
	}
}

func BenchmarkRecommended(b *testing.B) {
	e := yunetEngine(b)
	files, _ := filepath.Glob(filepath.Join(testdata(b, "london_frll"), "img_675", "neutral_front*"))
	portrait, _, _ := image.Decode(bytes.NewReader(readFile(b, files[0])))
	photo, _ := fromImage(portrait).scaled(512, false).encode()
	for b.Loop() {
		if _, err := extract(b, e, photo); err != nil {
			b.Fatal(err)
		}
	}
}
