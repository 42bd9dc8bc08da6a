package evalfaces

import (
	"fmt"
	"slices"
	"strings"

	"vigie/matcher/eval"
)

// degradedMarkdown writes the steps as a table, a column for each group.
func (r *Report) degradedMarkdown() string {
	if len(r.Degraded) == 0 {
		return ""
	}
	groups := eval.GroupBy(r.Degraded, func(d Degraded) string { return d.Group })
	var b strings.Builder
	b.WriteString("\n**Worse probes.** The second photo of a person made worse and compared with the first at this calibration's threshold for FMR 1e-3: FNMR (of the probes with a template), failure to enrol, FMR. Blur in % of the distance of the eyes, noise in levels of 255, JPEG quality, exponent of gamma, pixels between the eyes, degrees of yaw (the picture turned as a plane).\n\n| step |")
	for _, g := range groups {
		fmt.Fprintf(&b, " %s (%d): FNMR | FTE | FMR |", g[0].Group, g[len(g)-1].Probes)
	}
	b.WriteString("\n|---|" + strings.Repeat("---|---|---|", len(groups)) + "\n")
	for _, d := range slices.CompactFunc(slices.Clone(r.Degraded), func(x, y Degraded) bool { return x.Step == y.Step }) {
		name := d.Step.String()
		if d.Kind == "" {
			name = "as it is"
		}
		fmt.Fprintf(&b, "| %s |", name)
		for _, g := range groups {
			i := slices.IndexFunc(g, func(x Degraded) bool { return x.Step == d.Step })
			if i < 0 {
				b.WriteString(" – | – | – |")
				continue
			}
			x := g[i]
			fmt.Fprintf(&b, " %s | %s | %s |", percent(x.FNMR), percent(x.FTE), percent(x.FMR))
		}
		b.WriteString("\n")
	}
	return b.String()
}
