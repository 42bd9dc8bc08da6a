package clusterbench

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"time"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/cluster/fsm"
	"vigie/cluster/store/seal"
	"vigie/matcher/eval"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// WritePass is one number of clients writing for a while over REST, and then as
// long to bare raft.
type WritePass struct {
	Clients int  `json:"clients"`
	Face    bool `json:"with_template"`
	Rate
	Cost Cost `json:"cpu_us_per_write"`
	// Bare is bare raft with the same number of clients and payload.
	Bare Rate `json:"bare_raft"`
}

// Rate is what some clients achieved.
type Rate struct {
	Seconds   float64      `json:"seconds"`
	PerSecond float64      `json:"writes_per_second"`
	Failed    int          `json:"failed"`
	Latency   eval.Latency `json:"latency"`
}

func makeRate(times []time.Duration, failed int, seconds float64) Rate {
	return Rate{Seconds: seconds, PerSecond: float64(len(times)) / seconds, Failed: failed, Latency: eval.Summarise(times)}
}

// load is one line of the writes' table.
type load struct {
	clients int
	face    bool
}

// loads are measured in every pass. The last shows what templates cost.
var loads = []load{{1, true}, {16, true}, {64, true}, {64, false}}

// bodies is how many different entries the clients of one load take turns with.
const bodies = 6000

// writes measures writes one by one, ours and bare raft's in turns.
func (b *bench) writes(ctx context.Context) (err error) {
	if b.report.PayloadBytes, err = b.payload(true); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "vigie-bare-raft-")
	if err != nil {
		return fmt.Errorf("make a folder: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	bare, err := StartBareRaft(dir, b.Bare)
	if err != nil {
		return fmt.Errorf("start bare raft: %w", err)
	}
	defer func() { err = errors.Join(err, bare.Close()) }()
	for pass := range b.Passes {
		for _, l := range loads {
			if b.Clients != 0 && b.Clients != l.clients {
				continue
			}
			b.Progress(fmt.Sprintf("writes, pass %d of %d: %d clients, template %v", pass+1, b.Passes, l.clients, l.face))
			size, err := b.payload(l.face)
			if err != nil {
				return err
			}
			w, err := b.ours(ctx, l, uint64(pass))
			if err != nil {
				return err
			}
			if w.Bare, err = bare.Write(ctx, BareLoad{l.clients, size, b.Warm, b.WriteTime}); err != nil {
				return fmt.Errorf("bare raft: %w", err)
			}
			b.report.Writes = append(b.report.Writes, w)
		}
	}
	return nil
}

// payload is the size of one write in the raft log.
func (b *bench) payload(face bool) (int, error) {
	template, err := b.templates(1, 1)
	if err != nil {
		return 0, err
	}
	if !face {
		template[0] = nil
	}
	key, err := seal.NewKey()
	if err != nil {
		return 0, fmt.Errorf("make a key: %w", err)
	}
	env := command.New("0192f0c1-0000-7000-8000-000000000000", command.EntryPut{Op: command.OpCreate, Entry: stored(eval.Names(1, 1)[0], template[0], b.cal.Model())})
	env.Time = time.Now().UnixMilli()
	sealed, err := fsm.SealCommand(key, &env)
	return len(sealed), err
}

// templates draws n made-up templates.
func (b *bench) templates(seed uint64, n int) ([][]float32, error) {
	draw, err := eval.NewTemplates(b.cal, seed)
	if err != nil {
		return nil, fmt.Errorf("draw templates: %w", err)
	}
	out := make([][]float32, n)
	for i := range out {
		out[i] = slices.Clone(draw.Draw())
	}
	return out, nil
}

// ours writes to the leader over REST.
func (b *bench) ours(ctx context.Context, l load, seed uint64) (w WritePass, _ error) {
	leader, err := b.c.Leader(ctx)
	if err != nil {
		return w, err
	}
	list, err := b.entries(seed*1000+uint64(l.clients), bodies, l.face)
	if err != nil {
		return w, err
	}
	if _, _, err := b.hammer(ctx, leader, l.clients, list, b.Warm); err != nil {
		return w, err
	}
	var times []time.Duration
	var failed int
	seconds, used, err := measureCPU(append([]int{b.c.PID(leader)}, otherPIDs(b.c, leader)...), func() (err error) {
		times, failed, err = b.hammer(ctx, leader, l.clients, list, b.WriteTime)
		return err
	})
	if err != nil {
		return w, err
	}
	return WritePass{Clients: l.clients, Face: l.face, Rate: makeRate(times, failed, seconds), Cost: divideCost(used, len(times))}, nil
}

// entries makes requests for made-up entries.
func (b *bench) entries(seed uint64, n int, face bool) ([][]byte, error) {
	names := eval.Names(seed, n)
	templates := make([][]float32, n)
	if face {
		var err error
		if templates, err = b.templates(seed, n); err != nil {
			return nil, err
		}
	}
	out := make([][]byte, n)
	for i := range out {
		out[i] = benchmarks.EncodeJSON(benchmarks.MakeEntry(names[i], templates[i], b.cal.Model()))
	}
	return out, nil
}

// hammer has clients create entries one after the other until the time is over. A
// write counts when the API has acknowledged it.
func (b *bench) hammer(ctx context.Context, node, clients int, list [][]byte, during time.Duration) (times []time.Duration, fails int, err error) {
	conns := make([]*lean, clients)
	for i := range conns {
		if conns[i], err = newLean(ctx, b.c, node); err != nil {
			return nil, 0, err
		}
		defer func() { err = errors.Join(err, conns[i].conn.Close()) }()
	}
	times, fails, last := eval.TimeCalls(ctx, clients, during, func(client, n int) error {
		status, err := conns[client].create(list[n%len(list)])
		if err != nil {
			return errors.Join(eval.ErrConnectionLost, err)
		}
		if status != http.StatusCreated {
			return fmt.Errorf("status %d", status)
		}
		return nil
	})
	if len(times) == 0 {
		return nil, 0, fmt.Errorf("no write went through: %w", last)
	}
	return times, fails, ctx.Err()
}

// otherPIDs are the processes of the running nodes but one.
func otherPIDs(c *clustertest.Cluster, but int) []int {
	var out []int
	for _, i := range benchmarks.ListNodes(c) {
		if i != but && c.Running(i) {
			out = append(out, c.PID(i))
		}
	}
	return out
}

// stored is the entry of benchmarks.MakeEntry as it stands in a command.
func stored(name string, template []float32, model string) watchlist.Entry {
	now := time.Now()
	e := watchlist.Entry{
		ID:       watchlist.NewEntryID("SEN", "0192f0c1-0000-7000-8000-000000000000"),
		Origin:   watchlist.Origin{Country: "SEN", Authority: "Clustertest"},
		Category: watchlist.CategorySmuggler, Action: watchlist.ActionLocate, Status: watchlist.StatusActive, Specimen: true,
		Names:      []watchlist.Name{{Kind: watchlist.NamePrimary, Full: name}},
		LegalBasis: "specimen", Offence: "specimen", CaseReference: "BENCH",
		Issued: now.UnixMilli(), ReviewBy: now.AddDate(benchmarks.ReviewAfter, 0, 0).UnixMilli(),
		ExpiresAt: now.AddDate(benchmarks.ExpireAfter, 0, 0).UnixMilli(),
	}
	if template != nil {
		e.Faces = []watchlist.Face{{ID: "0192f0c1-0000-7000-8000-000000000000", Template: watchlist.EncodeTemplate(template), Model: model}}
	}
	return e
}
