package node

import (
	"cmp"
	"log/slog"
	"os"
	"path/filepath"

	"vigie/internal/config"
	"vigie/internal/engine"
	"vigie/internal/hint"
	"vigie/matcher/face"
	"vigie/matcher/face/onnx"
	"vigie/models"
)

// checkSecond loads and tests the second encoder as a starting node would, and reports the licence of its weights.
func (d *doctor) checkSecond(c *config.Config) {
	const check = "second"
	if !c.Faces.Second.On() {
		return
	}
	const fix = "mend it, or set faces.second.recipe to \"\" to run with dlib alone"
	if !onnx.Available() {
		d.fail(check, "build with cgo: `make build`; or set faces.second.recipe to \"\"", "%v", onnx.ErrAbsent)
		return
	}
	s, err := engine.LoadSecond(c.Faces.Second)
	if err != nil {
		d.fail(check, cmp.Or(hint.Of(err), fix), "%v", err)
		return
	}
	dir, err := models.FindDir(c.Faces.ModelsDir)
	if err != nil {
		d.warn(check, "run `make models`", "not tested without the first encoder's models")
		return
	}
	e, err := face.NewEngine(face.Options{ModelDir: dir, Workers: 1, Second: &s.Options, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		d.fail(check, fix, "%v", err)
		return
	}
	defer e.Close()
	forward, err := e.SecondTest()
	if err != nil {
		d.fail(check, fix, "%v", err)
		return
	}
	f := s.Recipe.File
	d.ok(check, "%s: one face takes %d ms; configured calibration %s; licence: %s",
		s.Recipe.ID, forward.Milliseconds(), s.Calibration.Version(), f.Licence)
	for _, path := range []string{s.Options.Library, filepath.Dir(s.Options.Library), s.Options.Model} {
		if st, err := os.Stat(path); err == nil && st.Mode().Perm()&0o022 != 0 {
			d.warn(check, "chmod go-w "+path, "%s can be changed by other users; what it holds runs with the node's rights", path)
		}
	}
	if s.Recipe.Use == models.UseEvaluation {
		d.warn(check, "use a model whose terms and training data are known: 'vigie models recipes'", "%s", engine.EvaluationOnly)
	}
}
