package core

import (
	"context"
	"fmt"
	"time"

	"vigie/benchmarks"
	"vigie/matcher/eval"
	"vigie/models"
)

// writes creates entries one by one with a number of clients for WriteSeconds.
// A write is counted when the API has acknowledged it.
func (b *bench) writes(ctx context.Context, clients int) error {
	leader, err := b.cluster.Leader(ctx)
	if err != nil {
		return err
	}
	names := eval.Names(uint64(clients), 20000)
	start := time.Now()
	all, failed, last := eval.TimeCalls(ctx, clients, time.Duration(b.WriteSeconds)*time.Second, func(_, i int) error {
		return benchmarks.Call(ctx, b.cluster, leader, "POST", "/v1/entries", benchmarks.MakeEntry(names[i%len(names)], nil, ""), nil)
	})
	took := time.Since(start).Seconds()
	if len(all) == 0 {
		return fmt.Errorf("no write went through: %w", last)
	}
	b.entries += len(all)
	w := Writes{
		Clients: clients, Seconds: took, PerSecond: float64(len(all)) / took, Failed: failed,
		Latency: eval.Summarise(all),
	}
	if last != nil {
		w.LastError = last.Error()
	}
	b.report.Writes = append(b.report.Writes, w)
	return nil
}

// fill imports made-up entries with a name and a template each until the list
// holds size entries.
func (b *bench) fill(ctx context.Context, size int) error {
	n := size - b.entries
	if n <= 0 {
		return nil
	}
	draw, err := prepareTemplates(b.model, uint64(size))
	if err != nil {
		return err
	}
	names := eval.Names(uint64(size)+7, n)
	leader, err := b.cluster.Leader(ctx)
	if err != nil {
		return err
	}
	path := fmt.Sprintf("/v1/imports/bench-%d/entries", size)
	start := time.Now()
	for at := 0; at < n; at += benchmarks.ImportLines {
		body := benchmarks.EncodeImport(at, n, func(i int) map[string]any { return benchmarks.MakeEntry(names[i], draw(), b.model) })
		var out struct {
			Rejected int `json:"rejected"`
		}
		if err := benchmarks.Call(ctx, b.cluster, leader, "POST", path, body, &out); err != nil {
			return err
		}
		if out.Rejected > 0 {
			return fmt.Errorf("%d lines were rejected", out.Rejected)
		}
	}
	took := time.Since(start).Seconds()
	b.entries = size
	b.report.Imports = append(b.report.Imports, Import{Entries: n, Seconds: took, PerSecond: float64(n) / took})
	return nil
}

// prepareTemplates returns a function that draws templates of a model, which may be composite.
func prepareTemplates(model string, seed uint64) (func() []float32, error) {
	cal, err := models.BuiltinCalibration(model)
	if err != nil {
		return nil, fmt.Errorf("read the calibration: %w", err)
	}
	parts := make([]*eval.Templates, len(cal.Data().Parts))
	if len(parts) == 0 {
		whole, err := eval.NewTemplates(cal, seed)
		return whole.Draw, err
	}
	for i, part := range cal.Data().Parts {
		if parts[i], err = eval.NewPartTemplates(part, seed+uint64(i)); err != nil {
			return nil, err
		}
	}
	return func() (template []float32) {
		for _, part := range parts {
			template = append(template, part.Draw()...)
		}
		return template
	}, nil
}
