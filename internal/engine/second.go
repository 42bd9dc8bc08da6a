package engine

import (
	"fmt"
	"os"
	"path/filepath"

	"vigie/internal/config"
	"vigie/internal/hint"
	"vigie/matcher/face/onnx"
	"vigie/models"
)

// mendSecond is what an operator can do about a second encoder that can't run.
const mendSecond = "Mend it ('vigie doctor' tells more), or set faces.second.recipe to \"\" to run with dlib alone: the node then compares by dlib's half of every template."

// Second is what the configuration says of the second encoder.
type Second struct {
	Recipe      models.Recipe
	Options     onnx.Options
	Calibration *models.Calibration
}

// LoadSecond reads recipe and calibration of the second encoder; it gives nil when
// none is asked for. Every error names the key or the file, and what to do.
func LoadSecond(c config.Second) (*Second, error) {
	if !c.On() {
		return nil, nil
	}
	r, err := models.OpenRecipe(c.Recipe)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("faces.second.recipe: %w", err), mendSecond)
	}
	s := &Second{Recipe: r, Options: onnx.Options{
		Library: c.Library, LibrarySHA256: c.LibrarySHA256, Model: filepath.Join(c.Dir, r.File.Name), Recipe: r,
	}}
	if s.Calibration, err = CalibrationFor(c.Calibration, r.CompositeModel()); err != nil {
		return nil, fmt.Errorf("faces.second.calibration: %w", err)
	}
	switch {
	case s.Calibration.Model() != r.CompositeModel():
		err = fmt.Errorf("it is for %s, and the node makes %s", s.Calibration.Model(), r.CompositeModel())
	default:
		err = s.Calibration.CheckCohort()
	}
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("faces.second.calibration: %w", err), mendSecond)
	}
	return s, nil
}

// CalibrationFor reads a calibration file, or gives the built-in one for a model.
func CalibrationFor(path, model string) (*models.Calibration, error) {
	if path != "" {
		return LoadCalibration(path)
	}
	c, err := models.BuiltinCalibration(model)
	if err != nil {
		return nil, hint.Wrap(err, "Fit one on photos of the people who will stand before the camera: 'vigie calibrate DIR --recipe RECIPE --out FILE'.")
	}
	return c, nil
}

// LoadCalibration reads the calibration file at path, or returns the default calibration if path is empty.
func LoadCalibration(path string) (*models.Calibration, error) {
	if path == "" {
		return models.DefaultCalibration()
	}
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	c, err := models.LoadCalibration(f)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return c, nil
}
