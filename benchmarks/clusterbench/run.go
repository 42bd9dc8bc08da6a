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
	// Entries are imported; the restarts and new nodes are measured at that size.
	Entries, Restarts, Joins int
	// Kills, Transfers and Rolls are how often the leader is killed, hands over,
	// and all nodes are restarted one after the other.
	Kills, Transfers, Rolls int
	// Idle is how long idle nodes are listened to.
	Idle time.Duration
	// Only, when not "", names the steps to run, separated by commas.
	Only string
	// Clients, when not 0, leaves out the writes by any other number of clients.
	Clients int
	// Progress is told each step in one line.
	Progress func(string)
}

// Report is the content of cluster.json.
type Report struct {
	Machine eval.Machine `json:"machine"`
	Goals   []eval.Goal  `json:"goals"`
	// PayloadBytes is the size of an entry of the writes in the raft log; the bare
	// raft writes as many. PlainBytes is that of one without a template.
	PayloadBytes int           `json:"payload_bytes"`
	Writes       []WritePass   `json:"writes,omitempty"`
	Import       *Import       `json:"import,omitempty"`
	Kills        *Gaps         `json:"leader_kills,omitempty"`
	Transfers    *Gaps         `json:"leader_transfers,omitempty"`
	Rolling      *Rolling      `json:"rolling_restarts,omitempty"`
	Restarts     []Start       `json:"restarts,omitempty"`
	Joins        []Start       `json:"joins,omitempty"`
	Idle         []IdleTraffic `json:"idle,omitempty"`
	// EdgeChange is what one change of the list costs the link of an edge post, in bytes.
	EdgeChange float64 `json:"edge_post_bytes_per_change,omitempty"`
	// Skipped says what could not be measured here.
	Skipped []string `json:"skipped,omitempty"`
	// LoadAfter is the load average at the end: others worked here meanwhile when it
	// is far above the number of processes that were measured.
	LoadAfter string `json:"load_average_after"`
	// Seconds is how long all of it took.
	Seconds float64 `json:"seconds"`
}

type bench struct {
	Options
	report *Report
	cal    *models.Calibration
	c      *clustertest.Cluster // of the step under way
}

// Run measures everything that opt asks for and leaves nothing behind.
func Run(ctx context.Context, opt Options) (*Report, error) {
	cal, err := models.DefaultCalibration()
	if err != nil {
		return nil, fmt.Errorf("read the calibration: %w", err)
	}
	begin := time.Now()
	b := &bench{Options: opt, cal: cal, report: &Report{Machine: eval.ThisMachine(begin)}}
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
		if err := step.run(ctx); errors.Is(err, ErrRights) {
			b.report.Skipped = append(b.report.Skipped, step.name+": "+err.Error())
		} else if err != nil {
			return nil, fmt.Errorf("%s: %w", step.name, err)
		}
	}
	b.report.Goals = goals(b.report)
	b.report.LoadAfter = eval.ThisMachine(time.Now()).LoadAvg
	b.report.Seconds = time.Since(begin).Seconds()
	return b.report, nil
}

// on runs a step on three new nodes.
func (b *bench) on(step func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) (err error) {
		b.c, err = benchmarks.StartCluster(ctx, clustertest.Options{Binary: b.Binary})
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, benchmarks.RemoveCluster(b.c)) }()
		return step(ctx)
	}
}
