package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"vigie/benchmarks"
	"vigie/benchmarks/desk"
	"vigie/models"
)

// deskFlags are the flags of -area desk.
type deskFlags struct {
	faceFlags
	binary, release, names string
	seed                   uint64
	quick                  bool
}

// measureDesk measures false alerts and misses through running nodes.
func measureDesk(ctx context.Context, f deskFlags) error {
	if f.photos == "" || f.names == "" || f.release == "" {
		return errors.New("give -faces DIR, -names DIR and the earlier program with -release FILE (make bench-desk does)")
	}
	machine := benchmarks.ThisMachine(time.Now())
	modelsDir, err := filepath.Abs(f.models) // The nodes have another working directory.
	if err != nil {
		return err
	}
	set, err := encodeWithInstalled(ctx, f.faceFlags)
	if err != nil {
		return err
	}
	o := desk.Options{
		Binary: f.binary, Release: f.release, Names: f.names, Faces: set, ModelsDir: modelsDir, Seed: f.seed,
		Sizes: []int{200, 2000, 20_000}, Splits: 3, Strangers: 840, Listed: 340, SpeedEntries: 100_000, SpeedSearches: 2000,
		Progress: func(s string) { fmt.Fprintln(os.Stderr, s) },
	}
	if f.quick {
		o.Sizes, o.Splits, o.Strangers, o.Listed, o.SpeedEntries, o.SpeedSearches = []int{200, 2000}, 1, 250, 100, 2000, 100
	}
	if set.Model != models.DlibModel && f.only != "dlib" {
		if err := measureDeskPair(ctx, f, o, machine); err != nil {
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
	text := machine.Heading("dlib alone", "make bench-desk") + report.Markdown()
	fmt.Println(text + "\n" + benchmarks.GoalTable(report.Goals()))
	if f.quick {
		return nil
	}
	return record(f.out, f.results, "desk", report, text)
}

// measureDeskPair measures the desk with dlib and the recommended second encoder.
func measureDeskPair(ctx context.Context, f deskFlags, o desk.Options, machine benchmarks.Machine) error {
	report, err := desk.RunPair(ctx, o)
	if err != nil {
		return err
	}
	heading := machine.Heading("dlib and "+models.RecommendedRecipe+", as recommended", "make bench-desk")
	text := heading + report.Markdown()
	fmt.Println(text + "\n" + benchmarks.GoalTable(report.Goals()))
	if f.quick {
		return nil
	}
	return record(f.out, f.results, "desk-second", report, text)
}
