package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"vigie/benchmarks"
	"vigie/benchmarks/faces"
	"vigie/matcher"
	"vigie/matcher/face"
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
	engine, err := face.NewEngine(face.Options{ModelDir: f.models, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		return fmt.Errorf("start the face engine: %w", err)
	}
	defer func() { _ = engine.Close() }()
	finder, err := dlib.Open(f.models)
	if err != nil {
		return fmt.Errorf("start the face engine: %w", err)
	}
	defer finder.Close()
	report, err := faces.MeasureMorphs(ctx, engine, finder, cal, faces.MorphOptions{
		Portraits: f.portraits, Aged: f.faces, LLR: matcher.DocumentUnlike,
		Progress: printProgress,
	})
	if err != nil {
		return err
	}
	text := f.machine.Heading("Results", "make bench-morphs") + report.Markdown()
	fmt.Println(text)
	return benchmarks.WriteJSON(f.out, "morphs", report)
}
