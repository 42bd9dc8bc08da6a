package clusterbench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"

	"vigie/benchmarks"
	"vigie/matcher/eval"
)

// target is the entry that a search must find, and what it must have compared.
type target struct {
	name    string
	body    json.RawMessage
	gallery int
}

// list imports a long list, and adds new nodes.
func (b *bench) list(ctx context.Context) error {
	t, err := b.fill(ctx)
	if err != nil {
		return fmt.Errorf("import: %w", err)
	}
	if _, err := b.c.Converge(ctx, 1); err != nil {
		return err
	}
	times := make([]time.Duration, b.Joins)
	for n := range times {
		b.Progress(fmt.Sprintf("new node %d of %d", n+1, b.Joins))
		if times[n], err = b.joinOne(ctx, t); err != nil {
			return err
		}
	}
	b.report.Join = eval.Summarise(times)
	return nil
}

// fill imports the whole list.
func (b *bench) fill(ctx context.Context) (*target, error) {
	b.Progress(fmt.Sprintf("importing %d entries", b.Entries))
	names := eval.Names(7, b.Entries)
	names[b.Entries-1] = "Vigie Specimen Derniere"
	templates, err := b.templates(7, b.Entries)
	if err != nil {
		return nil, err
	}
	entry := func(i int) map[string]any { return benchmarks.MakeEntry(names[i], templates[i], b.cal.Model()) }
	if _, err := benchmarks.Import(ctx, b.c, "bench", b.Entries, entry); err != nil {
		return nil, err
	}
	return &target{name: names[b.Entries-1], gallery: b.Entries, body: benchmarks.EncodeJSON(map[string]any{
		"purpose": "test", "reason": "benchmark", "names": []map[string]any{{"full": names[b.Entries-1]}},
		"templates": []map[string]any{{"values": templates[b.Entries-1], "model": b.cal.Model()}},
	})}, nil
}

// calm waits until the nodes together take less than 0.3 of a core for three seconds in a
// row, two minutes at most: after a node was taken out, the others seal their records anew.
func (b *bench) calm(ctx context.Context) error {
	for quiet, end := 0, time.Now().Add(2*time.Minute); quiet < 3 && time.Now().Before(end); quiet++ {
		nodes, err := measureTraffic(b.c, func() error { return eval.Sleep(ctx, time.Second) })
		if err != nil {
			return err
		}
		cores := 0.0
		for _, node := range nodes {
			cores += node.CPUPerHour / 3600
		}
		if cores > 0.3 {
			quiet = -1
		}
	}
	return nil
}

// joinOne adds a nonvoter and takes it out again. It returns how long the node took to find the target.
func (b *bench) joinOne(ctx context.Context, t *target) (time.Duration, error) {
	if err := b.calm(ctx); err != nil {
		return 0, err
	}
	begin := time.Now()
	node, err := b.c.Admit(ctx, "nonvoter")
	if err != nil {
		return 0, err
	}
	found, err := b.startUntil(ctx, node, t)
	if err != nil {
		return 0, err
	}
	return found.Sub(begin), b.remove(ctx, node)
}

// remove takes a node out of the cluster and ends it.
func (b *bench) remove(ctx context.Context, node int) error {
	leader, err := b.c.Leader(ctx)
	if err != nil {
		return err
	}
	var st struct{ Members []struct{ ID, Name string } }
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

// startUntil starts a node, and returns when it first found the target among the whole list.
func (b *bench) startUntil(ctx context.Context, node int, t *target) (found time.Time, _ error) {
	ctx, cancel := context.WithTimeout(ctx, settle)
	defer cancel()
	group, asking := errgroup.WithContext(ctx)
	group.Go(func() error { return b.c.Restart(ctx, node) })
	err := eval.Poll(asking, askEvery, func() (bool, error) { return b.finds(asking, node, t), nil })
	found = time.Now()
	if err := errors.Join(err, group.Wait()); err != nil {
		return found, fmt.Errorf("%s gives no correct answer: %w", b.c.Name(node), err)
	}
	return found, nil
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
