package core

import (
	"context"
	"fmt"

	"vigie/benchmarks"
	"vigie/cluster/clustertest"
	"vigie/matcher/eval"
	"vigie/models"
)

// findModel returns the model of a node's templates: that of dlib with the second encoder of a recipe, or of dlib alone for "".
func findModel(recipe string) (string, error) {
	if recipe == "" {
		return models.DlibModel, nil
	}
	second, err := models.OpenRecipe(recipe)
	if err != nil {
		return "", err
	}
	return second.CompositeModel(), nil
}

// listSeed is that of the entries' names and templates.
const listSeed = 7

// fill imports made-up entries with a name and a template each.
func fill(ctx context.Context, c *clustertest.Cluster, recipe string, size int) error {
	model, err := findModel(recipe)
	if err != nil {
		return err
	}
	draw, err := prepareTemplates(model, listSeed)
	if err != nil {
		return err
	}
	names := eval.Names(listSeed, size)
	_, err = benchmarks.Import(ctx, c, "bench", size, func(i int) map[string]any { return benchmarks.MakeEntry(names[i], draw(), model) })
	return err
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
