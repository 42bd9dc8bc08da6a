package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/benchmarks"
	"vigie/benchmarks/chaos"
	"vigie/matcher/eval"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "chaos:", err)
		os.Exit(1)
	}
}

func run() error {
	binary := flag.String("binary", "bin/vigie", "the vigie executable")
	planted := flag.String("planted", "", "one that was built with the tag plantedbugs, to see the checks fail; \"\" for none")
	clusters := flag.Int("clusters", 16, "how many clusters are broken, each a new one")
	rounds := flag.Int("rounds", 101, "how many faults each gets at least")
	nodes := flag.Int("nodes", 0, "how many voters each has, 3 to 9; 0: every fourth has five, the others three")
	atOnce := flag.Int("at-once", 2, "how many clusters run side by side")
	seed := flag.Uint64("seed", 1, "draws the faults of the first cluster; the next ones count on")
	out := flag.String("out", "benchmarks/out", "folder of chaos.json")
	results := flag.String("results", "", "the folder of the areas' pages, or one Markdown file; \"\" for none")
	flag.Parse()
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt)
	defer cancel()
	all := &record{Machine: eval.ThisMachine(time.Now()), Result: chaos.NewResult(*seed)}
	var err error
	if *planted != "" {
		err = all.add(ctx, chaos.Hunt, chaos.Options{Binary: *planted, Seed: *seed})
	}
	withPhotos := chaos.Options{Binary: *binary, Seed: *seed, Models: "var/models", Portraits: "var/demo-faces"}
	err = errors.Join(err, all.add(ctx, chaos.DestroyVoter, withPhotos))
	// One that fails ends no other: what those find counts too.
	var running errgroup.Group
	running.SetLimit(max(1, *atOnce))
	for i := range *clusters {
		opt := chaos.Options{Binary: *binary, Nodes: *nodes, Rounds: *rounds, Seed: *seed + uint64(i)}
		if opt.Nodes == 0 && i%4 == 1 {
			opt.Nodes = 5
		}
		running.Go(func() error { return all.add(ctx, chaos.Run, opt) })
	}
	err = errors.Join(err, running.Wait())
	fmt.Print(all.Table())
	if all.PlantedBugsCaught < all.PlantedBugs {
		err = errors.Join(err, errors.New("a planted bug was not found"))
	}
	err = errors.Join(err, benchmarks.WriteJSON(*out, "chaos", all))
	if *results != "" {
		err = errors.Join(err, benchmarks.WriteSection(*results, "chaos", all.section()))
	}
	return err
}

// record is chaos.json.
type record struct {
	mu      sync.Mutex
	Machine eval.Machine `json:"machine"`
	*chaos.Result
}

// add runs one cluster and counts what it found. The folder of one that failed is kept.
func (r *record) add(ctx context.Context, do func(context.Context, chaos.Options) (*chaos.Result, error), opt chaos.Options) (err error) {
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

// section is the table with where it was measured.
func (r *record) section() string {
	return r.Machine.Heading("Results", "make chaos") + "| what | count |\n|---|---|\n" + r.Table()
}
