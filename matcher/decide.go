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
	// deciding are the lines of Evidence that the decision goes by; see withoutDenials and withoutDoubts.
	deciding []watchlist.Evidence
	// questions are the codes of what the traveller could add to settle a candidate that does not pass.
	questions []string
	// lacksOneParent tells that one parent agrees, and that it takes the other, whom the traveller did not name, to pass.
	lacksOneParent bool
	// hasRoom is the result of hasRoomFor.
	hasRoom bool
}

// findRule returns the rule by which a candidate reaches the first line, or "". Four things need no threshold on the
// fused evidence: an identical document number, the listed name with the listed date, a face beyond
// its share of the budget, and the name of an entry that two administrators have made to alert anyway.
func (q *query) findRule(c *scored, face *faceHit) watchlist.ReferralRule {
	switch {
	case slices.ContainsFunc(c.Evidence, isSameDocument):
		return watchlist.RuleSameDocument
	case q.meetsFloor(c):
		return watchlist.RuleNameAndBirth
	case face != nil && q.llr(*face) >= leastFaceLLR && bounds(q.thresholds.faces[face.space]).Meets(face.Score, face.LowQuality):
		return watchlist.RuleFace
	case c.by.Name && c.Entry.AlertsAnyway() && !isContradicted(c.deciding):
		return watchlist.RuleAlertOverride
	case lacksProofOfMarriedName(c.deciding):
		return ""
	case !c.by.Name && !c.by.Birth && !c.by.Document && supportOf(c.Evidence) < 2:
		// A face that no paper supports has had its share of the budget above.
		return ""
	}
	odds := c.LogOdds
	if len(c.deciding) < len(c.Evidence) {
		odds = Fuse(c.deciding, c.by, c.Prior).LogOdds
	}
	if odds >= leastLogOdds(c.Prior, q.limitsFor(c.Entry).refer) {
		return watchlist.RuleAllEvidence
	}
	return ""
}

// makeCandidate returns the candidate as a lead lists it, with the rule that refers it in the end.
func (c *scored) makeCandidate() watchlist.Candidate {
	out := c.Candidate
	switch {
	case c.AboveThreshold:
	case !c.Unsettled:
		out.Rule = ""
	case !c.hasRoom || c.isCleared() || len(c.questions) > 0:
		out.Rule = watchlist.RuleUnanswered
	case findLine(c.Evidence, watchlist.EvidenceName).Code == score.CodeNameOtherSurname:
		out.Rule = watchlist.RuleOtherSurname
	default:
		out.Rule = watchlist.RuleExactName
	}
	return out
}

// reaches reports whether some lines on a candidate are together worth an LLR.
func (q *query) reaches(c *scored, lines []watchlist.Evidence, llr float64) bool {
	return Fuse(lines, c.by, c.Prior).LogOdds >= leastLogOdds(c.Prior, llr)
}

// isSameDocument reports whether a line says that the numbers are one, but for characters that
// optical reading confuses, and that the issuer is the same or unknown.
func isSameDocument(ev watchlist.Evidence) bool {
	return ev.Code == score.CodeDocumentExact || ev.Code == score.CodeDocumentConfusable
}

// selectCandidates picks what a lead lists of some scored entries: those that pass or are unsettled and, if there are
// none and namesakes is set, the namesakes that incomplete papers can't rule out. A wide list has all.
func (q *query) selectCandidates(list []*scored, namesakes bool) []watchlist.Candidate {
	namesakes = namesakes && !slices.ContainsFunc(list, isReferred)
	var above, unsettled, below []watchlist.Candidate
	for _, c := range list {
		switch {
		case c.AboveThreshold:
			above = append(above, c.makeCandidate())
		case c.Unsettled:
			unsettled = append(unsettled, c.makeCandidate())
		case namesakes && q.isUnresolved(c), q.wide && c.by.any():
			below = append(below, c.makeCandidate())
		}
	}
	// Those that pass come first, so that the limit never cuts one off for an entry that does not.
	return slices.Concat(above, unsettled, below)
}

func isReferred(c *scored) bool { return c.AboveThreshold || c.Unsettled }

// isUnresolved reports whether a name or a document number brought an entry up, nothing rules it
// out, and the papers are incomplete.
func (q *query) isUnresolved(c *scored) bool {
	return (c.by.Name || c.by.Document) && !isContradicted(c.deciding) && !q.hasWholePapers()
}

// hasWholePapers reports whether the probe holds what a travel document says of a person: the name
// and the date of birth. Many papers give the year alone, so that will do beside a document's number.
func (q *query) hasWholePapers() bool {
	p := q.probe
	known := precision(p.Birth)
	return len(p.Names) > 0 && (known == fullDate || known > 0 && len(p.Documents) > 0)
}

// decide fills the lead's candidates, withheld entries and outcome from the scored entries, which are in order. Discreet entries
// are decided among themselves and change nothing else in the lead. A minor's entry is withheld too, but counts for the outcome.
func (q *query) decide(list []*scored) {
	var visible, minors, discreet, deciding []*scored
	for _, c := range list {
		switch {
		case q.isDiscreet(c.Entry):
			c.Unsettled = c.hasRoom && !c.isCleared()
			discreet = append(discreet, c)
		case q.hidden(c.Entry):
			minors, deciding = append(minors, c), append(deciding, c)
		default:
			visible, deciding = append(visible, c), append(deciding, c)
		}
	}
	q.setOutcome(deciding)
	q.cueCommonName(visible)
	if slices.ContainsFunc(minors, isReferred) {
		q.callSupervisor()
	}
	// Each kind has the limit to itself, so that the supervisor who is fetched finds the minor's record.
	ofMinors := ranked(q.selectCandidates(minors, true), q.probe.Limit)
	q.lead.Withheld = ranked(slices.Concat(ofMinors, ranked(q.selectCandidates(discreet, true), q.probe.Limit)), MaxLimit)
	// The second line hears of these now, and not once more if the officer skips the question.
	q.lead.Questioned = slices.DeleteFunc(q.lead.Questioned, func(asked watchlist.Candidate) bool {
		return slices.ContainsFunc(ofMinors, func(c watchlist.Candidate) bool { return c.Entry == asked.Entry })
	})

	// An officer is told nothing of a person whom the traveller almost certainly is not. Programs rely on the namesakes.
	shown := q.selectCandidates(visible, !q.probe.FirstLine || q.probe.Program)
	q.lead.Candidates = ranked(shown, q.probe.Limit)
	q.lead.Truncated = q.found.more || len(shown) > len(q.lead.Candidates)
}

// setOutcome says what the officer does next, and marks the unsettled namesakes once no question is left to ask.
func (q *query) setOutcome(list []*scored) {
	questions := q.askFor(list)
	open := slices.DeleteFunc(slices.Clone(questions), func(s watchlist.Settle) bool { return q.cannotAnswer(s.Code) })
	refer := slices.ContainsFunc(list, isReferred) || slices.ContainsFunc(q.lead.Documents, isReported)
	isFinal := refer || len(open) == 0
	for _, c := range list {
		c.Unsettled = isFinal && q.isUnsettled(c)
		if !isReferred(c) && !q.hidden(c.Entry) {
			q.lead.Decision.RuledOut++
			if q.isRuledOutByFace(*c) {
				q.lead.RuledOutByFace++
			}
		}
	}
	switch {
	case refer || slices.ContainsFunc(list, isReferred):
		q.lead.Outcome = watchlist.OutcomeRefer
	case len(open) > 0:
		q.lead.Outcome, q.lead.AskFor = watchlist.OutcomeNeedMore, open
		q.lead.Questioned = q.listQuestioned(list)
	case slices.ContainsFunc(questions, func(s watchlist.Settle) bool { return slices.Contains(paperQuestions, s.Code) }):
		q.lead.Outcome = watchlist.OutcomeNotChecked
	case len(q.lead.Documents) > 0:
		q.lead.Outcome = watchlist.OutcomeNeedMore
	default:
		q.lead.Outcome = watchlist.OutcomeNone
	}
}

// heedIncompleteList says so if the node lacks a part of its list, and takes back an outcome that would let the traveller go.
func (q *query) heedIncompleteList() {
	if !q.lead.Stamp.Incomplete {
		return
	}
	q.cue(watchlist.Cue{Code: watchlist.CueListIncomplete, Reason: "Ce poste n'a pas encore reçu toute la liste : " +
		"une personne recherchée peut y manquer. Refaites la recherche dans un moment, ou faites-la faire par un autre poste."})
	if q.lead.Outcome == watchlist.OutcomeNone {
		q.lead.Outcome = watchlist.OutcomeNotChecked
	}
}

// listQuestioned returns the namesakes that stay open if the officer skips the question; see Lead.Questioned. Those whose referral
// only waits for the answer come first.
func (q *query) listQuestioned(list []*scored) []watchlist.Candidate {
	var waiting, asked []watchlist.Candidate
	for _, c := range list {
		candidate := c.makeCandidate()
		if candidate.Unsettled = q.isUnsettled(c); candidate.Unsettled {
			waiting = append(waiting, candidate)
		} else if len(c.questions) > 0 {
			asked = append(asked, candidate)
		}
	}
	return append(ranked(waiting, q.probe.Limit), asked...)
}

// isRuledOutByFace reports whether a candidate who is not referred would pass, or raise a question, without the traveller's photo.
func (q *query) isRuledOutByFace(c scored) bool {
	if findLine(c.Evidence, watchlist.EvidenceFace).Code == "" {
		return false
	}
	c.deciding = withoutLines(c.deciding, func(ev watchlist.Evidence) bool { return ev.Kind == watchlist.EvidenceFace })
	worthPhoto, _ := q.isWorthAsking(&c)
	return worthPhoto || q.isUnresolved(&c) || q.findRule(&c, nil) != ""
}

// isReported reports whether a finding is about the document shown. A number that is one character
// off is mostly a neighbour's in the series, and calls for reading the number again.
func isReported(f watchlist.DocumentFinding) bool { return f.Kind != watchlist.ReportNear }
