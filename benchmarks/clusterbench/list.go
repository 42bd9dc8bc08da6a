package clusterbench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// Import is a bulk import: requests of batchLines entries with a name and a
// template each, importers of them at once.
type Import struct {
	Entries   int     `json:"entries"`
	Seconds   float64 `json:"seconds"`
	PerSecond float64 `json:"entries_per_second"`
	Cost      Cost    `json:"cpu_us_per_entry"`
}

// Start is one start of a node with the whole list, until it answered correctly.
type Start struct {
	What string `json:"what"`
	// Millis is the time from the start of the process to the first correct answer;
	// of a new node TotalMillis that from the request for a join token.
	Millis      float64 `json:"ms"`
	TotalMillis float64 `json:"total_ms,omitempty"`
	// CPU is what the process had used by then, in seconds.
	CPU CPU `json:"cpu_seconds"`
}

const (
	batchLines = benchmarks.ImportLines
	importers  = 4
)

// target is the entry that a search must find, and what it must have compared.
type target struct {
	name    string
	body    json.RawMessage
	gallery int
}

// list imports, restarts a node, and adds new ones.
func (b *bench) list(ctx context.Context) error {
	t, err := b.fill(ctx)
	if err != nil {
		return fmt.Errorf("import: %w", err)
	}
	if _, err := b.c.Converge(ctx, 1); err != nil {
		return err
	}
	for n := range b.Restarts {
		for _, what := range []string{"stopped", "killed"} {
			b.Progress(fmt.Sprintf("restart %d of %d, %s", n+1, b.Restarts, what))
			if err := b.restart(ctx, what, t); err != nil {
				return err
			}
		}
	}
	if err := b.rest(ctx); err != nil {
		return err
	}
	for n := range b.Joins {
		b.Progress(fmt.Sprintf("new node %d of %d", n+1, b.Joins))
		if err := b.joinOne(ctx, t); err != nil {
			return err
		}
	}
	return nil
}

// fill imports the whole list.
func (b *bench) fill(ctx context.Context) (*target, error) {
	b.Progress(fmt.Sprintf("making %d entries", b.Entries))
	names := eval.Names(7, b.Entries)
	names[b.Entries-1] = "Vigie Specimen Derniere"
	templates, err := b.templates(7, b.Entries)
	if err != nil {
		return nil, err
	}
	requests := b.requests(names, templates)
	leader, err := b.c.Leader(ctx)
	if err != nil {
		return nil, err
	}
	b.Progress(fmt.Sprintf("importing %d entries", b.Entries))
	took, used, err := measureCPU(b.listPIDs(leader), func() error {
		return eval.RunQueue(importers, len(requests), func(i int) error {
			return b.persist(ctx, leader, requests[i], fmt.Sprintf("benchmark-import-%06d", i))
		})
	})
	if err != nil {
		return nil, err
	}
	cost := divideCost(used[0], used[1:], b.Entries)
	b.report.Import = &Import{Entries: b.Entries, Seconds: took, PerSecond: float64(b.Entries) / took, Cost: cost}
	return &target{name: names[b.Entries-1], gallery: b.Entries, body: benchmarks.EncodeJSON(map[string]any{
		"purpose": "test", "reason": "benchmark", "names": []map[string]any{{"full": names[b.Entries-1]}},
		"templates": []map[string]any{{"values": templates[b.Entries-1], "model": b.cal.Model()}},
	})}, nil
}

// requests makes the requests of an import: an entry for each name and template.
func (b *bench) requests(names []string, templates [][]float32) [][]byte {
	entry := func(i int) map[string]any { return benchmarks.MakeEntry(names[i], templates[i], b.cal.Model()) }
	var out [][]byte
	for at := 0; at < len(names); at += batchLines {
		out = append(out, benchmarks.EncodeImport(at, len(names), entry))
	}
	return out
}

// persist sends one request of the import until a node takes it, under one idempotency
// key, as the command line does: on a busy machine the leader may change meanwhile.
func (b *bench) persist(ctx context.Context, node int, body []byte, key string) error {
	for ; ; node = (node + 1) % b.c.Len() {
		status, answer, err := benchmarks.Send(ctx, b.c, node, http.MethodPost, "/v1/imports/bench/entries", body, key)
		switch {
		case ctx.Err() != nil:
			return ctx.Err()
		case err != nil || status == http.StatusServiceUnavailable:
			time.Sleep(pause)
		case status != http.StatusOK:
			return fmt.Errorf("%s: import: %d %.300s", b.c.Name(node), status, answer)
		default:
			var out struct{ Rejected int }
			if err := json.Unmarshal(answer, &out); err != nil || out.Rejected == 0 {
				return err
			}
			return fmt.Errorf("%d lines were rejected", out.Rejected)
		}
	}
}

// restart ends a follower, in good order or not, and starts it again.
func (b *bench) restart(ctx context.Context, what string, t *target) error {
	leader, err := b.c.Leader(ctx)
	if err != nil {
		return err
	}
	node := (leader + 1) % b.c.Len()
	if what == "killed" {
		b.c.Kill9(node)
	} else if err := b.c.Stop(node); err != nil {
		return err
	}
	took, used, err := b.startUntil(ctx, node, t)
	if err != nil {
		return err
	}
	b.report.Restarts = append(b.report.Restarts, Start{What: what, Millis: took.Seconds() * 1000, CPU: used})
	return nil
}

// rest waits until every node finds entries by text. Nodes that were started anew read the
// whole list for that, in the background, with up to half of the processors' time: a new node
// is measured beside nodes that have nothing else to do.
func (b *bench) rest(ctx context.Context) error {
	b.Progress("waiting for the text indexes")
	ctx, cancel := context.WithTimeout(ctx, 5*settle)
	defer cancel()
	question := benchmarks.EncodeJSON(map[string]any{"purpose": "test", "reason": "benchmark", "text": "Derniere"})
	for _, node := range benchmarks.ListNodes(b.c) {
		for {
			status, answer, err := benchmarks.Send(ctx, b.c, node, http.MethodPost, "/v1/entries/search?consistency=local", question, "")
			if err == nil && status == http.StatusOK {
				break
			}
			if err == nil && status != http.StatusServiceUnavailable {
				return fmt.Errorf("%s: search by text: %d %.300s", b.c.Name(node), status, answer)
			}
			if ctx.Err() != nil {
				return fmt.Errorf("%s has no text index: %w", b.c.Name(node), ctx.Err())
			}
			time.Sleep(pause)
		}
	}
	return nil
}

// calm waits until the nodes together take less than 0.3 of a core for three seconds in a
// row, two minutes at most: a text index goes on merging after it answers, and after a node
// was taken out the others seal their records anew.
func (b *bench) calm(ctx context.Context) error {
	for quiet, end := 0, time.Now().Add(2*time.Minute); quiet < 3 && time.Now().Before(end); quiet++ {
		_, used, err := measureCPU(otherPIDs(b.c, -1), func() error { return eval.Sleep(ctx, time.Second) })
		if err != nil {
			return err
		}
		if sumCPU(used).total() > 0.3 {
			quiet = -1
		}
	}
	return nil
}

// joinOne adds a nonvoter and takes it out again.
func (b *bench) joinOne(ctx context.Context, t *target) error {
	if err := b.calm(ctx); err != nil {
		return err
	}
	begin := time.Now()
	node, err := b.c.Admit(ctx, "nonvoter")
	if err != nil {
		return err
	}
	before := time.Since(begin)
	took, used, err := b.startUntil(ctx, node, t)
	if err != nil {
		return err
	}
	b.report.Joins = append(b.report.Joins, Start{What: "nonvoter", Millis: took.Seconds() * 1000, TotalMillis: (before + took).Seconds() * 1000, CPU: used})
	return b.remove(ctx, node)
}

// remove takes a node out of the cluster and ends it.
func (b *bench) remove(ctx context.Context, node int) error {
	leader, err := b.c.Leader(ctx)
	if err != nil {
		return err
	}
	var st struct {
		Members []struct {
			ID   string `json:"id"`
			Name string `json:"name"`
		} `json:"members"`
	}
	if err := benchmarks.CallPatiently(ctx, b.c, leader, http.MethodGet, "/v1/cluster", nil, &st); err != nil {
		return err
	}
	for _, m := range st.Members {
		if m.Name == b.c.Name(node) {
			err = benchmarks.CallPatiently(ctx, b.c, leader, http.MethodDelete, "/v1/cluster/members/"+m.ID, nil, nil)
		}
	}
	b.c.Kill9(node)
	return err
}

// askEvery is how often a node that starts is asked. Each question is a whole search
// with an audit event, which the start has to do beside.
const askEvery = 10 * time.Millisecond

// startUntil starts a node and asks it until it finds the target among the whole
// list.
func (b *bench) startUntil(ctx context.Context, node int, t *target) (took time.Duration, used CPU, err error) {
	ctx, cancel := context.WithTimeout(ctx, settle)
	defer cancel()
	started := make(chan error, 1)
	begin := time.Now()
	go func() { started <- b.c.Restart(ctx, node) }()
	tick := time.NewTicker(askEvery)
	defer tick.Stop()
	for !b.finds(ctx, node, t) {
		select {
		case <-tick.C:
		case err := <-started:
			if err != nil {
				return 0, CPU{}, err
			}
			started <- nil
		case <-ctx.Done():
			return 0, CPU{}, errors.Join(fmt.Errorf("%s gives no correct answer: %w", b.c.Name(node), ctx.Err()), <-started)
		}
	}
	took = time.Since(begin)
	if err := <-started; err != nil {
		return 0, CPU{}, err
	}
	used, err = cpuOf(b.c.PID(node))
	return took, used, err
}

// finds asks one node for the target.
func (b *bench) finds(ctx context.Context, node int, t *target) bool {
	var lead struct {
		Candidates []benchmarks.ListedEntry
		Point      struct {
			Gallery int `json:"gallery_size"`
		} `json:"operating_point"`
	}
	if err := benchmarks.CallPatiently(ctx, b.c, node, http.MethodPost, "/v1/match", t.body, &lead); err != nil {
		return false
	}
	return lead.Point.Gallery == t.gallery && len(lead.Candidates) > 0 && len(lead.Candidates[0].Names) > 0 && lead.Candidates[0].Names[0].Full == t.name
}
