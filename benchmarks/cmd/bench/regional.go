package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"vigie/benchmarks/regionalbench"
)

// measureRegional measures three countries of real processes.
func measureRegional(ctx context.Context, binary string, loopback, quick bool, out, results string) error {
	path, err := filepath.Abs(binary)
	if err != nil {
		return fmt.Errorf("find the program: %w", err)
	}
	opt := regionalbench.Options{
		Binary: path, Nodes: 3, Samples: 120, Every: 500 * time.Millisecond, Entries: 10_000, Changes: 30_000, Withdrawn: 3000,
		Lost: 75 * time.Second, Kbit: 512, Cuts: 10, Loopback: loopback,
		Progress: func(s string) { fmt.Fprintln(os.Stderr, time.Now().Format(time.TimeOnly), s) },
	}
	if quick {
		opt.Nodes, opt.Samples, opt.Entries, opt.Changes, opt.Withdrawn, opt.Lost, opt.Cuts = 1, 5, 600, 900, 100, 2*time.Second, 1
	}
	report, err := regionalbench.Run(ctx, opt)
	if err != nil {
		return fmt.Errorf("measure partner countries: %w", err)
	}
	fmt.Println(report.Markdown())
	if quick {
		return nil
	}
	return record(out, results, "regional", report, report.Markdown())
}
