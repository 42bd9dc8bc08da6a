package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"vigie/benchmarks"
	"vigie/benchmarks/fusion"
	"vigie/models"
)

// fusionSeed is that of the stream.
const fusionSeed = 2026

// measureFusion holds the fused evidence against each single one on a generated
// stream. With a cache of templates (vigie evaluate faces --keep-cache) it needs no
// face engine.
func measureFusion(ctx context.Context, f faceFlags, labelled string, quick bool) error {
	if f.photos == "" || labelled == "" {
		return errors.New("give the photos with -faces DIR and the labelled names with -names DIR")
	}
	cal, err := models.DefaultCalibration()
	if err != nil {
		return fmt.Errorf("read the calibration: %w", err)
	}
	machine := benchmarks.ThisMachine(time.Now())
	set, err := loadTemplates(ctx, f)
	if err != nil {
		return err
	}
	run := fusion.Options{Names: labelled, Faces: set, Calibration: cal, Seed: fusionSeed, Progress: func(s string) { fmt.Fprintln(os.Stderr, s) }}
	if quick {
		run.Rounds, run.Entries = 1, 1000
	}
	report, err := fusion.Run(ctx, run)
	if err != nil {
		return err
	}
	text := machine.Heading("Fused leads against single evidence", "bench -area fusion") +
		benchmarks.GoalTable(report.Goals()) + "\n" + report.Markdown()
	fmt.Println(text)
	if quick {
		return nil
	}
	return record(f.out, f.results, "fusion", report, text)
}
