package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// scored is a candidate with what retrieved it.
type scored struct {
	watchlist.Candidate
	by Admission
}

// passes reports whether a candidate reaches the first line. Three things pass whatever the rest
// says: an identical document number, a face beyond its share of the budget, and the name of an
// entry that two administrators have made to alert anyway. Everything else is decided by the
// fused evidence.
func (q *query) passes(c *scored, face *faceHit) bool {
	switch {
	case slices.ContainsFunc(c.Evidence, isSameDocument):
		return true
	case face != nil && q.llr(*face) >= leastFaceLLR && bounds(q.thresholds.faces[face.space]).Meets(face.Score, face.LowQuality):
		return true
	case c.by.Name && c.Entry.AlertsAnyway() && !isContradicted(c.Evidence):
		return true
	}
	// A face that no paper supports has had its share of the budget above.
	return (c.by.Name || c.by.Birth || c.by.Document || supportOf(c.Evidence) >= 2) && c.LogOdds >= q.thresholds.logOdds
}

// isSameDocument reports whether a line says that the numbers are one, but for characters that
// optical reading confuses, and that the issuer is the same or unknown.
func isSameDocument(ev watchlist.Evidence) bool {
	return ev.Code == score.CodeDocumentExact || ev.Code == score.CodeDocumentConfusable
}

// selectCandidates picks what a lead lists of some scored entries, and reports whether they are
// namesakes that the probe says too little about to rule them out.
func (q *query) selectCandidates(list []scored) (out []watchlist.Candidate, unresolved bool) {
	keep := func(c scored) bool { return c.AboveThreshold }
	if !slices.ContainsFunc(list, keep) && slices.ContainsFunc(list, q.isUnresolved) {
		keep, unresolved = q.isUnresolved, true
	}
	for _, c := range list {
		if keep(c) || q.wide && c.by.any() {
			out = append(out, c.Candidate)
		}
	}
	return out, unresolved
}

// isUnresolved reports whether a name or a document number brought an entry up, nothing rules it
// out, and the officer can supply more.
func (q *query) isUnresolved(c scored) bool {
	return (c.by.Name || c.by.Document) && !isContradicted(c.Evidence) && !q.hasWholePapers()
}

// hasWholePapers reports whether the probe holds what a travel document says of a person: the name
// and the date of birth. Many papers give the year alone, so that will do beside a document's number.
func (q *query) hasWholePapers() bool {
	p := q.probe
	known := precision(p.Birth)
	return len(p.Names) > 0 && (known == fullDate || known > 0 && len(p.Documents) > 0)
}

// decide fills the lead's candidates, withheld entries and outcome from the scored entries, which
// are in order. Withheld entries are decided among themselves and change nothing else in the lead.
func (q *query) decide(list []scored) {
	var visible, hidden []scored
	for _, c := range list {
		if q.hidden(c.Entry) {
			hidden = append(hidden, c)
			continue
		}
		visible = append(visible, c)
		if !c.AboveThreshold {
			q.lead.Decision.RuledOut++
		}
	}
	withheld, _ := q.selectCandidates(hidden)
	q.lead.Withheld = ranked(withheld, q.probe.Limit)

	shown, unresolved := q.selectCandidates(visible)
	q.lead.Truncated = q.found.more || len(shown) > q.probe.Limit
	q.lead.Candidates = ranked(shown, q.probe.Limit)

	switch {
	case q.lead.Decision.RuledOut < len(visible) || slices.ContainsFunc(q.lead.Documents, isReported):
		q.lead.Outcome = watchlist.OutcomeRefer
	case unresolved || len(q.lead.Documents) > 0:
		q.lead.Outcome, q.lead.AskFor = watchlist.OutcomeNeedMore, q.askFor(q.lead.Candidates)
	default:
		q.lead.Outcome = watchlist.OutcomeNone
	}
}

// isReported reports whether a finding is about the document shown. A number that is one character
// off is mostly a neighbour's in the series, and calls for reading the number again.
func isReported(f watchlist.DocumentFinding) bool { return f.Kind != watchlist.ReportNear }
