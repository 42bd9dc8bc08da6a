package chaos

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// ErrRights: the rights or the system that the faults need are missing.
var ErrRights = errors.New("chaos needs Linux and the right to mount")

// Table shows a Result for people.
func (r *Result) Table() string {
	var b strings.Builder
	line := func(name, format string, args ...any) {
		fmt.Fprintf(&b, "| %s | %s |\n", name, fmt.Sprintf(format, args...))
	}
	line("seed", "%d", r.Seed)
	for _, n := range slices.Sorted(maps.Keys(r.Clusters)) {
		line(fmt.Sprintf("clusters of %d nodes", n), "%d", r.Clusters[n])
	}
	if r.Unfinished > 0 {
		line("NOT FINISHED", "%d", r.Unfinished)
	}
	line("faults", "%s", formatTotal(r.Runs, r.Kinds))
	line("writes acknowledged", "%d", r.Acked)
	line("of them lost, over all nodes", "%d", r.AckedLost)
	line("stored twice or under another id", "%d", r.Violations)
	line("state hashes that differed", "%d", r.HashMismatches)
	line("searches answered", "%d", r.Searches)
	line("not answered by a living node", "%s", formatTotal(r.MatchUnavailable, r.Unavailable))
	line("answers without a stamp", "%d", r.Unstamped)
	line("flipped bits repaired from peers", "%d", r.FlipsRepaired)
	line("flipped bits without effect", "%d", r.FlipsHarmless)
	line("nodes that ended under sync errors", "%d", r.Died)
	line("folders that fsck found damaged", "%d of %d after a power cut", r.Damaged, r.Checked)
	line("longest time until all agreed", "%d ms", r.RecoveryMillis)
	for _, row := range r.Casework.ListRows() {
		line(row.Name, "%s", formatTotal(row.Total, row.Parts))
	}
	line("planted bugs caught", "%d of %d", r.PlantedBugsCaught, r.PlantedBugs)
	for _, s := range r.Skipped {
		line("SKIPPED", "%s", s)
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
