package core

import (
	"context"
	"fmt"

	"vigie/benchmarks"
	"vigie/matcher/eval"
	"vigie/models"
)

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
	entry := func(i int) map[string]any { return benchmarks.MakeEntry(names[i], draw(), b.model) }
	if _, err := benchmarks.Import(ctx, b.cluster, fmt.Sprint("bench-", size), n, entry); err != nil {
		return err
	}
	b.entries = size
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
