package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"vigie/benchmarks/desk"
	"vigie/models"
)

// deskNames is the folder of the project's own name tables.
const deskNames = "benchmarks/testdata/names"

// makeDeskOptions returns what the flags ask of the desk's benchmark, without the faces.
func makeDeskOptions(f flags) (desk.Options, error) {
	o := desk.Options{
		Binary: f.binary, Names: cmp.Or(f.names, deskNames), ModelsDir: f.models, Cache: f.templates, Seed: f.seed,
		Sizes: []int{200, 2000, 20_000}, Splits: 3, Strangers: 840, Listed: 340,
		Parts: desk.ListParts(), Progress: printProgress,
	}
	if f.quick {
		o.Sizes, o.Splits, o.Strangers, o.Listed = []int{200, 2000}, 1, 250, 100
	}
	if f.entries < 0 || f.rounds < 0 {
		return o, errors.New("-entries or -rounds is negative: give a positive number, or leave the flag out")
	}
	if f.entries > 0 {
		o.Sizes = []int{f.entries}
	}
	if f.rounds > 0 {
		o.Rounds, o.Splits = f.rounds, (f.rounds+3)/4
	}
	if f.parts != "" {
		o.Parts = strings.Split(f.parts, ",")
	}
	for _, part := range o.Parts {
		if !slices.Contains(desk.ListParts(), part) {
			return o, fmt.Errorf("-parts: there is no part %q: choose from %s", part, strings.Join(desk.ListParts(), ", "))
		}
	}
	return o, nil
}

// isWholeDesk reports whether the run measures all that the desk's page shows, and so may replace its figures.
func (f flags) isWholeDesk() bool {
	return f.faces != "" && !f.quick && f.parts == "" && f.entries == 0 && f.rounds == 0
}

// measureDesk measures false alerts and misses through running nodes.
func measureDesk(ctx context.Context, f flags) error {
	o, err := makeDeskOptions(f)
	if err != nil {
		return err
	}
	title := "dlib alone"
	if f.faces == "" {
		title = "Names alone"
		printProgress("no photos: measuring on names alone; the documented rates stay as they are")
	} else if o.Faces, err = encodeWithInstalled(ctx, f); err != nil {
		return err
	}
	if o.Faces != nil && o.Faces.Model != models.DlibModel && f.only != "dlib" && slices.Contains(o.Parts, "officials") {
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
	return f.publish(section{"desk", title, "make bench-desk"}, report, report.Markdown(), f.isWholeDesk())
}

// measureDeskPair measures the desk with dlib and the recommended second encoder.
func measureDeskPair(ctx context.Context, f flags, o desk.Options) error {
	report, err := desk.RunPair(ctx, o)
	if err != nil {
		return err
	}
	s := section{"desk-second", "dlib and " + models.RecommendedRecipe + ", as recommended", "make bench-desk"}
	return f.publish(s, report, report.Markdown(), f.isWholeDesk())
}

// measureRealNames measures false leads and misses on the names of public figures, through running nodes.
func measureRealNames(ctx context.Context, f flags) error {
	if f.names == "" {
		return errors.New("give -names DIR (make bench-real-names does)")
	}
	o := desk.Options{Binary: f.binary, Names: f.names, Seed: f.seed, Splits: 5, Progress: printProgress}
	if f.quick {
		o.Splits = 1
	}
	report, err := desk.RunReal(ctx, o)
	if err != nil {
		return err
	}
	return f.publish(section{"desk-real", "Results", "make bench-real-names"}, report, report.Markdown(), !f.quick)
}

// measurePapers times searches by papers.
func measurePapers(ctx context.Context, f flags) error {
	entries, searches := 100_000, 2000
	if f.quick {
		entries, searches = 2000, 100
	}
	speed, err := desk.MeasureSpeed(ctx, desk.Options{Binary: f.binary, Names: cmp.Or(f.names, deskNames), Seed: f.seed}, entries, searches)
	if err != nil {
		return err
	}
	return f.publish(section{"desk-speed", "The time of a search by papers", "make bench-papers"}, speed, speed.Markdown(), !f.quick)
}
