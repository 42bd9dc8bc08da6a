package matcher

import (
	"math"
	"slices"

	"vigie/watchlist"
)

// Fusion is what the evidence on one entry comes to.
type Fusion struct {
	// LogOdds is the posterior log10 odds that the traveller is the entry: the prior
	// and the LLRs of all lines and adjustments, added up.
	LogOdds     float64
	Adjustments []watchlist.Adjustment
	Band        watchlist.Band
}

const (
	// corroborates is the least LLR with which a line counts as support.
	corroborates = 1.0
	// contradicts is the LLR from which a line rules the strong band out.
	contradicts = -1.0
	// tellingBirth is the least LLR with which a date of birth counts as support: that of a month
	// or a day. One stranger in forty shares a year.
	tellingBirth = 2.0
	// strongOdds is the posterior log10 odds of the strong band: more likely than not.
	strongOdds = 0.0
)

// Fuse adds up the lines of evidence and corrects for what they say twice (see
// dependence.go): the posterior log odds are the prior, the LLRs of the lines and
// those of the adjustments.
//
// The bands are:
//   - strong: more likely than not under the base rate, at least two of face, name,
//     date of birth (more than its year), parents and document support it, and nothing
//     contradicts it. So a face alone, a name alone, or a name and a year is never strong;
//   - possible: the evidence as a whole, or the face by itself, is a thousand times
//     likelier for the listed person than for a stranger; or the document number is the same
//     and the evidence as a whole speaks for the entry;
//   - weak: all else.
//
// prior is the log10 odds before any evidence, and by is what brought the entry up.
func Fuse(evidence []watchlist.Evidence, by Admission, prior float64) Fusion {
	sum, face := 0.0, 0.0
	for _, ev := range evidence {
		sum += ev.LLR
		if ev.Kind == watchlist.EvidenceFace {
			face = ev.LLR
		}
	}
	f := Fusion{Band: watchlist.BandWeak, Adjustments: adjust(evidence, prior)}
	for _, a := range f.Adjustments {
		sum += a.LLR
	}
	f.LogOdds = prior + sum
	switch {
	case f.LogOdds >= strongOdds && supportOf(evidence) >= 2 && !isContradicted(evidence):
		f.Band = watchlist.BandStrong
	case f.LogOdds >= leastLogOdds(prior, leastThreshold), face >= leastThreshold, by.Exact && sum > 0:
		f.Band = watchlist.BandPossible
	}
	return f
}

// supportOf counts the lines that support an entry by themselves.
func supportOf(evidence []watchlist.Evidence) (lines int) {
	for _, ev := range evidence {
		switch ev.Kind {
		case watchlist.EvidenceFace, watchlist.EvidenceName, watchlist.EvidenceParents, watchlist.EvidenceDocument:
			if ev.LLR >= corroborates {
				lines++
			}
		case watchlist.EvidenceBirth:
			if ev.LLR >= tellingBirth {
				lines++
			}
		}
	}
	return lines
}

// isContradicted reports whether a line speaks clearly against an entry.
func isContradicted(evidence []watchlist.Evidence) bool {
	return slices.ContainsFunc(evidence, func(ev watchlist.Evidence) bool { return ev.LLR <= contradicts })
}

// sides tells which kinds of evidence carry a candidate and which speak against
// it; lines are ordered by |LLR|, and so are the kinds. Where no line corroborates
// by itself, the strongest that supports stands alone.
func sides(evidence []watchlist.Evidence) (carried, contradicted []watchlist.EvidenceKind) {
	var best watchlist.Evidence
	for _, ev := range evidence {
		switch {
		case ev.LLR >= corroborates:
			carried = append(carried, ev.Kind)
		case ev.LLR <= -undecided:
			contradicted = append(contradicted, ev.Kind)
		case ev.LLR > best.LLR:
			best = ev
		}
	}
	if len(carried) == 0 && best.LLR > 0 {
		carried = []watchlist.EvidenceKind{best.Kind}
	}
	return carried, contradicted
}

// logOdds is log10(p/(1-p)).
func logOdds(p float64) float64 { return math.Log10(p) - math.Log10(1-p) }
