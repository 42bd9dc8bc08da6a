package regionalbench

import (
	"cmp"
	"fmt"
	"strings"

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
	b.WriteString("\nSearch for withheld values:\n\n")
	b.Head("partner | bytes on the link | inside TLS | boxes opened | never whole | withheld values | found",
		"a granted value found")
	for _, x := range r.Searches {
		found := strings.Join(x.Found, ", ")
		found = cmp.Or(found, "none")
		b.Row(x.Partner, x.Link, x.Plain, x.Boxes, x.Cut, x.Withheld, found, x.Granted)
	}
	return b.String()
}
