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
		none("audit log: falsifications that were not noticed", fmt.Sprintf("%d changes of files, %d flipped bytes", a.Changes, a.Flipped), a.Changes > 0 && a.Flipped > 0, len(a.Missed)),
		eval.Goal{
			What: "an event's cost to a search beyond the sync, p99", Want: 1, AtMost: true, Unit: "ms",
			Rests: fmt.Sprintf("%d events, %d at once", a.Beyond.Count, a.Writers),
		}.Judge(a.Beyond.P99),
	}
}

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b eval.Page
	d, a := r.Disk, r.Audit
	b.WriteString(r.Machine.Heading("Stolen disks and falsified logs", "make bench-security"))
	b.WriteString(eval.GoalTable(r.Goals))
	photos := "Photos were not searched for: the program had no face engine."
	if d.Photos {
		photos = "Fragments of photos were searched for too."
	}
	fmt.Fprintf(&b, "\n%d nodes were killed. %s With the keys of one node, the same search found %d of %d stored values, and %d of "+
		"travellers.\n",
		d.Nodes, photos, d.ClearFound, d.Stored, d.ClearProbes)
	if len(a.Missed)+len(d.EntryFound)+len(d.ProbeFound) > 0 {
		b.WriteString("\nNot noticed, or found:\n\n")
		for _, list := range [][]string{a.Missed, d.EntryFound, d.ProbeFound} {
			for _, x := range list[:min(len(list), 20)] {
				fmt.Fprintf(&b, "- %s\n", x)
			}
		}
	}
	b.WriteString(eval.Details)
	fmt.Fprintf(&b, "Audit events shared %d syncs:\n\n", a.Sync.Count)
	b.Head("", "at once", "", "p50 ms | p95 | p99 | most")
	row := func(writers int, what string, l eval.Latency) {
		b.Rowf("%d | %d | %s | %.2f | %.2f | %.2f | %.1f", l.Count, writers, what, l.P50, l.P95, l.P99, l.Max)
	}
	row(a.Writers, "events, in all", a.Append)
	row(a.Writers, "events, beyond the sync", a.Beyond)
	row(a.Writers, "syncs", a.Sync)
	row(1, "events, beyond the sync, with pauses", a.Alone)
	return b.String()
}
