package matcher

import (
	"slices"

	"vigie/matcher/score"
	"vigie/watchlist"
	"vigie/watchlist/names"
)

// CueCommonName tells somebody behind the first line that the traveller's name is listed, and is too common to raise a lead.
const CueCommonName = "name_listed_but_common"

// isExactNamesake reports whether the traveller has a whole listed name, and nothing but his own word speaks against the entry.
func isExactNamesake(c *scored) bool {
	name := findLine(c.Evidence, watchlist.EvidenceName)
	return c.by.Name && score.IsWholeName(name) && !slices.ContainsFunc(withoutDenials(c.Evidence), speaksAgainst)
}

// speaksAgainst is disagrees, and takes any other date of birth for a disagreement however near it is. A good photo that says
// nothing for the entry has answered its question.
func speaksAgainst(ev watchlist.Evidence) bool {
	switch ev.Code {
	case score.CodeBirthYearOnly, score.CodeBirthDayMonth, score.CodeBirthNear:
		return true
	}
	return disagrees(ev) || ev.Kind == watchlist.EvidenceFace && ev.LLR <= 0 && !isPoorLine(ev)
}

// hasRoomFor reports whether a candidate is an exact namesake whom neither papers nor a photo would settle, and the false-alert
// budget has room to send him to the second line. A name of one word is no ground for that. Questions that he can answer as he
// likes change nothing here, or an entry would be easier to evade with parents than without.
func (q *query) hasRoomFor(c *scored) bool {
	if slices.ContainsFunc(c.questions, func(code string) bool { return !slices.Contains(wordQuestions, code) }) {
		return false
	}
	if q.mayHaveMarried(c) {
		return len(c.questions) == 0 && findLine(c.deciding, watchlist.EvidenceBirthPlace).LLR > 0
	}
	least := q.limitsFor(c.Entry).namesake
	if findLine(c.Evidence, watchlist.EvidenceBirth).Code == "" {
		least -= score.Shipped().Listed().SameSpelling.LLR // The prediction has added it.
	}
	hasRoom := isExactNamesake(c) && q.reaches(c, c.deciding, least) || q.reachesBySpelling(c)
	return hasRoom && !names.IsOneWord(q.probe.Names)
}

// cueCommonName says why an exact namesake raises no lead. The first line is not told that a name is listed.
func (q *query) cueCommonName(list []*scored) {
	if q.probe.FirstLine || q.lead.Outcome != watchlist.OutcomeNone {
		return
	}
	at := slices.IndexFunc(list, func(c *scored) bool { return !c.isCleared() && isExactNamesake(c) && !isDenied(c) })
	if at >= 0 {
		q.cue(watchlist.Cue{Code: CueCommonName, Entry: list[at].Entry.ID, Reason: "Ce nom est sur la liste, mais trop de gens le portent " +
			"pour qu'il donne une piste : la fiche a besoin d'une date de naissance complète, d'une photo ou des parents."})
	}
}
