package clusterbench

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"time"

	"vigie/benchmarks"
	"vigie/benchmarks/chaos"
	"vigie/matcher/eval"
)

// Gaps sums up how long nobody could write: per fault the longest time without an
// acknowledgement of the worst of the clients, one per living node.
type Gaps struct {
	Fault string       `json:"fault"`
	Runs  int          `json:"runs"`
	Gap   eval.Latency `json:"write_gap"`
	// Step is how long the fault's own step took: see fault.
	Step eval.Latency `json:"step"`
	// Acked counts the acknowledged writes of all runs; Lost, over all nodes, those
	// that a node did not hold at the end, Wrong those held twice or under another
	// id.
	Acked int `json:"acked"`
	Lost  int `json:"acked_lost"`
	Wrong int `json:"wrong"`
}

const (
	// settle bounds what should take a second or two.
	settle = 3 * time.Minute
	// quiet is how long clients write before a fault, and up to half as long again,
	// so that faults fall everywhere between two heartbeats.
	quiet = 300 * time.Millisecond
)

// faults kills the leader, stops it as an upgrade does, and moves leadership, on one cluster.
func (b *bench) faults(ctx context.Context) error {
	kill := func(leader int) error {
		b.c.Kill9(leader)
		return nil
	}
	for _, f := range []fault{
		{"kill -9 of the leader", "KILL", b.Kills, kill},
		{"restart of the leader", "STOP", b.Restarts, b.c.Stop},
		{"planned transfer", "MOVE", b.Transfers, nil},
	} {
		if err := b.gaps(ctx, f); err != nil {
			return fmt.Errorf("%s: %w", f.what, err)
		}
	}
	return nil
}

// fault is one kind of fault. The names of entries written meanwhile begin with series.
type fault struct {
	what, series string
	runs         int
	// end ends the leader, and then no client is its own. Its restart is the fault's step. If end is nil, the step is a request to the
	// leader to hand over.
	end func(leader int) error
}

// faultRuns collects the runs of one fault.
type faultRuns struct {
	acked       map[string]string
	gaps, steps []time.Duration
}

// gaps makes a fault a number of times, and reports it.
func (b *bench) gaps(ctx context.Context, f fault) (err error) {
	rnd := rand.New(rand.NewPCG(uint64(f.runs), 1))
	seen := &faultRuns{acked: map[string]string{}}
	for n := range f.runs {
		if n%10 == 0 {
			b.Progress(fmt.Sprintf("%s, %d of %d", f.what, n+1, f.runs))
		}
		if err := b.once(ctx, rnd, f, fmt.Sprintf("%s%04d", f.series, n), seen); err != nil {
			return fmt.Errorf("run %d: %w", n+1, err)
		}
	}
	out := Gaps{Fault: f.what, Runs: f.runs, Gap: eval.Summarise(seen.gaps), Step: eval.Summarise(seen.steps), Acked: len(seen.acked)}
	out.Lost, out.Wrong, err = chaos.Lost(ctx, b.c, seen.acked)
	b.report.Faults = append(b.report.Faults, out)
	return err
}

// once makes one fault while clients of the nodes that go on write, mends it, and
// waits until all nodes agree.
func (b *bench) once(ctx context.Context, rnd *rand.Rand, f fault, series string, seen *faultRuns) error {
	ctx, cancel := context.WithTimeout(ctx, settle)
	defer cancel()
	leader, err := b.c.Leader(ctx)
	if err != nil {
		return err
	}
	staying := slices.DeleteFunc(benchmarks.ListNodes(b.c), func(i int) bool { return f.end != nil && i == leader })
	w := startWriters(ctx, b.c, staying, series)
	defer w.stop()
	begin := time.Now()
	if err := w.until(ctx, begin); err != nil {
		return err
	}
	if err := eval.Sleep(ctx, quiet+time.Duration(rnd.Int64N(int64(quiet/2)))); err != nil {
		return err
	}
	at := time.Now()
	if f.end != nil {
		err = f.end(leader)
	} else {
		err = benchmarks.CallPatiently(ctx, b.c, leader, http.MethodPost, "/v1/cluster/transfer", nil, nil)
	}
	if err != nil {
		return err
	}
	step := time.Since(at)
	if err := w.until(ctx, time.Now()); err != nil {
		return err
	}
	w.stop()
	if f.end != nil {
		begin = time.Now()
		if err := b.c.Restart(ctx, leader); err != nil {
			return err
		}
		step = time.Since(begin)
	}
	maps.Copy(seen.acked, w.acked)
	seen.gaps, seen.steps = append(seen.gaps, gap(w.spans, at)), append(seen.steps, step)
	_, err = b.c.Converge(ctx, 1)
	return err
}
