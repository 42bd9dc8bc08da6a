package desk

import (
	"context"
	"fmt"

	"vigie/matcher/eval"
	"vigie/matcher/eval/evalnames"
	"vigie/models"
	"vigie/models/calibrate"
)

// PairReport is what RunPair measured. It has no Speed.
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

// Goals judges the bounds that depend on faces, each by the worst length of the list.
func (r *PairReport) Goals() []eval.Goal {
	all := func(Row) bool { return true }
	withPhoto := func(row Row) (Count, int) { return row.InnocentWithPhoto, r.persons(row.StrangerFaces) }
	photo := func(row Row) (Count, int) { return row.Photo, r.persons(row.Photo.Of) }
	falsePapers := func(row Row) (Count, int) { return row.FalsePapers, r.persons(row.FalsePapers.Of) }
	const share = eval.Share
	return []eval.Goal{
		r.judge(eval.Goal{What: "innocents referred, with a photo too", Want: 0.012, AtMost: true, Unit: share}, all, withPhoto),
		r.judge(eval.Goal{What: "found, photo on both sides", Want: 0.96, Unit: share}, all, photo),
		r.judge(eval.Goal{What: "found under false papers", Want: 0.85, Unit: share}, all, falsePapers),
	}
}

// Markdown gives the tables.
func (r *PairReport) Markdown() string { return r.tables(false) }
