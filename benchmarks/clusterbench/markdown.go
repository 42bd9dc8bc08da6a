package clusterbench

import (
	"cmp"
	"fmt"
	"slices"

	"vigie/matcher/eval"
)

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b eval.Page
	if r.Join.Count > 0 {
		fmt.Fprintf(&b, "A new node gives its first correct match with the whole list after %.1f s (median of %d).\n",
			r.Join.P50/1000, r.Join.Count)
	}
	for _, s := range r.Skipped {
		fmt.Fprintf(&b, "\n**SKIPPED** %s\n", s)
	}
	r.writeTable(&b)
	r.faultTable(&b)
	r.idleTable(&b)
	return b.String()
}

func (r *Report) writeTable(b *eval.Page) {
	if len(r.Writes) == 0 {
		return
	}
	fmt.Fprintf(b, "\n### Writes\n\nEach row is the pass with the median rate. A write takes %d bytes in the raft log.\n\n", r.PayloadBytes)
	b.Head("clients | writes/s | p50 | p99 | bare raft writes/s | ratio | failed in all passes")
	for _, passes := range eval.GroupBy(r.Writes, func(w WritePass) int { return w.Clients }) {
		slices.SortFunc(passes, func(x, y WritePass) int { return cmp.Compare(y.PerSecond, x.PerSecond) })
		w, failed := passes[len(passes)/2], 0
		for _, p := range passes {
			failed += p.Failed
		}
		b.Rowf("%d | %.0f | %.1f | %.1f | %.0f | %.2f | %d",
			w.Clients, w.PerSecond, w.Latency.P50, w.Latency.P99, w.Bare.PerSecond, w.PerSecond/w.Bare.PerSecond, failed)
	}
}

func (r *Report) faultTable(b *eval.Page) {
	if len(r.Faults) == 0 {
		return
	}
	b.WriteString("\n### Failover\n\n")
	b.Head("fault | runs | write gap p50 | p99 | max | acknowledged | lost or wrong",
		"until it is ready again or has handed over, p50 | p99")
	for _, g := range r.Faults {
		b.Rowf("%s | %d | %.0f | %.0f | %.0f | %d | %d | %.0f | %.0f",
			g.Fault, g.Runs, g.Gap.P50, g.Gap.P99, g.Gap.Max, g.Acked, g.Lost+g.Wrong, g.Step.P50, g.Step.P99)
	}
}

func (r *Report) idleTable(b *eval.Page) {
	if len(r.Idle) == 0 {
		return
	}
	fmt.Fprintf(b, "\n### Idle traffic\n\nMeasured over %.0f s (an edge post over 300 s) and extrapolated:\n\n", r.Idle[0].Seconds)
	b.Head("profile | node | GB in 30 days | CPU s/h")
	for _, t := range r.Idle {
		b.Rowf("%s | %s | %.3f | %.0f", t.Profile, t.Node, t.PerHour*24*30/1e9, t.CPUPerHour)
	}
	if r.EdgeChange > 0 {
		fmt.Fprintf(b, "\nOne change of the list (an entry with a template) costs the link of an edge post %.0f bytes.\n", r.EdgeChange)
	}
}
