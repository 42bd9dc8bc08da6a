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
		Passes: 3, WriteTime: 4 * time.Second, Warm: time.Second, Entries: 100_000, Joins: 9,
		Kills: 100, Transfers: 30, Restarts: 30, Idle: 2 * time.Minute, Only: f.only, Clients: f.clients,
		Progress: printProgress,
	}
	if f.quick {
		opt.Passes, opt.WriteTime, opt.Warm, opt.Entries, opt.Joins = 1, time.Second, 200*time.Millisecond, 3000, 1
		opt.Kills, opt.Transfers, opt.Restarts, opt.Idle = 5, 5, 5, 5*time.Second
	}
	if f.clients != 0 {
		opt.Passes = 1
	}
	report, err := clusterbench.Run(ctx, opt)
	if err != nil {
		return fmt.Errorf("measure the cluster: %w", err)
	}
	isWhole := !f.quick && f.only == "" && f.clients == 0
	return f.publish(section{"cluster", "Results", "make bench-cluster"}, report, report.Markdown(), isWhole)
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

// measureCore measures writes and queries through running nodes.
func measureCore(ctx context.Context, f flags) (err error) {
	opt := core.Options{
		Binary: f.binary, ModelsDir: f.models, Queries: 1000, Photos: 100, Passes: 3, RateSeconds: 5,
		ListSizes: []int{10_000, 100_000}, Progress: printProgress,
	}
	if f.quick {
		opt.Queries, opt.Photos, opt.Passes, opt.RateSeconds = 20, 3, 1, 0.5
		opt.ListSizes = []int{2000}
	}
	if opt.Portrait, err = f.readPortrait(); err != nil {
		return err
	}
	run, isWhole := core.Run, f.only != "recommended"
	if !isWhole {
		run = core.RunRecommended
		opt.Photos, opt.RateSeconds = 100, 5 // With -quick, only the list and the passes are fewer.
	}
	report, err := run(ctx, opt)
	if err != nil {
		return err
	}
	return f.publish(section{"core", "Results", "make bench-core"}, report, report.Markdown(), isWhole)
}
