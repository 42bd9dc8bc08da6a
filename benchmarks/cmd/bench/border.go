package main

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"os"
	"path/filepath"

	"vigie/benchmarks/faces"
	"vigie/models"
)

// measureBorder measures the shipped calibrations on press photos and in poor conditions.
func measureBorder(ctx context.Context, f flags) error {
	cohort, err := f.loadCohort(ctx)
	if err != nil {
		return err
	}
	for _, part := range []struct{ model, section, title string }{
		{cohort.Model, "border-second", "With the recommended models"},
		{models.DlibModel, "border", "dlib's half of the same templates"},
	} {
		shipped, err := models.BuiltinCalibration(part.model)
		if err != nil {
			return err
		}
		report, err := cohort.Measure(ctx, shipped)
		if err != nil {
			return err
		}
		isDocumented := part.model == cohort.Model
		if err := f.publish(section{part.section, part.title, "make bench-faces"}, report, report.Markdown(), isDocumented); err != nil {
			return err
		}
	}
	return nil
}

// fitShipped writes the calibration files that the program carries.
func fitShipped(ctx context.Context, f flags) error {
	cohort, err := f.loadCohort(ctx)
	if err != nil {
		return err
	}
	for model, path := range map[string]string{
		models.DlibModel: "models/calibration.json",
		cohort.Model:     "models/recipes/calibration/" + models.RecommendedRecipe + ".json",
	} {
		c, err := cohort.Fit(model)
		if err != nil {
			return err
		}
		var file bytes.Buffer
		if err := c.Data().Write(&file); err != nil {
			return err
		}
		if err := os.WriteFile(path, file.Bytes(), 0o644); err != nil {
			return err
		}
		printProgress(path + ": " + c.Version())
	}
	return nil
}

// loadCohort takes the cohort from the folder of -templates, or encodes it and keeps it there.
func (f flags) loadCohort(ctx context.Context) (*faces.Cohort, error) {
	if f.templates == "" {
		return f.encodeCohort(ctx)
	}
	path := filepath.Join(f.templates, "border.gob")
	cohort := new(faces.Cohort)
	if kept, err := os.ReadFile(path); err == nil && gob.NewDecoder(bytes.NewReader(kept)).Decode(cohort) == nil {
		return cohort, nil
	}
	if err := os.MkdirAll(f.templates, 0o700); err != nil {
		return nil, err
	}
	cohort, err := f.encodeCohort(ctx)
	if err != nil {
		return nil, err
	}
	var file bytes.Buffer
	if err := gob.NewEncoder(&file).Encode(cohort); err != nil {
		return nil, err
	}
	return cohort, os.WriteFile(path, file.Bytes(), 0o600)
}

func (f flags) encodeCohort(ctx context.Context) (*faces.Cohort, error) {
	second, err := f.second()
	if err != nil {
		return nil, err
	}
	if second == nil {
		return nil, errors.New("the recommended models are needed: run make models-recommended")
	}
	engine, err := f.startEngine(second)
	if err != nil {
		return nil, err
	}
	defer func() { _ = engine.Close() }()
	printProgress("encoding some 9,000 photos")
	return faces.Load(ctx, engine, f.faces, f.press)
}
