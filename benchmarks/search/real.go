package search

import (
	"errors"

	"vigie/index/face"
	"vigie/matcher/eval"
	"vigie/models/calibrate"
)

// convertTemplates returns a copy of the groups in which every template and probe is converted.
func convertTemplates(groups []calibrate.Group, convert func([]float32) ([]float32, error)) ([]calibrate.Group, error) {
	converted := make([]calibrate.Group, len(groups))
	for i, g := range groups {
		converted[i].Name = g.Name
		for _, s := range g.Samples {
			template, err := convert(s.Template)
			if err != nil {
				return nil, err
			}
			probe, err := convert(eval.ChooseProbe(s.Template, s.Probe))
			if err != nil {
				return nil, err
			}
			converted[i].Samples = append(converted[i].Samples, calibrate.Sample{Person: s.Person, Template: template, Probe: probe})
		}
	}
	return converted, nil
}

// realData makes a gallery of labelled templates without every tenth person. It is asked with their probes, as a
// search makes them of a photo.
func realData(space face.Space, label string, groups []calibrate.Group) (*data, error) {
	d := &data{space: space, label: label}
	var strangers [][]float32
	person := 0
	for _, g := range groups {
		for i, list := range eval.GroupBy(g.Samples, func(s calibrate.Sample) string { return s.Person }) {
			if i%10 == 0 {
				strangers = append(strangers, eval.ChooseProbe(list[0].Template, list[0].Probe))
				continue
			}
			for _, s := range list {
				d.owner = append(d.owner, int32(person))
				d.templates = append(d.templates, s.Template...)
				d.dim = len(s.Template)
			}
			person++
		}
	}
	d.n = len(d.owner)
	return d, errors.Join(d.ask(strangers), d.projectAll())
}
