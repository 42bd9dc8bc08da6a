package chaos

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"vigie/matcher/eval"
)

// ErrRights: the rights or the system that the faults need are missing.
var ErrRights = errors.New("chaos needs Linux and the right to mount")

// Table shows a Result for people.
func (r *Result) Table() string {
	var b eval.Page
	b.Head("what", "count")
	b.Row("seed", r.Seed)
	for _, n := range slices.Sorted(maps.Keys(r.Clusters)) {
		b.Row(fmt.Sprintf("clusters of %d nodes", n), r.Clusters[n])
	}
	if r.Unfinished > 0 {
		b.Row("NOT FINISHED", r.Unfinished)
	}
	b.Row("faults", formatTotal(r.Runs, r.Kinds))
	b.Row("writes acknowledged", r.Acked)
	b.Row("of them lost, over all nodes", r.AckedLost)
	b.Row("stored twice or under another id", r.Violations)
	b.Row("state hashes that differed", r.HashMismatches)
	b.Row("searches answered", r.Searches)
	b.Row("not answered by a living node", formatTotal(r.MatchUnavailable, r.Unavailable))
	b.Row("answers without a stamp", r.Unstamped)
	b.Row("flipped bits repaired from peers", r.FlipsRepaired)
	b.Row("flipped bits without effect", r.FlipsHarmless)
	b.Row("nodes that ended under sync errors", r.Died)
	b.Rowf("folders that fsck found damaged | %d of %d after a power cut", r.Damaged, r.Checked)
	b.Rowf("longest time until all agreed | %d ms", r.RecoveryMillis)
	for _, row := range r.Casework.ListRows() {
		b.Row(row.Name, formatTotal(row.Total, row.Parts))
	}
	b.Rowf("planted bugs caught | %d of %d", r.PlantedBugsCaught, r.PlantedBugs)
	for _, s := range r.Skipped {
		b.Row("SKIPPED", s)
	}
	return b.String()
}

// formatTotal writes a count, followed by its parts if it has any.
func formatTotal(total int, parts map[string]int) string {
	text, separator := fmt.Sprint(total), ":"
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		text, separator = fmt.Sprintf("%s%s %s %d", text, separator, name, parts[name]), ","
	}
	return text
}
