package main

import (
	"context"
	"errors"
	"fmt"

	"vigie/benchmarks"
	"vigie/benchmarks/faces"
	"vigie/matcher/face/dlib"
	"vigie/models"
)

// measureMorphs makes morphs of the consented portraits and measures how many
// are noticed.
func measureMorphs(ctx context.Context, f flags) error {
	if f.portraits == "" {
		return errors.New("give the portraits with -portraits DIR (make bench-morphs does)")
	}
	cal, err := models.DefaultCalibration()
	if err != nil {
		return fmt.Errorf("read the calibration: %w", err)
	}
	engine, err := f.startEngine(nil)
	if err != nil {
		return err
	}
	defer func() { _ = engine.Close() }()
	finder, err := dlib.Open(f.models)
	if err != nil {
		return fmt.Errorf("start the face engine: %w", err)
	}
	defer finder.Close()
	report, err := faces.MeasureMorphs(ctx, engine, finder, cal, faces.MorphOptions{
		Portraits: f.portraits, Aged: f.faces, Progress: printProgress,
	})
	if err != nil {
		return err
	}
	text := f.machine.Heading("Results", "make bench-morphs") + report.Markdown()
	fmt.Println(text)
	return benchmarks.WriteJSON(f.out, "morphs", report)
}
