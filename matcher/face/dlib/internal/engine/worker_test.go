//go:build cgo && !nodlib

// A test inside the package would have the C++ compiled a second time.

package engine_test

import (
	"math"
	"os"
	"testing"

	"vigie/internal/testkit"
	"vigie/matcher/face/dlib"
	"vigie/matcher/face/dlib/internal/engine"
)

var must = testkit.Must

// encodeSpecimen returns the drawn face as a worker with these kernels sees it.
func encodeSpecimen(t *testing.T, modelDir string, kernels engine.Kernels) (engine.Face, [128]float32) {
	w, err := engine.Open(modelDir, kernels)
	must(t, err)
	defer w.Close()
	drawn := dlib.Specimen()
	size := drawn.Rect.Size()
	var pixels []byte
	for i := 0; i < len(drawn.Pix); i += 4 {
		pixels = append(pixels, drawn.Pix[i:i+3]...)
	}
	hits, err := w.Scan(pixels, size.X, size.Y, 0, dlib.AllLevels)
	must(t, err)
	faces, err := engine.Choose(hits)
	if err != nil || len(faces) != 1 {
		t.Fatalf("kernels %d find %v, %v", kernels, faces, err)
	}
	chip := make([]byte, engine.ChipBytes)
	must(t, w.Steady(pixels, size.X, size.Y, faces[0].Box, chip))
	template, err := w.Embed(chip)
	must(t, err)
	return faces[0], template
}

func TestAllKernelsAgree(t *testing.T) {
	const modelDir = "../../../../../var/models"
	all := engine.ListKernels()
	if _, err := os.Stat(modelDir); err != nil || len(all) < 2 {
		t.Skip("SKIPPED: this needs a CPU with AVX2, and `make models`")
	}
	wantFace, want := encodeSpecimen(t, modelDir, all[0])
	for _, kernels := range all[1:] {
		face, template := encodeSpecimen(t, modelDir, kernels)
		if face.Box != wantFace.Box || math.Abs(face.Score-wantFace.Score) > 1e-4 || !dlib.SameEncoding(template, want) {
			t.Errorf("kernels %d give %+v and %v; the best give %+v and %v", kernels, face, template, wantFace, want)
		}
		if kernels == engine.AVX2 && template != want {
			t.Error("AVX2 and AVX-512 give other bits")
		}
	}
}
