package evalfaces

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"vigie/matcher/eval"
)

// Markdown gives the report as tables.
func (r *Report) Markdown() string {
	var b eval.Page
	fmt.Fprintf(&b, "Model `%s`, calibration `%s` (%s).\n", r.Model, r.Calibration, r.Cohort)
	fmt.Fprintf(&b, "\n**%s**\n\n%s", r.Basis.Text(), r.markdown())
	b.WriteString(r.Demographics.markdown())
	b.WriteString(r.refusals())
	for _, v := range r.Variants {
		fmt.Fprintf(&b, "\n**%s**\n\n%s", v.Basis.Text(), v.markdown())
	}
	b.WriteString(r.Growth.markdown())
	b.WriteString(r.discarded())
	b.WriteString(r.degradedMarkdown())
	if r.Several != nil {
		b.WriteString("\n**Several photos of one person**\n\n" + r.Several.markdown())
	}
	b.WriteString("\n")
	b.Head("stage | p50 ms | p99 ms | photos")
	for _, s := range slices.Sorted(maps.Keys(r.StagesMS)) {
		t := r.StagesMS[s]
		b.Rowf("%s | %.1f | %.1f | %d", s, t.P50, t.P99, t.Photos)
	}
	for _, n := range r.Notes {
		fmt.Fprintf(&b, "\n- %s", n)
	}
	return b.String() + "\n"
}

// Summary gives the error rates alone: those at the top of Markdown, and the searches that differ in their first variant.
func (r *Report) Summary() string {
	text := fmt.Sprintf("Model `%s`, calibration `%s`.\n\n**%s**\n\n%s", r.Model, r.Calibration, r.Basis.Text(), r.markdown())
	for _, v := range r.Variants[:min(1, len(r.Variants))] {
		_, searches, _ := strings.Cut(v.markdown(), "\n\n")
		rows := slices.Collect(strings.Lines(searches))
		differing := slices.DeleteFunc(rows[2:], func(row string) bool { return strings.Contains(text, row) })
		text += fmt.Sprintf("\n**%s**\n\n%s", v.Basis.Text(), rows[0]+rows[1]+strings.Join(differing, ""))
	}
	return text
}

// markdown writes the summaries of the groups' differences.
func (d *Demographics) markdown() string {
	if d == nil {
		return ""
	}
	var b eval.Page
	b.WriteString("\nGroups held against each other at one threshold for all (summary forms of NIST IR 8429; a rate of no event counts " +
		"as half an event):\n\n")
	b.Head("rate | groups | without event | worst / best | log10 | worst / geometric mean | Gini")
	for _, name := range slices.Sorted(maps.Keys(d.At)) {
		x := d.At[name]
		b.Rowf("%s | %d | %d | %.2f | %.2f | %.2f | %.2f", name, x.Groups, x.Floored, x.WorstBest, x.Log10, x.WorstMean, x.Gini)
	}
	if d.GARBE != nil {
		fmt.Fprintf(&b, "\nGARBE (alpha %.1f) at the threshold for 1e-3: %.2f.\n", garbeWeight, *d.GARBE)
	}
	return b.String()
}

// refusals writes why photos gave no template.
func (r *Report) refusals() string {
	var b eval.Page
	for _, name := range r.GroupNames() {
		m := r.Groups[name]
		for _, code := range slices.Sorted(maps.Keys(m.Refused)) {
			if b.Len() == 0 {
				b.WriteString("\nPhotos without a template:\n\n")
				b.Head("group | code | photos | share")
			}
			b.Row(name, code, m.Refused[code], percent(new(float64(m.Refused[code])/float64(m.Photos))))
		}
	}
	return b.String()
}

// discarded writes what leaving out the worst tenth does, where a group has mates
// enough.
func (r *Report) discarded() string {
	headings := []string{"group", "by"}
	for k := range int(math.Round(discardMost/discardStep)) + 1 {
		headings = append(headings, fmt.Sprintf("%.0f %%", 100*discardStep*float64(k)))
	}
	var b eval.Page
	for _, name := range r.GroupNames() {
		curves := r.Groups[name].Curves.Discard
		for _, m := range slices.Sorted(maps.Keys(curves)) {
			if b.Len() == 0 {
				b.WriteString("\nError versus discard: FNMR at the threshold for FMR 1e-3 of all, " +
					"when the mated comparisons whose worse photo is worst are left out.\n\n")
				b.Head(headings...)
			}
			cells := []any{name, m}
			for _, p := range curves[m] {
				cells = append(cells, percent(&p.FNMR))
			}
			b.Row(cells...)
		}
	}
	return b.String()
}

func (f *Figures) markdown() string {
	var b eval.Page
	b.Head("group | persons | photos | mated pairs | impostor pairs | FTE | FNMR at FMR 1e-3 | at 1e-4 | FMR at the shared 1e-3",
		"estimate | ratio | FMR at the shared 1e-2 | ratio | FNMR at the shared 1e-3")
	names := append(f.GroupNames(), "")
	metrics := func(name string) (string, Metrics) {
		if name == "" {
			return "**pooled**", f.Pooled
		}
		return name, f.Groups[name]
	}
	for _, n := range names {
		name, m := metrics(n)
		i := m.Intervals
		b.Row(name, m.Persons, m.Photos, m.MatedPairs, m.ImpostorPairs,
			percent(m.FTE), within(m.FNMRAtFMR["1e-3"], i.FNMRAtFMR["1e-3"]), within(m.FNMRAtFMR["1e-4"], i.FNMRAtFMR["1e-4"]),
			within(m.FMRAtThreshold, i.FMR), percent(m.FMREstimate), ratio(m.FMRRatio, i.Ratio), within(m.FMRAtLowThreshold, i.FMRLow), ratio(m.FMRRatioLow, i.RatioLow), percent(m.FNMRAtThreshold))
	}
	b.WriteString("\n")
	b.Head("group | gallery | mated searches | rank 1 | top 5 | FNIR at FPIR 1 % | at 0.1 % | FPIR at target 1 %")
	for _, n := range names {
		name, m := metrics(n)
		i := m.Intervals
		if m.GallerySize == 0 {
			continue // nothing is searched across groups
		}
		b.Row(name, m.GallerySize, m.MatedSearches,
			within(m.Rank1, i.Rank1), within(m.Top5, i.Top5), within(m.FNIRAtFPIR["0.01"], i.FNIRAtFPIR["0.01"]),
			within(m.FNIRAtFPIR["0.001"], i.FNIRAtFPIR["0.001"]), percent(m.FPIRAtTarget["0.01"]))
	}
	return b.String()
}

// within writes a share with its interval.
func within(v *float64, i *Interval) string {
	if v == nil || i == nil {
		return percent(v)
	}
	return fmt.Sprintf("%s [%s, %s]", percent(v), strings.TrimSuffix(percent(&i[0]), " %"), strings.TrimSuffix(percent(&i[1]), " %"))
}

func ratio(v *float64, i *Interval) string {
	switch {
	case v == nil:
		return "–"
	case i == nil:
		return fmt.Sprintf("%.2f", *v)
	}
	return fmt.Sprintf("%.2f [%.2f, %.2f]", *v, i[0], i[1])
}

// percent writes a share with two significant digits, or a dash.
func percent(v *float64) string {
	switch {
	case v == nil:
		return "–"
	case *v == 0:
		return "0 %"
	case *v < 0.1:
		digits := int(math.Min(3, math.Max(1, 1-math.Floor(math.Log10(*v*100)))))
		return fmt.Sprintf("%.*f %%", digits, *v*100)
	}
	return fmt.Sprintf("%.1f %%", *v*100)
}
