package main

import (
	"context"
	"errors"
	"time"

	"vigie/benchmarks"
	"vigie/benchmarks/desk"
	"vigie/models"
)

// measureDesk measures false alerts and misses through running nodes.
func measureDesk(ctx context.Context, f flags) error {
	if f.faces == "" || f.names == "" || f.release == "" {
		return errors.New("give -faces DIR, -names DIR and the earlier program with -release FILE (make bench-desk does)")
	}
	set, err := encodeWithInstalled(ctx, f)
	if err != nil {
		return err
	}
	o := desk.Options{
		Binary: f.binary, Release: f.release, Names: f.names, Faces: set, ModelsDir: f.models, Seed: f.seed,
		Sizes: []int{200, 2000, 20_000}, Splits: 3, Strangers: 840, Listed: 340, SpeedEntries: 100_000, SpeedSearches: 2000,
		Progress: printProgress,
	}
	if f.quick {
		o.Sizes, o.Splits, o.Strangers, o.Listed, o.SpeedEntries, o.SpeedSearches = []int{200, 2000}, 1, 250, 100, 2000, 100
	}
	if set.Model != models.DlibModel && f.only != "dlib" {
		if err := measureDeskPair(ctx, f, o); err != nil {
			return err
		}
	}
	if f.only == "second" {
		return nil
	}
	report, err := desk.Run(ctx, o)
	if err != nil {
		return err
	}
	text := f.machine.Heading("dlib alone", "make bench-desk") + report.Markdown() +
		benchmarks.Details + benchmarks.GoalTable(report.Goals())
	return f.publish("desk", report, text, !f.quick)
}

// measureDeskPair measures the desk with dlib and the recommended second encoder.
func measureDeskPair(ctx context.Context, f flags, o desk.Options) error {
	report, err := desk.RunPair(ctx, o)
	if err != nil {
		return err
	}
	heading := f.machine.Heading("dlib and "+models.RecommendedRecipe+", as recommended", "make bench-desk")
	text := heading + report.Markdown() + benchmarks.Details + benchmarks.GoalTable(report.Goals())
	return f.publish("desk-second", report, text, !f.quick)
}

// measureManifest times a manifest against single requests through a running node.
func measureManifest(ctx context.Context, f flags) error {
	if f.names == "" {
		return errors.New("give -names DIR (make bench-manifest does)")
	}
	o := desk.ManifestOptions{Binary: f.binary, Names: f.names, Seed: f.seed, Entries: 100_000, Travellers: 500, Passes: 5}
	if f.quick {
		o.Entries, o.Travellers, o.Passes = 2000, 100, 1
	}
	report, err := desk.MeasureManifest(ctx, o)
	if err != nil {
		return err
	}
	text := f.machine.Heading("Results", "make bench-manifest") + benchmarks.GoalTable(report.Goals()) +
		benchmarks.Details + report.Markdown()
	return f.publish("manifest", report, text, !f.quick)
}

// measureBackup times searches while a running node is backed up.
func measureBackup(ctx context.Context, f flags) error {
	if f.names == "" {
		return errors.New("give -names DIR (make bench-backup does)")
	}
	o := desk.BackupOptions{Binary: f.binary, Names: f.names, Seed: f.seed, Entries: 100_000, Usual: 15 * time.Second, Passes: 3}
	if f.quick {
		o.Entries, o.Usual, o.Passes = 2000, time.Second, 1
	}
	report, err := desk.MeasureBackup(ctx, o)
	if err != nil {
		return err
	}
	text := f.machine.Heading("Results", "make bench-backup") + benchmarks.GoalTable(report.Goals()) + "\n" + report.Markdown()
	return f.publish("backup", report, text, !f.quick)
}
