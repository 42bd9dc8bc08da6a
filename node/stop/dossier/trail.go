package dossier

import "slices"

// gapCut is the reason of the gap that a node leaves when it has more events than it reports.
const gapCut = "cut"

// Trail is a journal as a screen shows it, with the oldest line first.
type Trail struct {
	Lines []line
	Gaps  []gap
	// NextUntil is the time, in Unix milliseconds, before which events were left for another request, or 0.
	NextUntil int64
}

// ReadTrail returns the journal's lines. If a node had more events than it reports, the lines of all nodes stop where that node's
// do, so that another request can go on from there and miss nothing.
func (j *Journal) ReadTrail() (Trail, error) {
	lines, gaps, err := j.lines()
	if err != nil {
		return Trail{}, err
	}
	return cutTrail(lines, gaps, j.Asked.Until), nil
}

func cutTrail(lines []line, gaps []gap, until int64) Trail {
	var out Trail
	for _, g := range gaps {
		oldest := slices.IndexFunc(lines, func(l line) bool { return l.Node == g.Node })
		if g.Reason == gapCut && oldest >= 0 && lines[oldest].Time+1 < until {
			out.NextUntil = max(out.NextUntil, lines[oldest].Time+1) // The node may have left out events of that same millisecond.
		} else {
			out.Gaps = append(out.Gaps, g)
		}
	}
	out.Lines = foldRefreshes(slices.DeleteFunc(lines, func(l line) bool { return l.Time < out.NextUntil }))
	return out
}
