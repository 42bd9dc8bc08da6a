package search

import (
	"context"
	"fmt"
	"slices"

	"gonum.org/v1/gonum/blas/blas32"

	"vigie/matcher/eval"
	"vigie/models"
	"vigie/models/calibrate"
)

// recommendedLabel names the space of the recommended models in the report.
const recommendedLabel = "recommended"

// composite holds real templates of the recommended models, and the population that is fitted to them. Both lie in
// the calibrated space already, so that no contender's time includes the projection.
type composite struct {
	calibration *models.Calibration
	groups      []calibrate.Group
	population  *eval.Population
}

func openRecommendedCalibration() (*models.Calibration, error) {
	recipe, err := models.OpenRecipe(models.RecommendedRecipe)
	if err != nil {
		return nil, err
	}
	return models.BuiltinCalibration(recipe.CompositeModel())
}

// fitComposite returns nil if the groups do not hold templates of the recommended models.
func fitComposite(groups []calibrate.Group) (*composite, error) {
	calibration, err := openRecommendedCalibration()
	if err != nil {
		return nil, err
	}
	isComposite := func(g calibrate.Group) bool {
		return len(g.Samples) > 0 && len(g.Samples[0].Template) == calibration.Dim()
	}
	if !slices.ContainsFunc(groups, isComposite) {
		return nil, nil
	}
	projected, err := convertTemplates(groups, calibration.Project)
	if err != nil {
		return nil, err
	}
	population, err := eval.FitPopulation(projected)
	return &composite{calibration: calibration, groups: projected, population: population}, err
}

// searchReal searches the real templates themselves.
func (b *bench) searchReal(ctx context.Context) error {
	if b.composite == nil {
		return nil
	}
	d, err := realData(rawSpace{b.composite.calibration.Model()}, recommendedLabel, b.composite.groups)
	if err != nil {
		return err
	}
	d.padTemplates(b.composite.calibration.Dim())
	return b.compare(ctx, fmt.Sprintf("%s, %d real templates", recommendedLabel, d.n), b.composite.calibration, bruteForce(d))
}

// searchDrawn returns the step that searches n drawn templates.
func (b *bench) searchDrawn(n int) func(context.Context) error {
	return func(ctx context.Context) error {
		if b.composite == nil {
			return nil
		}
		d, err := draw(rawSpace{b.composite.calibration.Model()}, recommendedLabel, b.composite.population, 15, n, b.Queries)
		if err != nil {
			return err
		}
		scaleToUnitNorm(d)
		d.padTemplates(b.composite.calibration.Dim())
		return b.compare(ctx, recommendedLabel+" "+count(n), b.composite.calibration, bruteForce(d))
	}
}

// scaleToUnitNorm gives drawn rows and queries the length that projected templates have.
func scaleToUnitNorm(d *data) {
	all := slices.Concat(d.queries.templates, d.queries.rows)
	for i := range d.n {
		all = append(all, d.row(i))
	}
	for _, x := range all {
		v := blas32.Vector{N: len(x), Inc: 1, Data: x}
		blas32.Scal(1/blas32.Nrm2(v), v)
	}
}
