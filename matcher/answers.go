package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
)

// paramStated is set in a line on parents or place of birth that rests on the traveller's word.
const paramStated = "stated"

// isAnswer reports whether a line compares something that a traveller adds to the papers.
func isAnswer(ev watchlist.Evidence) bool {
	return ev.Kind == watchlist.EvidenceFace || ev.Kind == watchlist.EvidenceParents || ev.Kind == watchlist.EvidenceBirthPlace
}

// markStated marks a line as the traveller's word, unless the probe says that it was read from a document.
func (q *query) markStated(ev watchlist.Evidence, ok bool) (watchlist.Evidence, bool) {
	if ok && !slices.Contains(q.probe.FromDocument, ev.Kind) {
		ev.Params = map[string]string{paramStated: "true"}
	}
	return ev, ok
}

// hasOtherParents reports whether parents were compared and none agrees.
func hasOtherParents(evidence []watchlist.Evidence) bool {
	return findLine(evidence, watchlist.EvidenceParents).Code == score.CodeParentsDiffer
}

// withoutLines gives the lines that drop does not accept. It copies only when there is one to drop.
func withoutLines(evidence []watchlist.Evidence, drop func(watchlist.Evidence) bool) []watchlist.Evidence {
	if !slices.ContainsFunc(evidence, drop) {
		return evidence
	}
	return slices.DeleteFunc(slices.Clone(evidence), drop)
}

// withoutDenials leaves out what the traveller says against an entry, since a wanted person would say just that.
// Beside other parents, a stated place of birth that agrees is left out too.
func withoutDenials(evidence []watchlist.Evidence) []watchlist.Evidence {
	return withoutLines(evidence, func(ev watchlist.Evidence) bool {
		isStated := isAnswer(ev) && ev.Params[paramStated] != ""
		return isStated && (ev.LLR < 0 || hasOtherParents(evidence))
	})
}

// isDenied reports whether the traveller has said something against a candidate.
func isDenied(c *scored) bool { return len(withoutDenials(c.Evidence)) < len(c.Evidence) }

// withoutDoubts leaves out the answers that speak against an entry without contradicting it, so that true
// information hides nobody: a poor photo, one parent of two, or the district in place of the village. What
// contradicts is a face that is clearly another person's on two good photos, or parents of whom none agrees.
func (q *query) withoutDoubts(evidence []watchlist.Evidence, face *faceHit) []watchlist.Evidence {
	return withoutLines(evidence, func(ev watchlist.Evidence) bool {
		if ev.Kind == watchlist.EvidenceFace {
			return ev.LLR < 0 && !clearlyAnother(q.spaces[face.space].calibration, face.Score)
		}
		return isAnswer(ev) && ev.LLR < 0 && ev.Code != score.CodeParentsDiffer
	})
}

func (q *query) cannotAnswer(code string) bool { return slices.Contains(q.probe.CannotAnswer, code) }

// isUnsettled reports whether a namesake stays in doubt for want of an answer, or of anything to ask.
// Missing papers alone make nobody unsettled.
func (q *query) isUnsettled(c *scored) bool {
	// Other parents in a document answer for a namesake. The holder of a cleared document is asked for a photo in place of a
	// referral, and nothing replaces that photo.
	if !c.isCleared() && hasOtherParents(c.deciding) {
		return false
	}
	if !c.isCleared() && (c.lacksOneParent || c.hasRoom) {
		return true
	}
	return slices.ContainsFunc(c.questions, func(code string) bool { return q.cannotAnswer(code) && !slices.Contains(paperQuestions, code) })
}
