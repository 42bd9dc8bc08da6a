package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/benchmarks"
	"vigie/benchmarks/desk"
)

// measureManifest times a manifest against single requests through a running node.
func measureManifest(ctx context.Context, f deskFlags) error {
	if f.names == "" {
		return errors.New("give -names DIR (make bench-manifest does)")
	}
	machine := benchmarks.ThisMachine(time.Now())
	o := desk.ManifestOptions{Binary: f.binary, Names: f.names, Seed: f.seed, Entries: 100_000, Travellers: 500, Passes: 5}
	if f.quick {
		o.Entries, o.Travellers, o.Passes = 2000, 100, 1
	}
	report, err := desk.MeasureManifest(ctx, o)
	if err != nil {
		return err
	}
	text := machine.Heading("Results", "make bench-manifest") + benchmarks.GoalTable(report.Goals()) + benchmarks.Details + report.Markdown()
	fmt.Println(text)
	if f.quick {
		return nil
	}
	return record(f.out, f.results, "manifest", report, text)
}
