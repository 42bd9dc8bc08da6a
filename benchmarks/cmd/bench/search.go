package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"vigie/benchmarks/search"
	"vigie/models/calibrate"
)

// measureSearch measures the exact face search.
func measureSearch(ctx context.Context, f flags) error {
	opt := search.Options{
		Peers: f.peers, Passes: 5, Queries: 20,
		Medium: 100_000, Large: 1_000_000, Only: f.only, Progress: printProgress,
	}
	if f.quick {
		opt.Passes, opt.Queries = 2, 8
		opt.Medium, opt.Large = 4000, 10_000
	}
	var err error
	if opt.Groups, err = realTemplates(ctx, f, opt.Progress); err != nil {
		return err
	}
	report, err := search.Run(ctx, opt)
	if err != nil {
		return fmt.Errorf("measure the search: %w", err)
	}
	return f.publish(section{"search", "Results", "make bench-search"}, report, report.Markdown(), f.only == "")
}

// realTemplates extracts the photos of VIGIE_TESTDATA with the product's engine;
// only -templates keeps them on disk. Without photos it says so and gives none.
func realTemplates(ctx context.Context, f flags, progress func(string)) ([]calibrate.Group, error) {
	if f.faces == "" {
		progress("*** no photos given: no real templates")
		return nil, nil
	}
	if _, err := os.Stat(f.faces); errors.Is(err, fs.ErrNotExist) {
		progress("*** no photos in " + f.faces + ": no real templates")
		return nil, nil
	}
	progress("       extracting the templates of the real photos")
	set, err := encodeWithInstalled(ctx, flags{faces: f.faces, models: f.models, templates: f.templates})
	if err != nil {
		return nil, fmt.Errorf("extract the real templates: %w", err)
	}
	return set.Templates(), nil
}
