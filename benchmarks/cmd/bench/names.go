package main

import (
	"context"
	"errors"

	"vigie/matcher/eval/evalnames"
)

// measureNames measures the speed of the name search on a million generated names, and its accuracy on the labelled ones. With only
// "accuracy" or "speed" it prints that part and writes nothing.
func measureNames(ctx context.Context, f flags) error {
	if f.names == "" {
		return errors.New("give the labelled names with -names DIR (make bench-names does)")
	}
	data := evalnames.OpenData(f.names)
	counts, err := data.Counts()
	if err != nil {
		return err
	}
	large := evalnames.LargeOptions{Counts: counts, Seed: f.seed, Names: 1_000_000, Queries: 1200}
	o := evalnames.BenchOptions{
		Data: data, Seed: f.seed, ListSize: 110_000, Targets: 10_000, PerOrthography: 2000, Typos: 2000, Strangers: 10_000,
		Progress: printProgress,
	}
	if f.quick {
		large.Names, o.ListSize, o.Targets, o.PerOrthography, o.Typos, o.Strangers = 20_000, 5000, 1000, 100, 100, 500
	}
	reports, text := map[string]any{}, ""
	if f.only != "accuracy" {
		speed, err := evalnames.RunLarge(ctx, large)
		if err != nil {
			return err
		}
		reports["speed"], text = speed, speed.Markdown()+"\n"
	}
	if f.only != "speed" {
		accuracy, err := evalnames.RunBench(ctx, o)
		if err != nil {
			return err
		}
		reports["accuracy"], text = accuracy, text+accuracy.Markdown()
	}
	return f.publish(section{"names", "Results", "make bench-names"}, reports, text, f.only == "")
}
