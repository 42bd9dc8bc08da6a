package search

import (
	"encoding/json"
	"errors"
	"flag"
	"io/fs"
	"log/slog"
	"math"
	"os"
	"path/filepath"
	"testing"

	"vigie/internal/testkit"
	"vigie/matcher/face/dlib"
	"vigie/models"
	"vigie/node/config"
	"vigie/watchlist"
)

var (
	templatesFile = flag.String("templates", "", "the file that TestMachinesAgreeOnTemplates writes, or compares with if it exists")
	modelsFolder  = flag.String("models", "", "the folder with the recommended models and this machine's ONNX Runtime")
)

var must = testkit.Must

// listPortraits returns the demo's portraits, and some of each folder of the test data that is there.
func listPortraits(t *testing.T) []string {
	portraits, err := filepath.Glob("../../var/demo-faces/profile-picture-[1-4].jpg")
	must(t, err)
	for _, folder := range []string{"congress/a_2017_2021_512", "london_frll/img_675", "nigeria_officials/img_250"} {
		names, err := filepath.Glob(testkit.FindData("faces", folder, "*.jpg"))
		must(t, err)
		portraits = append(portraits, names[:min(len(names), 4)]...)
	}
	return portraits
}

// encodePortraits adds the template of each portrait that the engine with a second encoder, or without one, can use.
func encodePortraits(t *testing.T, recipe string, templates map[string][]float32) {
	faces := config.Default().Faces
	faces.ModelsDir, faces.Workers = *modelsFolder, 1
	faces.Second.Recipe, faces.Second.Dir = recipe, *modelsFolder
	faces.Second.Library = filepath.Join(*modelsFolder, "libonnxruntime.so.1")
	e, err := openInWorker(&workerSetup{Faces: faces}, slog.New(slog.DiscardHandler))
	must(t, err)
	defer e.Close()
	for _, path := range listPortraits(t) {
		file, err := os.ReadFile(path)
		must(t, err)
		sample, _, err := e.Extract(t.Context(), watchlist.Photo{Bytes: file})
		if err == nil {
			templates[e.Model()+" "+path] = sample.Template
		}
	}
}

// TestMachinesAgreeOnTemplates runs first on this processor, and then on an emulated one.
func TestMachinesAgreeOnTemplates(t *testing.T) {
	if *templatesFile == "" {
		t.Skip("make test-arm64 and make test-atom run this")
	}
	got := map[string][]float32{}
	encodePortraits(t, "", got)
	encodePortraits(t, models.RecommendedRecipe, got)
	stored, err := os.ReadFile(*templatesFile)
	if errors.Is(err, fs.ErrNotExist) {
		stored, err = json.Marshal(got)
		must(t, err)
		must(t, os.WriteFile(*templatesFile, stored, 0o600))
		return
	}
	var want map[string][]float32
	must(t, json.Unmarshal(stored, &want))
	if len(got) != len(want) || len(got) < 8 {
		t.Fatalf("%d templates here, and %d on the other machine", len(got), len(want))
	}
	largest := 0.0
	for name, template := range got {
		squares := 0.0
		for i, value := range want[name] {
			squares += math.Pow(float64(value-template[i]), 2)
		}
		if len(want[name]) != len(template) || math.Sqrt(squares) > dlib.Tolerance {
			t.Errorf("%s: the templates lie %.2g apart", name, math.Sqrt(squares))
		}
		largest = max(largest, math.Sqrt(squares))
	}
	t.Logf("%d templates lie at most %.2g apart", len(got), largest)
}
