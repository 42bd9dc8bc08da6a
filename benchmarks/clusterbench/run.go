package clusterbench

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
	"vigie/models"
)

// Options say what to measure. Binary and Bare are required.
type Options struct {
	// Binary is the vigie program. Bare gives the program and arguments that run
	// clusterbench.ServeBareRaft for a folder and an id.
	Binary string
	Bare   func(dir, id string) []string
	// Passes is how often every number of clients writes, WriteTime how long, and
	// Warm how long it writes before that without being counted.
	Passes          int
	WriteTime, Warm time.Duration
	// Entries are imported; new nodes are measured at that size.
	Entries, Joins int
	// Kills, Restarts and Transfers are how often the leader is killed, is restarted in good order, and hands over.
	Kills, Restarts, Transfers int
	// Idle is how long idle nodes are listened to.
	Idle time.Duration
	// Only, when not "", names the steps to run, separated by commas.
	Only string
	// Progress is told each step in one line.
	Progress func(string)
}

// Report is the content of cluster.json.
type Report struct {
	// PayloadBytes is the size of an entry of the writes in the raft log; the bare
	// raft writes as many.
	PayloadBytes int         `json:"payload_bytes"`
	Writes       []WritePass `json:"writes,omitempty"`
	Faults       []Gaps      `json:"faults,omitempty"`
	// Join is the time from the request for a join token to a new node's first correct match with the whole list.
	Join eval.Latency  `json:"join,omitzero"`
	Idle []IdleTraffic `json:"idle,omitempty"`
	// EdgeChange is what one change of the list costs the link of an edge post, in bytes.
	EdgeChange float64 `json:"edge_post_bytes_per_change,omitempty"`
	// Skipped says what could not be measured here.
	Skipped []string `json:"skipped,omitempty"`
}

type bench struct {
	Options
	report  *Report
	cal     *models.Calibration
	c       *clustertest.Cluster // of the step under way
	network *clustertest.Network // of the step under way, if it counts traffic
}

// Run measures everything that opt asks for and leaves nothing behind.
func Run(ctx context.Context, opt Options) (*Report, error) {
	cal, err := models.DefaultCalibration()
	if err != nil {
		return nil, fmt.Errorf("read the calibration: %w", err)
	}
	b := &bench{Options: opt, cal: cal, report: &Report{}}
	for _, step := range []struct {
		name string
		run  func(context.Context) error
	}{
		{"writes", b.on(b.writes)},
		{"faults", b.on(b.faults)},
		{"list", b.on(b.list)},
		{"idle", b.idle},
		{"edge", b.edge},
	} {
		if opt.Only != "" && !strings.Contains(","+opt.Only+",", ","+step.name+",") {
			continue
		}
		if err := step.run(ctx); errors.Is(err, clustertest.ErrNoNamespaces) {
			b.report.Skipped = append(b.report.Skipped, step.name+": "+err.Error())
		} else if err != nil {
			return nil, fmt.Errorf("%s: %w", step.name, err)
		}
	}
	return b.report, nil
}

// on returns a step that runs on three new nodes.
func (b *bench) on(step func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error { return b.onCluster(ctx, clustertest.Options{}, step) }
}

// onNetwork is onCluster with a network namespace for each node, and one to spare.
func (b *bench) onNetwork(ctx context.Context, opt clustertest.Options, step func(context.Context) error) (err error) {
	if b.network, err = clustertest.NewNetwork(size + 1); err != nil {
		return err
	}
	opt.Network = b.network
	return errors.Join(b.onCluster(ctx, opt, step), b.network.Close())
}

// onCluster runs a step on new nodes.
func (b *bench) onCluster(ctx context.Context, opt clustertest.Options, step func(context.Context) error) (err error) {
	opt.Binary = b.Binary
	if b.c, err = benchmarks.StartCluster(ctx, opt); err != nil {
		return err
	}
	return errors.Join(step(ctx), benchmarks.RemoveCluster(b.c))
}
