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

// The contenders beside the flat scan.
const (
	oursName  = "gallery"
	faissName = "FAISS flat (AVX2)"
	blasName  = "OpenBLAS"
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
	d, queries, err := realData(rawSpace{b.composite.calibration.Model()}, recommendedLabel, b.composite.groups)
	if err != nil {
		return err
	}
	name := fmt.Sprintf("%s, %d real templates", recommendedLabel, d.n)
	return b.compareRecommended(ctx, comparison{name: name, data: d, truth: bruteForce(d), k: 10, queries: queries})
}

// searchDrawn returns the step that searches n drawn templates. The large gallery is also loaded from its files.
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
		c := comparison{name: recommendedLabel + " " + count(n), data: d, truth: bruteForce(d), k: 10}
		if err := b.compareRecommended(ctx, c); err != nil || n != b.Large {
			return err
		}
		_, threshold := b.composite.calibration.OperatingPoint(targetFPIR, n)
		return b.reload(ctx, d, c.truth, distanceAt(threshold))
	}
}

// scaleToUnitNorm gives drawn rows and queries the length that projected templates have.
func scaleToUnitNorm(d *data) {
	var all [][]float32
	for i := range d.n {
		all = append(all, d.row(i))
	}
	for _, q := range d.queries {
		all = slices.Concat(all, q.templates, q.rows)
	}
	for _, x := range all {
		v := blas32.Vector{N: len(x), Inc: 1, Data: x}
		blas32.Scal(1/blas32.Nrm2(v), v)
	}
}

// compareRecommended runs one contest on one core. The gallery answers all that the matcher asks for a face, and each
// other contender makes one scan.
func (b *bench) compareRecommended(ctx context.Context, c comparison) error {
	c.data.padTemplates(b.composite.calibration.Dim())
	all, err := c.data.buildAll(false, kernels()...)
	if err != nil {
		return err
	}
	defer all.close()
	if c.data.n == b.Large {
		b.memory(c.data, all)
	}
	c.asked, err = recordSearches(ctx, all.on(1), b.composite.calibration, c.data)
	if err != nil {
		return err
	}
	if b.peers != nil {
		if err := b.peers.load(c.data); err != nil {
			return err
		}
	}
	return b.each(ctx, c, func(c *comparison) []side {
		unbounded := *c
		unbounded.asked = nil
		sides := append(all.sides(c), unbounded.ours(all.on(1), unboundedName, bestKernel()))
		if b.peers != nil {
			sides = append(sides, c.peerSide(b.peers))
		}
		return sides
	})
}

// unboundedName is the gallery's search for the ten nearest, without the least score that the matcher gives it.
const unboundedName = "gallery, no least score"
