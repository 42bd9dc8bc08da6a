package main

import (
	"context"
	"fmt"
	"os"
	"time"

	"vigie/benchmarks/clusterbench"
	"vigie/benchmarks/core"
	"vigie/benchmarks/regionalbench"
)

// bareNode is the area that runs one node of bare raft, with a folder and an id as
// arguments; -area cluster starts three of them.
const bareNode = "bare-raft-node"

// measureCluster measures a cluster of real processes.
func measureCluster(ctx context.Context, f flags) error {
	self, err := os.Executable()
	if err != nil {
		return fmt.Errorf("find this program: %w", err)
	}
	opt := clusterbench.Options{
		Binary: f.binary, Bare: func(dir, id string) []string { return []string{self, "-area", bareNode, dir, id} },
		Passes: 3, WriteTime: 4 * time.Second, Warm: time.Second, Entries: 100_000, Joins: 3,
		Kills: 50, Transfers: 15, Restarts: 15, Idle: time.Minute, Only: f.only, Progress: printProgress,
	}
	if f.quick {
		opt.Passes, opt.WriteTime, opt.Warm, opt.Entries, opt.Joins = 1, time.Second, 200*time.Millisecond, 3000, 1
		opt.Kills, opt.Transfers, opt.Restarts, opt.Idle = 5, 5, 5, 5*time.Second
	}
	report, err := clusterbench.Run(ctx, opt)
	if err != nil {
		return fmt.Errorf("measure the cluster: %w", err)
	}
	return f.publish(section{"cluster", "Results", "make bench-cluster"}, report, report.Markdown(), !f.quick && f.only == "")
}

// measureRegional measures three countries of real processes.
func measureRegional(ctx context.Context, f flags) error {
	opt := regionalbench.Options{
		Binary: f.binary, Nodes: 3, Samples: 120, Every: 500 * time.Millisecond, Entries: 10_000, Changes: 30_000, Withdrawn: 3000,
		Lost: 75 * time.Second, Kbit: 512, Cuts: 10,
		Progress: printProgress,
	}
	if f.quick {
		opt.Nodes, opt.Samples, opt.Entries, opt.Changes, opt.Withdrawn, opt.Lost, opt.Cuts = 1, 5, 600, 900, 100, 2*time.Second, 1
	}
	report, err := regionalbench.Run(ctx, opt)
	if err != nil {
		return fmt.Errorf("measure partner countries: %w", err)
	}
	return f.publish(section{"regional", "Results", "make bench-regional"}, report, report.Markdown(), !f.quick)
}

// measureCore measures the time from a photo to its answer.
func measureCore(ctx context.Context, f flags) (err error) {
	opt := core.Options{Binary: f.binary, ModelsDir: f.models, Entries: 100_000, Photos: 300, Progress: printProgress}
	if f.quick {
		opt.Entries, opt.Photos = 2000, 3
	}
	if opt.Portrait, err = f.readPortrait(); err != nil {
		return err
	}
	report, err := core.Run(ctx, opt)
	if err != nil {
		return err
	}
	return f.publish(section{"core", "Results", "make bench-core"}, report, report.Markdown(), !f.quick)
}
