package faces

import (
	"vigie/matcher/eval"
	"vigie/matcher/eval/conditions"
	"vigie/models"
	"vigie/models/calibrate"
)

// Fit fits the calibration that is shipped for a model: dlib's, or the cohort's own of both encoders.
func (c *Cohort) Fit(model string) (*models.Calibration, error) {
	return c.fitWithout(model, Photo.isUnseenPress)
}

// fitWithout fits a calibration on all photos but those that leaveOut accepts.
func (c *Cohort) fitWithout(model string, leaveOut func(Photo) bool) (*models.Calibration, error) {
	in := calibrate.Input{Model: model, Excluded: c.Same, InputSHA256: c.InputSHA256}
	dim := models.DlibDim
	if model != models.DlibModel {
		recipe, err := models.OpenRecipe(models.RecommendedRecipe)
		if err != nil {
			return nil, err
		}
		in.Parts = calibrate.PartsFor(recipe)
		dim += recipe.TemplateDim()
	}
	usable := c.filter(func(p Photo) bool { return !leaveOut(p) && p.Samples[""].Reference != nil })
	for _, photos := range eval.GroupBy(usable, func(p Photo) string { return p.Group }) {
		group := calibrate.Group{Name: photos[0].Group}
		for _, p := range photos {
			group.Samples = append(group.Samples, p.asSample().Values(0, dim))
		}
		in.Groups = append(in.Groups, group)
	}
	return calibrate.Fit(in, calibrate.Options{})
}

func (p Photo) asSample() calibrate.Sample {
	clean := p.Samples[""]
	sample := calibrate.Sample{Person: p.Person, Template: clean.Reference, Probe: clean.Probe.Template}
	for _, condition := range conditions.All {
		if degraded := p.Samples[condition].Reference; degraded != nil {
			sample.Degraded = append(sample.Degraded, degraded)
		}
	}
	return sample
}
