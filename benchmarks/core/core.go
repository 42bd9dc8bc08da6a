package core

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
	"vigie/models"
)

// Options say what to measure and with what.
type Options struct {
	// Binary is the vigie program, ModelsDir where the face models are ("" to
	// have the program find them).
	Binary, ModelsDir string
	// Portrait is a JPEG of one face, at least 512 px a side; "" leaves the
	// photo measurements out.
	Portrait []byte
	// Queries is the number of name queries per list size, Photos of photo
	// queries per picture and pass, Passes of the passes. RateSeconds is how long
	// portraits are asked for at full speed.
	Queries, Photos, Passes int
	RateSeconds             float64
	// ListSizes are the numbers of entries at which names are measured, rising.
	ListSizes []int
	// Progress is told each step in one line.
	Progress func(string)
}

// Query is one kind of match query at one list size.
type Query struct {
	What    string       `json:"what"`
	Entries int          `json:"entries"`
	Gallery int          `json:"gallery"`
	Latency eval.Latency `json:"latency"`
	// Node is the node's own time, the sum of the stages it states.
	Node eval.Latency `json:"node_latency"`
	// Stages is the p50 of each stage, milliseconds.
	Stages map[string]float64 `json:"stages_p50_ms"`
	// Found is the share of queries whose person came first.
	Found float64 `json:"rank_1"`

	took, node []time.Duration
	stages     map[string][]time.Duration
}

// Report is the content of core.json.
type Report struct {
	Names []Query `json:"names"`
	// Photos are the queries of all passes, PhotoPasses each pass alone.
	Photos      []Query     `json:"photos"`
	PhotoPasses []PhotoPass `json:"photo_passes"`
	Rates       []Rate      `json:"portraits_per_second"`
	// WorkersMB is the memory in RAM of a node with two face workers and an empty
	// list after photos, 0 when the system doesn't tell.
	WorkersMB float64 `json:"two_workers_rss_mb"`
	// RecommendedMB is the same with the recommended models.
	RecommendedMB float64     `json:"recommended_rss_mb"`
	Goals         []eval.Goal `json:"photo_goals"`
}

// Run measures everything. It takes some minutes, needs the binary, and leaves
// nothing behind.
func Run(ctx context.Context, opt Options) (*Report, error) {
	r := &Report{}
	b := &bench{Options: opt, report: r, model: models.DlibModel}
	if err := b.onFreshCluster(ctx, 3, b.queries); err != nil {
		return nil, err
	}
	if opt.Portrait != nil {
		if err := b.onFreshCluster(ctx, 1, b.photoPath); err != nil {
			return nil, err
		}
		if err := b.measurePair(ctx); err != nil {
			return nil, err
		}
		r.Goals = goals(r)
	}
	return r, nil
}

// RunRecommended measures only the portrait and the memory with the recommended models.
func RunRecommended(ctx context.Context, opt Options) (*Report, error) {
	r := &Report{}
	b := &bench{Options: opt, report: r}
	err := b.measurePair(ctx)
	r.Goals = judgeRecommended(r, r.passes(0))
	return r, err
}

type bench struct {
	Options
	cluster *clustertest.Cluster
	report  *Report
	// entries counts what the list holds.
	entries int
	// recipe is the nodes' second encoder, "" for none, and model that of their templates.
	recipe, model string
}

// onFreshCluster runs a phase on new nodes with an empty list. A node alone has
// two face workers.
func (b *bench) onFreshCluster(ctx context.Context, nodes int, phase func(context.Context) error) error {
	var err error
	b.cluster, err = benchmarks.StartCluster(ctx, clustertest.Options{
		Binary: b.Binary, Nodes: nodes, Faces: nodes == 1, Workers: 2, ModelsDir: b.ModelsDir,
		Set: map[string]string{"faces.second.recipe": b.recipe}, Progress: b.Progress,
	})
	if err != nil {
		return err
	}
	b.entries = 0
	return errors.Join(phase(ctx), benchmarks.RemoveCluster(b.cluster))
}

// queries measures name queries at each size of the list.
func (b *bench) queries(ctx context.Context) error {
	for _, size := range b.ListSizes {
		b.Progress(fmt.Sprintf("import up to %d entries", size))
		if err := b.fill(ctx, size); err != nil {
			return fmt.Errorf("import up to %d entries: %w", size, err)
		}
		b.Progress(fmt.Sprintf("name queries among %d entries", b.entries))
		if err := b.names(ctx); err != nil {
			return fmt.Errorf("name queries: %w", err)
		}
	}
	return nil
}
