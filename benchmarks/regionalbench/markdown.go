package regionalbench

import (
	"fmt"

	"vigie/matcher/eval"
)

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b eval.Page
	fmt.Fprintf(&b, "Propagation, polled every %v:\n\n", look)
	b.Head("change | count | p50 ms | p95 | p99 | most")
	b.LatencyRow("addition", r.Connected.Additions)
	b.LatencyRow("withdrawal", r.Connected.Withdrawals)
	s := r.Silence
	fmt.Fprintf(&b, "\nSilence: the link was gone while the origin made %d changes, %d of them withdrawals, to a list of %d; "+
		"then it came back at %d kbit/s. The withdrawn entries were off every node after %.1f s, everything was there after %.0f s, "+
		"%.1f MB had passed. The %d cuts took %v each.\n",
		s.Changes, s.Withdrawn, s.Entries, s.Kbit, s.Revoked, s.Converged, float64(s.Bytes)/1e6, s.Cuts, outage)
	return b.String()
}
