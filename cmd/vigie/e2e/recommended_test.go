//go:build e2e

package e2e

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/internal/testkit"
	"vigie/matcher/face/onnx/onnxtest"
	"vigie/models"
)

// TestE2ERecommendedEncoder follows an operator who has dlib's models and the runtime, as the package installs them.
// doctor recommends the encoder, it is downloaded, a new cluster uses it, and an earlier node stays as it is.
func TestE2ERecommendedEncoder(t *testing.T) {
	testkit.MarkSize(t, testkit.Large)
	t.Parallel()
	dir, faces := linkPackagedModels(t)
	data, missing := testFaces()
	intel := filepath.Join(data, "..", "models", models.RecommendedRecipe)
	if _, err := os.Stat(intel); err != nil {
		loudSkip(t, "Intel's files are missing: set VIGIE_TESTDATA. "+missing)
	}
	run := func(succeeds bool, want string, args ...string) {
		t.Helper()
		stdout, stderr, err := vigieRun(t, args...)
		if (err == nil) != succeeds || !strings.Contains(stdout+stderr, want) {
			t.Fatalf("vigie %v: %v, want %q in:\n%s%s", args, err, want, stdout, stderr)
		}
	}
	initNode := func(want string, more ...string) (config, context string) {
		t.Helper()
		home := t.TempDir()
		config, context = filepath.Join(home, "vigie.yaml"), filepath.Join(home, "context.json")
		run(true, want, append([]string{
			"init", "--config", config, "--context", context, "--data-dir", filepath.Join(home, "data"),
			"--country", "SEN", "--authority", "Test", "--api", freeAddr(t), "--cluster", freeAddr(t), "--set", "faces.models_dir=" + dir,
		}, more...)...)
		return config, context
	}
	earlier, context := initNode("dlib alone")
	doctor := []string{"doctor", "--config", earlier, "--context", context} // It fails, since that node does not run.
	evaluate := []string{"evaluate", "faces", evaluationFolder(t, faces), "--models", dir, "--degrade", "0", "--recipe", "reid-0095"}
	run(false, "vigie models add reid-0095", doctor...)
	run(false, "vigie models add reid-0095", evaluate...)

	mirror := httptest.NewServer(http.FileServer(http.Dir(intel)))
	defer mirror.Close()
	run(false, "status 404", "models", "add", "reid-0095", "--url", mirror.URL+"/elsewhere", "--to", dir)
	run(true, "is right. Licence: Apache-2.0", "models", "add", "reid-0095", "--url", mirror.URL, "--to", dir)
	run(true, "the encoder needs the ONNX Runtime", "models", "add", "reid-0095", "--from", intel, "--to", t.TempDir())

	run(true, "+reid-0095/1", evaluate...)
	run(false, `set faces.second.recipe to "reid-0095"`, doctor...)
	initNode("dlib alone", "--set", "faces.second.recipe=")
	checkNewClusterUsesRecommended(t, dir, faces)

	writeFile(t, filepath.Join(dir, "face-reidentification-retail-0095.onnx"), []byte("damaged"))
	initNode("reid-0095 is not used")
}

// linkPackagedModels returns a new folder with dlib's models and the ONNX Runtime, and the folder of the portraits.
func linkPackagedModels(t *testing.T) (dir, portraits string) {
	t.Helper()
	installed, portraits := needFaces(t)
	dir = t.TempDir()
	files := []string{onnxtest.Runtime(t, repoRoot)}
	for _, f := range models.Manifest() {
		files = append(files, filepath.Join(installed, f.Name))
	}
	for _, path := range files {
		must(t, os.Symlink(path, filepath.Join(dir, filepath.Base(path))))
	}
	return dir, portraits
}

// checkNewClusterUsesRecommended starts one node by init and one by join, with no word of a second encoder. Both must
// find a portrait by the two encoders and their shipped calibration.
func checkNewClusterUsesRecommended(t *testing.T, dir, faces string) {
	t.Helper()
	opt := clustertest.Options{Binary: vigieBinary(t), Dir: t.TempDir(), Nodes: 2, Faces: true, ModelsDir: dir}
	c, err := clustertest.Start(t.Context(), opt)
	must(t, err)
	defer c.Close()
	model := models.DlibModel + "+reid-0095/1"
	calibration, err := models.BuiltinCalibration(model)
	must(t, err)
	s := &secondCluster{Cluster: c, t: t}
	for _, name := range []string{"profile-picture-1.jpg", "profile-picture-2.jpg"} {
		s.portraits = append(s.portraits, readFile(t, filepath.Join(faces, name)))
	}
	entry := s.enrol(0, "recommended", 0).Id
	for node := range c.Len() {
		s.finds(node, 0, entry, model, calibration.Version())
	}
	if lead := s.match(1, 1); len(lead.Candidates) > 0 {
		t.Error("a stranger is found")
	}
}
