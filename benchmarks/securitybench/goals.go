package securitybench

import (
	"fmt"

	"vigie/matcher/eval"
)

// none is a goal of not one; without a proof that one would be seen it stays unmeasured.
func none(what, rests string, proved bool, found int) eval.Goal {
	g := eval.Goal{What: what, AtMost: true, Rests: rests}
	if proved { // else the search proves nothing
		g = g.Judge(float64(found))
	}
	return g
}

// goals judges the report by what a court and an attacker will look at.
func goals(r *Report) []eval.Goal {
	d, a := r.Disk, r.Audit
	verify := eval.Goal{
		What: "audit log: events verified per second", Want: 200_000,
		Rests: fmt.Sprintf("%d events, the median of %d passes", a.Events, len(a.PerSecond)),
	}.Judge(a.PerSecond...)
	verify.Best = nil // the others have one pass
	control := d.Stored > 0 && d.ClearFound == d.Stored
	searched := fmt.Sprintf("%d files, %.0f MB", d.Files, float64(d.Bytes)/1e6)
	return []eval.Goal{
		none("stolen disks: values of entries found", fmt.Sprintf("%d values of %d entries in %s", d.EntryValues, d.Entries, searched), control, len(d.EntryFound)),
		none("stolen disks: values of travellers found whom nobody decided on", fmt.Sprintf("%d values of %d probes in %s", d.ProbeValues, d.Probes, searched), control, len(d.ProbeFound)+d.ClearProbes),
		verify,
		eval.Goal{
			What: "an event's cost to a search beyond the sync, p99", Want: 1, AtMost: true, Unit: "ms",
			Rests: fmt.Sprintf("%d events, %d at once", a.Beyond.Count, a.Writers),
		}.Judge(a.Beyond.P99),
	}
}

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b eval.Page
	d := r.Disk
	b.WriteString(eval.GoalTable(r.Goals))
	photos := "Photos were not searched for: the program had no face engine."
	if d.Photos {
		photos = "Fragments of photos were searched for too."
	}
	fmt.Fprintf(&b, "\n%d nodes were killed. %s With the keys of one node, the same search found %d of %d stored values, and %d of "+
		"travellers.\n",
		d.Nodes, photos, d.ClearFound, d.Stored, d.ClearProbes)
	if len(d.EntryFound)+len(d.ProbeFound) > 0 {
		b.WriteString("\nFound:\n\n")
		for _, list := range [][]string{d.EntryFound, d.ProbeFound} {
			for _, x := range list[:min(len(list), 20)] {
				fmt.Fprintf(&b, "- %s\n", x)
			}
		}
	}
	return b.String()
}
