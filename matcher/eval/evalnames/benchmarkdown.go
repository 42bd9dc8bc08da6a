package evalnames

import (
	"fmt"
	"strings"

	"vigie/matcher/eval"
)

// Markdown is the result as tables.
func (b *Bench) Markdown() string {
	var s eval.Page
	fmt.Fprintf(&s, "Rules %s, threshold %.2f, seed %d. Intervals are the middle 95 %% of %d bootstrap samples of persons, or of families for the region's sets.\n\n", b.Version, b.Threshold, b.Seed, replicates)
	fmt.Fprintf(&s, "The list of the region's sets has %d entries.\n\n", b.ListSize)
	s.Head("set | searches | persons or families | recall at 1 | at 10 | at the threshold")
	for _, r := range b.Recalls {
		// Only the JSON has the rules without their table, and the subsets of zones other than the weakest.
		isMinorSubset := strings.Contains(r.Set, ": ") && !strings.Contains(r.Set, "Arabic")
		if !isMinorSubset && !strings.HasPrefix(r.Set, setRules) {
			s.Row(r.Set, r.Queries, r.Clusters, r.At1, r.At10, r.Reached)
		}
	}
	fmt.Fprintf(&s, "\nDifferent surname families linked by the rules: %.2f %% of %d pairs (%d families; by key %.2f %%, by score %.2f %%).\n", 100*b.Links.Linked, b.Links.Pairs, b.Links.Families, 100*b.Links.ByKey, 100*b.Links.ByScore)
	fmt.Fprintf(&s, "\nLabelled Person pairs (name_bench, %d of which %d match): F1 %s over %d folds, each judged by the others' threshold; %.3f with one threshold on all.\n", b.Pairs.Pairs, b.Pairs.Matches, b.Pairs.F1, folds, b.Pairs.InSample)
	a := b.Alerts
	fmt.Fprintf(&s, "\nLeads at the threshold, against %d OFAC rows: false leads %s of %d strangers. "+
		"With %d persons listed besides and asked for as documents may write them (last name first, no middle name, a typing mistake): "+
		"found %s; precision %s among them and %d strangers for each. What an omitted word costs, and how names in Han and Hangul are "+
		"met, was chosen on the same strangers.\n",
		a.ListRows, a.FalseAlerts, a.Strangers, a.Mated, a.Found, a.Precision, strangersPerMated)
	return s.String()
}

// String is the share with its interval.
func (i Interval) String() string { return fmt.Sprintf("%.4g (%.3g–%.3g)", i.Value, i.Low, i.High) }

// Markdown describes the measurement.
func (r *Large) Markdown() string {
	l := r.Latency
	return fmt.Sprintf("Among %d names with the region's frequencies, a search takes %.2f ms (p50) and %.2f ms (p99) in the best of %d "+
		"passes of %d. One client per core gets %.0f answers a second. The index takes %.1f s to build, and %d MiB of RAM "+
		"(%d during a rebuild).\n", r.Names, l.P50, l.P99, passes, l.Count, r.QPS, r.BuildSeconds, r.RSSMiB, r.RSSPeakMiB)
}
