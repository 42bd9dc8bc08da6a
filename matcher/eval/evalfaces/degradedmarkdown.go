package evalfaces

import (
	"fmt"
	"slices"

	"vigie/matcher/eval"
)

// degradedMarkdown writes the steps as a table, a column for each group.
func (r *Report) degradedMarkdown() string {
	if len(r.Degraded) == 0 {
		return ""
	}
	groups := eval.GroupBy(r.Degraded, func(d Degraded) string { return d.Group })
	var b eval.Page
	b.WriteString("\n**Worse probes.** The second photo of a person made worse and compared with the first at this calibration's " +
		"threshold for FMR 1e-3: FNMR (of the probes with a template), failure to enrol, FMR. Blur in % of the distance of " +
		"the eyes, noise in levels of 255, JPEG quality, exponent of gamma, pixels between the eyes, degrees of yaw (the " +
		"picture turned as a plane).\n\n")
	headings := []string{"step"}
	for _, g := range groups {
		headings = append(headings, fmt.Sprintf("%s (%d): FNMR", g[0].Group, g[len(g)-1].Probes), "FTE", "FMR")
	}
	b.Head(headings...)
	for _, d := range slices.CompactFunc(slices.Clone(r.Degraded), func(x, y Degraded) bool { return x.Step == y.Step }) {
		name := d.Step.String()
		if d.Kind == "" {
			name = "as it is"
		}
		cells := []any{name}
		for _, g := range groups {
			var found Degraded
			if i := slices.IndexFunc(g, func(x Degraded) bool { return x.Step == d.Step }); i >= 0 {
				found = g[i]
			}
			cells = append(cells, percent(found.FNMR), percent(found.FTE), percent(found.FMR))
		}
		b.Row(cells...)
	}
	return b.String()
}
