package regionalbench

import (
	"cmp"
	"fmt"
	"strings"

	"vigie/matcher/eval"
)

// goals judges the report by what partner countries are promised.
func goals(r *Report) []eval.Goal {
	s, leaked, control := r.Silence, 0, len(r.Searches) > 0
	for _, x := range r.Searches {
		leaked, control = leaked+len(x.Found), control && x.Granted
	}
	out := []eval.Goal{
		eval.AtMost("connected: a withdrawal is off every node of every partner, p99", 2, "s", r.Connected.Withdrawals.P99/1000),
		eval.AtMost("connected: an addition is found on every node of every partner, p99", 2, "s", r.Connected.Additions.P99/1000),
		eval.AtMost(fmt.Sprintf("after a long silence: withdrawals gone, at %d kbit/s", s.Kbit), 5, "s", s.Revoked),
		eval.AtMost(fmt.Sprintf("after a long silence: all %d changes there and verified, the link cut %d times on the way", s.Changes,
			s.Cuts), 360, "s", s.Converged),
		eval.AtMost("the same: on the wire", 20, "MB", float64(s.Bytes)/1e6),
	}
	last := eval.Goal{What: "withheld values that crossed a border", Want: 0, AtMost: true}
	if control { // else the search proves nothing
		last = last.Judge(float64(leaked))
	}
	return append(out, last)
}

// Markdown gives the section of the area's page in docs/benchmarks.
func (r *Report) Markdown() string {
	var b eval.Page
	b.WriteString(r.Machine.Heading("Results", "make bench-regional"))
	fmt.Fprintf(&b, "Links: %s. Propagation, polled every %v:\n\n", r.Ground, look)
	b.Head("change | count | p50 ms | p95 | p99 | most")
	b.LatencyRow("addition", r.Connected.Additions)
	b.LatencyRow("withdrawal", r.Connected.Withdrawals)
	s := r.Silence
	fmt.Fprintf(&b, "\nSilence: the link was gone while the origin made %d changes, %d of them withdrawals, to a list of %d; then it came back at %d kbit/s. The withdrawn entries were off every node after %.1f s, everything was there after %.0f s, %.1f MB had passed. The %d cuts took %v each.\n",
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
