package faces

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"vigie/matcher/eval"
	"vigie/matcher/eval/conditions"
)

// Count is how often something held, of how many trials.
type Count struct{ Yes, Of int }

func (c *Count) add(holds bool) {
	c.Of++
	if holds {
		c.Yes++
	}
}

// String gives the share and both numbers.
func (c Count) String() string {
	return fmt.Sprintf("%.1f %% (%d/%d)", 100*float64(c.Yes)/float64(max(1, c.Of)), c.Yes, c.Of)
}

// Row is what became of the travellers in one pair of conditions. Silent counts listed persons who got no lead and no cue.
type Row struct {
	Name                               string
	Entries                            int
	Enrolled, Found, Silent, Innocents Count
}

func nameRow(reference, probe conditions.Condition) string {
	return fmt.Sprintf("%s / %s", cmp.Or(reference, "clean"), cmp.Or(probe, "clean"))
}

// Report is the result of Measure.
type Report struct {
	Calibration string
	Rows        []Row
	// Picked counts the press photos with several faces, ClosestTenth the false alerts of the faces closest to the list.
	Picked, ClosestTenth Count
	// Cues counts the unchanged photos of each group that raise a cue.
	Cues map[string]Count
}

// Markdown gives the report as a table and a few sentences.
func (r *Report) Markdown() string {
	var b eval.Page
	b.Head("listed photo / traveller | entries | enrolled | found | `none` without a cue | innocents referred")
	for _, row := range r.Rows {
		b.Row(row.Name, row.Entries, row.Enrolled, row.Found, row.Silent, row.Innocents)
	}
	fmt.Fprintf(&b, "\nCalibration `%s`. Of the press photos, %s showed several faces, and the middle one was picked. ",
		r.Calibration, r.Picked)
	fmt.Fprintf(&b, "The tenth that lie closest to the list take %s of the false leads.\n\n", r.ClosestTenth)
	var cues []string
	for _, group := range slices.Sorted(maps.Keys(r.Cues)) {
		cues = append(cues, fmt.Sprintf("`%s` %s", group, r.Cues[group]))
	}
	fmt.Fprintf(&b, "Unchanged photos that raise a cue: %s.\n", strings.Join(cues, ", "))
	return b.String()
}
