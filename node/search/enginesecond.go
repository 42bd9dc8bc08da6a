package search

import (
	"fmt"
	"os"
	"path/filepath"

	"vigie/internal/hint"
	"vigie/internal/wrap"
	"vigie/matcher/face/onnx"
	"vigie/models"
	"vigie/node/config"
)

// secondHint says what an operator can do about a second encoder that can't run.
const secondHint = "Mend it ('vigie doctor' tells more), or set faces.second.recipe to \"\" to run with dlib alone: " +
	"the node then compares by dlib's half of every template."

// SecondEncoder is the configured second encoder, with its recipe and calibration loaded.
type SecondEncoder struct {
	Recipe      models.Recipe
	Options     onnx.Options
	Calibration *models.Calibration
}

// LoadSecond loads the second encoder's recipe and calibration, or returns nil if none is configured. Every error
// names the key or file at fault and has a hint.
func LoadSecond(c config.Second) (*SecondEncoder, error) {
	if !c.On() {
		return nil, nil
	}
	r, err := models.OpenRecipe(c.Recipe)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("faces.second.recipe: %w", err), secondHint)
	}
	s := &SecondEncoder{Recipe: r, Options: onnx.Options{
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
		return nil, hint.Wrap(fmt.Errorf("faces.second.calibration: %w", err), secondHint)
	}
	return s, nil
}

// CalibrationFor reads the calibration file at path, or returns the model's built-in calibration if path is empty.
func CalibrationFor(path, model string) (*models.Calibration, error) {
	if path != "" {
		return LoadCalibration(path)
	}
	c, err := models.BuiltinCalibration(model)
	if err != nil {
		return nil, hint.Wrap(err,
			"Fit one on photos of the people who will stand before the camera: 'vigie calibrate DIR --recipe RECIPE --out FILE'.")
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
	return c, wrap.Error(err, path)
}
