package main

import (
	"fmt"
	"os"
	"path/filepath"

	"vigie/internal/config"
	"vigie/matcher/face/onnx"
	"vigie/models"
)

// mendSecond is what an operator can do about a second encoder that can't run.
const mendSecond = "Mend it ('vigie doctor' tells more), or set faces.second.recipe to \"\" to run with dlib alone: the node then compares by dlib's half of every template."

// secondSetup is what the configuration says of the second encoder.
type secondSetup struct {
	recipe  models.Recipe
	options onnx.Options
	calib   *models.Calibration
}

// loadSecond reads recipe and calibration of the second encoder; it gives nil when
// none is asked for. Every error names the key or the file, and what to do.
func loadSecond(c config.Second) (*secondSetup, error) {
	if !c.On() {
		return nil, nil
	}
	r, err := models.OpenRecipe(c.Recipe)
	if err != nil {
		return nil, withHint(fmt.Errorf("faces.second.recipe: %w", err), mendSecond)
	}
	s := &secondSetup{recipe: r, options: onnx.Options{
		Library: c.Library, LibrarySHA256: c.LibrarySHA256, Model: filepath.Join(c.Dir, r.File.Name), Recipe: r,
	}}
	if s.calib, err = calibrationFor(c.Calibration, r.CompositeModel()); err != nil {
		return nil, fmt.Errorf("faces.second.calibration: %w", err)
	}
	switch {
	case s.calib.Model() != r.CompositeModel():
		err = fmt.Errorf("it is for %s, and the node makes %s", s.calib.Model(), r.CompositeModel())
	default:
		err = s.calib.CheckCohort()
	}
	if err != nil {
		return nil, withHint(fmt.Errorf("faces.second.calibration: %w", err), mendSecond)
	}
	return s, nil
}

// calibrationFor reads a calibration file, or gives the built-in one for a model.
func calibrationFor(path, model string) (*models.Calibration, error) {
	if path != "" {
		return loadCalibration(path)
	}
	c, err := models.BuiltinCalibration(model)
	if err != nil {
		return nil, withHint(err, "Fit one on photos of the people who will stand before the camera: 'vigie calibrate DIR --recipe RECIPE --out FILE'.")
	}
	return c, nil
}

func loadCalibration(path string) (*models.Calibration, error) {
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
