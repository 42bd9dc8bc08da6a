package core

import (
	"context"
	"encoding/json"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
	"vigie/watchlist"
)

// names asks for misspelt names of the list, one after the other, on a node
// that isn't the leader.
func (b *bench) names(ctx context.Context) error {
	node, err := b.follower(ctx)
	if err != nil {
		return err
	}
	listed := eval.Names(uint64(b.entries)+7, b.Queries)
	encode := func(i int) json.RawMessage {
		return benchmarks.EncodeJSON(map[string]any{
			"names":   []map[string]any{{"full": eval.Misspell(uint64(i), listed[i])}},
			"purpose": "test", "reason": "benchmark", "limit": 10,
		})
	}
	for i := range min(5, len(listed)) { // These are not counted.
		if _, err := b.match(ctx, node, encode(i), &Query{}); err != nil {
			return err
		}
	}
	q, first := Query{What: "name with one typing mistake"}, 0
	for i, want := range listed {
		l, err := b.match(ctx, node, encode(i), &q)
		if err != nil {
			return err
		}
		if len(l.Candidates) > 0 && len(l.Candidates[0].Names) > 0 && l.Candidates[0].Names[0].Full == want {
			first++
		}
	}
	q.sum()
	q.Found = float64(first) / float64(len(listed))
	b.report.Names = append(b.report.Names, q)
	return nil
}

// record adds an answer of the node that took so long.
func (q *Query) record(took time.Duration, l *lead) {
	if q.stages == nil {
		q.stages = map[string][]time.Duration{}
	}
	var sum time.Duration
	for _, s := range l.Stages {
		d := time.Duration(s.Micros) * time.Microsecond
		q.stages[s.Stage] = append(q.stages[s.Stage], d)
		sum += d
	}
	q.took, q.node = append(q.took, took), append(q.node, sum)
	q.Entries, q.Gallery = l.Stamp.Entries, l.OperatingPoint.GallerySize
}

// sum fills the figures from what was recorded.
func (q *Query) sum() {
	q.Latency, q.Node = eval.Summarise(q.took), eval.Summarise(q.node)
	q.Stages = map[string]float64{}
	for s, d := range q.stages {
		q.Stages[s] = eval.Summarise(d).P50
	}
}

// follower gives a node that isn't the leader, or the only node.
func (b *bench) follower(ctx context.Context) (int, error) {
	leader, err := b.cluster.Leader(ctx)
	return (leader + 1) % b.cluster.Len(), err
}

// match sends one search and records its times in q.
func (b *bench) match(ctx context.Context, node int, body json.RawMessage, q *Query) (l lead, err error) {
	start := time.Now()
	err = benchmarks.Call(ctx, b.cluster, node, "POST", "/v1/match", body, &l)
	q.record(time.Since(start), &l)
	return l, err
}

// lead is what the benchmark reads of a match answer.
type lead struct {
	Candidates     []benchmarks.ListedEntry `json:"candidates"`
	OperatingPoint watchlist.OperatingPoint `json:"operating_point"`
	Stamp          watchlist.ListStamp      `json:"stamp"`
	Stages         []watchlist.StageTime    `json:"stages"`
}
