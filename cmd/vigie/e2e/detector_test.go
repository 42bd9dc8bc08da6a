//go:build e2e

package e2e

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"vigie/cluster/clustertest"
	"vigie/models"
)

// TestE2EDetector adds YuNet to a node that has enrolled with dlib's detector. The node then finds that entry by a
// covered face.
func TestE2EDetector(t *testing.T) {
	t.Parallel()
	dir, _ := linkPackagedModels(t)
	data, missing := testFaces()
	published := filepath.Join(data, "..", "models")
	if _, err := os.Stat(filepath.Join(published, models.DetectorName)); err != nil {
		loudSkip(t, "YuNet is missing: set VIGIE_TESTDATA. "+missing)
	}
	run := func(succeeds bool, want string, args ...string) {
		t.Helper()
		stdout, stderr, err := vigieRun(t, args...)
		if (err == nil) != succeeds || !strings.Contains(stdout+stderr, want) {
			t.Fatalf("vigie %v: %v, want %q in:\n%s%s", args, err, want, stdout, stderr)
		}
	}
	run(true, "is right", "models", "add", "reid-0095", "--from", published, "--to", dir)
	opt := clustertest.Options{Binary: vigieBinary(t), Dir: t.TempDir(), Nodes: 1, Faces: true, ModelsDir: dir}
	c, err := clustertest.Start(t.Context(), opt)
	must(t, err)
	defer c.Close()
	portrait := readFile(t, filepath.Join(data, "london_frll", "img_675", "neutral_front__064_03.jpg"))
	s := &secondCluster{Cluster: c, t: t, portraits: [][]byte{portrait, coverFace(t, portrait)}}
	entry := s.enrol(0, "detector", 0).Id
	before := s.status(0).SecondEncoder

	makers := httptest.NewServer(http.FileServer(http.Dir(published)))
	defer makers.Close()
	writeFile(t, filepath.Join(dir, models.Detector().Name), make([]byte, models.Detector().Size))
	run(false, "vigie models add yunet", "models", "verify", "--dir", dir)
	run(false, "has SHA-256", "models", "add", "yunet", "--from", dir, "--to", t.TempDir())
	run(false, "status 404", "models", "add", "yunet", "--url", makers.URL, "--to", dir)
	run(true, "is right", "models", "add", "yunet", "--url", makers.URL+"/yunet", "--to", dir)
	run(true, "is right", "models", "add", "yunet", "--from", filepath.Join(published, "reid-0095"), "--to", t.TempDir())
	run(true, models.Detector().SHA256, "version", "--sbom")

	s.restart(0, func() {})
	if after := s.status(0).SecondEncoder; before.Detector != "hog" || after.Detector != "yunet" {
		t.Errorf("the detector is %q, then %q", before.Detector, after.Detector)
	}
	for photo := range s.portraits {
		s.finds(0, photo, entry, before.Model, before.Calibration)
	}
}

// coverFace draws a cloth over the forehead and the mouth of a portrait of the London set.
func coverFace(t *testing.T, photo []byte) []byte {
	t.Helper()
	portrait, err := jpeg.Decode(bytes.NewReader(photo))
	must(t, err)
	m := image.NewRGBA(portrait.Bounds())
	draw.Draw(m, m.Rect, portrait, image.Point{}, draw.Src)
	for _, cloth := range []image.Rectangle{image.Rect(190, 90, 490, 250), image.Rect(190, 400, 490, 580)} {
		draw.Draw(m, cloth, image.NewUniform(color.RGBA{50, 60, 120, 255}), image.Point{}, draw.Src)
	}
	var out bytes.Buffer
	must(t, jpeg.Encode(&out, m, nil))
	return out.Bytes()
}
