package desk

import (
	"context"
	"fmt"

	"vigie/matcher/eval/evalnames"
	"vigie/models"
	"vigie/models/calibrate"
)

// PairReport is what RunPair measured.
type PairReport struct{ Report }

// RunPair sends the travellers that Run draws from the officials' names to nodes with dlib and the recommended second
// encoder. Faces must hold templates of both, and Binary must have the face engine.
func RunPair(ctx context.Context, o Options) (*PairReport, error) {
	officials, err := evalnames.ReadOfficials(o.Names)
	if err != nil {
		return nil, err
	}
	r, err := models.OpenRecipe(models.RecommendedRecipe)
	if err != nil {
		return nil, err
	}
	pair := encoders{model: r.CompositeModel(), dim: models.DlibDim + r.TemplateDim(), parts: calibrate.PartsFor(r), modelsDir: o.ModelsDir}
	if o.Faces.Model != pair.model {
		return nil, fmt.Errorf("desk: the templates are of %s, not of %s", o.Faces.Model, pair.model)
	}
	folds, err := o.makeSplits(pair)
	if err != nil {
		return nil, err
	}
	rows, err := o.measureSeries(ctx, series{Names: namesOfficials}, officials, o.Sizes, pair, folds)
	if err != nil {
		return nil, err
	}
	return &PairReport{Report{Seed: o.Seed, Splits: o.Splits, Rounds: o.countRounds(), Rows: rows}}, nil
}

// Markdown gives the tables.
func (r *PairReport) Markdown() string { return r.tables(false) }
