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
	"vigie/cluster/fsm"
	"vigie/cluster/store/seal"
	"vigie/matcher/eval"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// WritePass is one number of clients writing for a while over REST, and then as
// long to bare raft.
type WritePass struct {
	Clients int `json:"clients"`
	Rate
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

// measureRate has clients write for a while without being counted, and then for so long.
func measureRate(ctx context.Context, clients int, warm, during time.Duration, write func(client, n int) error) (Rate, error) {
	_, _, _ = eval.TimeCalls(ctx, clients, warm, write)
	begin := time.Now()
	times, failed, last := eval.TimeCalls(ctx, clients, during, write)
	if len(times) == 0 {
		return Rate{}, fmt.Errorf("no write went through: %w", last)
	}
	seconds := time.Since(begin).Seconds()
	return Rate{Seconds: seconds, PerSecond: float64(len(times)) / seconds, Failed: failed, Latency: eval.Summarise(times)}, ctx.Err()
}

// loads are the numbers of clients that write in every pass.
var loads = []int{1, 16, 64}

// bodies is how many different entries the clients of one load take turns with.
const bodies = 6000

// writes measures writes one by one, ours and bare raft's in turns.
func (b *bench) writes(ctx context.Context) (err error) {
	if b.report.PayloadBytes, err = b.payload(); err != nil {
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
		for _, clients := range loads {
			b.Progress(fmt.Sprintf("writes, pass %d of %d: %d clients", pass+1, b.Passes, clients))
			w := WritePass{Clients: clients}
			if w.Rate, err = b.ours(ctx, clients, uint64(pass)); err != nil {
				return err
			}
			if w.Bare, err = bare.Write(ctx, BareLoad{clients, b.report.PayloadBytes, b.Warm, b.WriteTime}); err != nil {
				return fmt.Errorf("bare raft: %w", err)
			}
			b.report.Writes = append(b.report.Writes, w)
		}
	}
	return nil
}

// payload is the size of one write in the raft log: that of the entry of benchmarks.MakeEntry as it stands in a sealed command.
func (b *bench) payload() (int, error) {
	const id = "0192f0c1-0000-7000-8000-000000000000"
	template, err := b.templates(1, 1)
	if err != nil {
		return 0, err
	}
	key, err := seal.NewKey()
	if err != nil {
		return 0, fmt.Errorf("make a key: %w", err)
	}
	now := time.Now()
	env := command.New(id, command.EntryPut{Op: command.OpCreate, Entry: watchlist.Entry{
		ID: watchlist.NewEntryID("SEN", id), Origin: watchlist.Origin{Country: "SEN", Authority: "Clustertest"},
		Category: watchlist.CategorySmuggler, Action: watchlist.ActionLocate, Status: watchlist.StatusActive, Specimen: true,
		Names:      []watchlist.Name{{Kind: watchlist.NamePrimary, Full: eval.Names(1, 1)[0]}},
		Faces:      []watchlist.Face{{ID: id, Template: watchlist.EncodeTemplate(template[0]), Model: b.cal.Model()}},
		LegalBasis: "specimen", Offence: "specimen", CaseReference: "BENCH",
		Issued: now.UnixMilli(), ReviewBy: now.AddDate(benchmarks.ReviewAfter, 0, 0).UnixMilli(),
		ExpiresAt: now.AddDate(benchmarks.ExpireAfter, 0, 0).UnixMilli(),
	}})
	env.Time = now.UnixMilli()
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

// entries makes requests for made-up entries with a template each.
func (b *bench) entries(seed uint64, n int) (requests [][]byte, _ error) {
	names := eval.Names(seed, n)
	templates, err := b.templates(seed, n)
	for i, template := range templates {
		requests = append(requests, benchmarks.EncodeJSON(benchmarks.MakeEntry(names[i], template, b.cal.Model())))
	}
	return requests, err
}

// ours has clients create entries at the leader, one after the other. A write counts when the API has acknowledged it.
func (b *bench) ours(ctx context.Context, clients int, seed uint64) (_ Rate, err error) {
	leader, err := b.c.Leader(ctx)
	if err != nil {
		return Rate{}, err
	}
	list, err := b.entries(seed*1000+uint64(clients), bodies)
	if err != nil {
		return Rate{}, err
	}
	conns := make([]*lean, clients)
	for i := range conns {
		if conns[i], err = newLean(ctx, b.c, leader); err != nil {
			return Rate{}, err
		}
		defer func() { err = errors.Join(err, conns[i].conn.Close()) }()
	}
	return measureRate(ctx, clients, b.Warm, b.WriteTime, func(client, n int) error {
		status, err := conns[client].create(list[n%len(list)])
		if err != nil {
			return errors.Join(eval.ErrConnectionLost, err)
		}
		if status != http.StatusCreated {
			return fmt.Errorf("status %d", status)
		}
		return nil
	})
}
