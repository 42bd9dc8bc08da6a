package securitybench

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"vigie/matcher/eval"
)

// Markdown gives the section of the area's page in docs/benchmarks.
func (d *Disk) Markdown() string {
	var b eval.Page
	searched := fmt.Sprintf("%d files, %.0f MB", d.Files, float64(d.Bytes)/1e6)
	b.Head("figure | measured | rests on")
	b.Rowf("values of entries found | %d | %d values of %d entries in %s", len(d.EntryFound), d.EntryValues, d.Entries, searched)
	b.Rowf("values of travellers found whom nobody decided on | %d | %d values of %d probes in %s",
		len(d.ProbeFound)+d.ClearProbes, d.ProbeValues, d.Probes, searched)
	photos := "Photos were not searched for: the program had no face engine."
	if d.Photos {
		photos = "Fragments of photos were searched for too."
	}
	fmt.Fprintf(&b, "\n%d nodes were killed. %s With the keys of one node, the same search found all %d stored values, and %d of "+
		"travellers.\n", d.Nodes, photos, d.Stored, d.ClearProbes)
	found := slices.Concat(d.EntryFound, d.ProbeFound)
	for _, x := range found[:min(len(found), 20)] {
		fmt.Fprintf(&b, "\n- Found: %s\n", x)
	}
	return b.String()
}

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *ImageReport) Markdown() string {
	sent, answers := 0, []string{}
	for _, status := range slices.Sorted(maps.Keys(r.Status)) {
		sent += r.Status[status]
		answers = append(answers, fmt.Sprintf("%d: %d", status, r.Status[status]))
	}
	var b eval.Page
	b.Head("figure | measured | rests on")
	b.Rowf("another user's searches that failed meanwhile | %d | %d searches", r.Failed, r.Hostile.Count+r.Sound.Count)
	b.Rowf("another user's search by photo, p99, beside spoilt photos over beside sound ones | %.2f x | %d and %d searches",
		r.Hostile.P99/r.Sound.P99, r.Hostile.Count, r.Sound.Count)
	fmt.Fprintf(&b, "\nThe node outlived %d spoilt photos. Answers by status: %s. The face worker ended %d times.\n",
		sent, strings.Join(answers, ", "), r.Workers)
	return b.String()
}
