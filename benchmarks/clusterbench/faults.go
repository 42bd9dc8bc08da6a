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
	Runs int          `json:"runs"`
	Gap  eval.Latency `json:"write_gap"`
	// Call is how long the request for it took, of a transfer.
	Call *eval.Latency `json:"call,omitempty"`
	// Restart is the time from the start of the killed process until the node said
	// that it was ready and had a leader.
	Restart *eval.Latency `json:"restart,omitempty"`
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

// faults kills leaders, moves leadership, and restarts nodes, on one cluster.
func (b *bench) faults(ctx context.Context) (err error) {
	if b.report.Kills, err = b.gaps(ctx, b.Kills, fault{"kill -9 of the leader", "KILL", true}); err != nil {
		return err
	}
	if b.report.Transfers, err = b.gaps(ctx, b.Transfers, fault{"planned transfer", "MOVE", false}); err != nil || b.Rolls <= 0 {
		return err
	}
	return b.rolling(ctx)
}

// fault is one kind of fault. The names of entries written meanwhile begin with
// series. The leader either dies, and then no client is its own, or is asked to hand over.
type fault struct {
	what, series string
	dies         bool
}

// faultRuns collects the runs of one fault. steps are the times of the leader's restart, or of the request to hand over.
type faultRuns struct {
	acked       map[string]string
	gaps, steps []time.Duration
}

// gaps makes a fault a number of times. It returns nil for no runs.
func (b *bench) gaps(ctx context.Context, runs int, f fault) (out *Gaps, err error) {
	if runs <= 0 {
		return nil, nil
	}
	rnd := rand.New(rand.NewPCG(uint64(runs), 1))
	seen := &faultRuns{acked: map[string]string{}}
	for n := range runs {
		if n%10 == 0 {
			b.Progress(fmt.Sprintf("%s, %d of %d", f.what, n+1, runs))
		}
		if err := b.once(ctx, rnd, f, fmt.Sprintf("%s%04d", f.series, n), seen); err != nil {
			return nil, fmt.Errorf("%s, run %d: %w", f.what, n+1, err)
		}
	}
	out = &Gaps{Runs: runs, Gap: eval.Summarise(seen.gaps), Acked: len(seen.acked)}
	if f.dies {
		out.Restart = new(eval.Summarise(seen.steps))
	} else {
		out.Call = new(eval.Summarise(seen.steps))
	}
	out.Lost, out.Wrong, err = chaos.Lost(ctx, b.c, seen.acked)
	return out, err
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
	w := startWriters(ctx, b.c, slices.DeleteFunc(benchmarks.ListNodes(b.c), func(i int) bool { return f.dies && i == leader }), series)
	defer w.stop()
	begin := time.Now()
	if err := w.until(ctx, begin); err != nil {
		return err
	}
	if err := eval.Sleep(ctx, quiet+time.Duration(rnd.Int64N(int64(quiet/2)))); err != nil {
		return err
	}
	at := time.Now()
	if f.dies {
		b.c.Kill9(leader)
	} else if err := benchmarks.CallPatiently(ctx, b.c, leader, http.MethodPost, "/v1/cluster/transfer", nil, nil); err != nil {
		return err
	}
	step := time.Since(at)
	if err := w.until(ctx, time.Now()); err != nil {
		return err
	}
	w.stop()
	if f.dies {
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
