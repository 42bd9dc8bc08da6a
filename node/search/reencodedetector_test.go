package search

import (
	"context"
	"errors"
	"path/filepath"
	"testing"

	"vigie/internal/testkit"
	"vigie/matcher/face"
	"vigie/matcher/face/onnx"
	"vigie/matcher/face/onnx/onnxtest"
	"vigie/models"
	"vigie/watchlist"
)

// openEngines returns an engine of dlib alone, and one with the recommended models.
func openEngines(t *testing.T) (hog, yunet *face.Engine) {
	t.Helper()
	dir := onnxtest.Recommended(t, "../..")
	r, err := models.OpenRecipe(models.RecommendedRecipe)
	must(t, err)
	second := onnx.Options{Library: filepath.Join(dir, "libonnxruntime.so.1"), Model: filepath.Join(dir, r.File.Name), Recipe: r}
	if !onnx.Available() {
		t.Skip("SKIPPED: this build has no face engine")
	}
	open := func(second *onnx.Options) *face.Engine {
		e, err := face.NewEngine(face.Options{ModelDir: dir, Workers: 1, Second: second})
		must(t, err)
		t.Cleanup(func() { e.Close() })
		return e
	}
	return open(nil), open(&second)
}

// TestOldTemplatesAreSound examines with YuNet what dlib's detector enrolled. Of several faces the smallest is enrolled,
// which YuNet may take for a bystander's.
func TestOldTemplatesAreSound(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	hog, yunet := openEngines(t)
	photos := append(readPortraits(t, "nigeria_officials", "img_250/*.jpg", 20), readPortraits(t, "../faces-wild", "lfw/*/*.jpg", 200)...)
	examined, picked := 0, 0
	for i, photo := range photos {
		sample, kept, err := hog.Enrol(t.Context(), watchlist.Photo{Bytes: photo})
		if refusal, ok := errors.AsType[*watchlist.FaceError](err); ok && len(refusal.Boxes) > 1 {
			picked++
			sample, kept, err = hog.Enrol(t.Context(), watchlist.Photo{Bytes: photo, Face: &refusal.Boxes[len(refusal.Boxes)-1]})
		}
		if err != nil {
			continue
		}
		examined++
		x := Examiner{Engine: yunet, Traffic: new(Traffic)}
		x.Photo = func(context.Context, watchlist.BlobID) ([]byte, error) { return kept, nil }
		found, err := x.Examine(t.Context(), watchlist.Face{Model: sample.Model, Template: watchlist.EncodeTemplate(sample.Template)})
		if err != nil || found.Problem != "" {
			t.Errorf("photo %d, box %v: %q, %v", i, sample.Box, found.Problem, err)
		}
	}
	if t.Logf("%d photos examined, %d with a box", examined, picked); picked == 0 {
		t.Error("no photo had several faces")
	}
}
