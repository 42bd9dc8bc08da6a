package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"golang.org/x/sync/errgroup"

	"vigie/benchmarks/chaos"
)

// measureChaos breaks clusters of real nodes while clients write and search. See package vigie/benchmarks/chaos.
func measureChaos(ctx context.Context, f flags) (err error) {
	all := &chaosRecord{Result: chaos.NewResult(f.seed)}
	if f.planted != "" {
		err = all.add(ctx, chaos.Hunt, chaos.Options{Binary: f.planted, Seed: f.seed})
	}
	withPhotos := chaos.Options{Binary: f.binary, Seed: f.seed, Models: f.models, Portraits: "var/demo-faces"}
	err = errors.Join(err, all.add(ctx, chaos.DestroyVoter, withPhotos))
	// One that fails ends no other: what those find counts too.
	var running errgroup.Group
	running.SetLimit(max(1, f.atOnce))
	for i := range f.clusters {
		opt := chaos.Options{Binary: f.binary, Nodes: f.nodes, Rounds: cmp.Or(f.rounds, 101), Seed: f.seed + uint64(i)}
		if opt.Nodes == 0 && i%4 == 1 {
			opt.Nodes = 5
		}
		running.Go(func() error { return all.add(ctx, chaos.Run, opt) })
	}
	err = errors.Join(err, running.Wait())
	if all.PlantedBugsCaught < all.PlantedBugs {
		err = errors.Join(err, errors.New("a planted bug was not found"))
	}
	return errors.Join(err, f.publish(section{"chaos", "Results", "make chaos"}, all, all.Table(), true))
}

// chaosRecord is chaos.json.
type chaosRecord struct {
	mu sync.Mutex
	*chaos.Result
}

// add runs one cluster and counts what it found. The folder of one that failed is kept.
func (r *chaosRecord) add(
	ctx context.Context, do func(context.Context, chaos.Options) (*chaos.Result, error), opt chaos.Options,
) (err error) {
	if err := ctx.Err(); err != nil {
		return err
	}
	if opt.Binary, err = filepath.Abs(opt.Binary); err != nil {
		return err
	}
	if opt.Dir, err = os.MkdirTemp("", "vigie-chaos-"); err != nil {
		return err
	}
	opt.Say = func(s string) { fmt.Printf("seed %d: %s\n", opt.Seed, s) }
	res, err := do(ctx, opt)
	r.mu.Lock()
	defer r.mu.Unlock()
	if err != nil {
		r.Unfinished++
	}
	if res != nil {
		r.Add(res)
		if res.Failed() {
			err = errors.Join(err, errors.New("something was found that must never be"))
			fmt.Print(res.Table())
		}
	}
	if err != nil {
		err = fmt.Errorf("seed %d: %w; the nodes' logs are in %s", opt.Seed, err, opt.Dir)
		fmt.Println(err)
		return err
	}
	return os.RemoveAll(opt.Dir)
}
