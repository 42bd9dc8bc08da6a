package stopview

import (
	"vigie/internal/texts"
	"vigie/watchlist"
)

// resultWords are in the order of the lines. A face gets a line of its own if the result has words for that.
var resultWords = []struct {
	result       watchlist.ComparisonResult
	side         Side
	face, fields string // keys of texts
}{
	{watchlist.ResultDifferent, Against, "compared.face_different", "compared.different"},
	{resultMixed, Against, "", "compared.mixed"},
	{watchlist.ResultStatedOtherwise, Against, "", "compared.stated_otherwise"},
	{watchlist.ResultPoorPhoto, Undecided, "compared.poor_photo", ""},
	{watchlist.ResultUndecided, Undecided, "compared.face_undecided", ""},
	{watchlist.ResultSame, For, "compared.face_same", "compared.same"},
	{watchlist.ResultSimilar, For, "compared.face_similar", "compared.similar"},
	{watchlist.ResultNotCompared, NotCompared, "", "compared.not_compared"},
}

// Question returns what whoever confirms is asked, or the zero value.
func (e *Evidence) Question() watchlist.Advice {
	if e.Objection.French == "" {
		return watchlist.Advice{}
	}
	return texts.Get("compared.question", e.Objection)
}

func wordEvidence(c *comparisons) (e Evidence) {
	kinds := map[watchlist.ComparisonResult][]watchlist.EvidenceKind{}
	var objections []watchlist.Advice
	for i, kind := range watchlist.ComparedKinds() {
		result := c.combineKind(i)
		kinds[result] = append(kinds[result], kind)
		if note := c.notes[noteKey{kind, result}]; !note.IsZero() {
			e.Notes = append(e.Notes, Note{Kind: kind, Text: note})
		}
		differs := result == watchlist.ResultDifferent
		// A man's warrants may give him two births, but never two faces.
		if kind == watchlist.EvidenceFace && (differs || result == resultMixed) {
			objections = append(objections, texts.Get("compared.other_face"))
		} else if kind == watchlist.EvidenceBirth && differs {
			objections = append(objections, texts.Get("compared.other_birth"))
		}
	}
	if len(objections) > 0 {
		e.Objection = texts.Get("compared.objection", texts.List(objections...))
	}
	if !c.isRecorded {
		delete(kinds, watchlist.ResultNotCompared)
	}
	e.Lines = wordResults(kinds, e.Notes, c.isOutdated)
	if !c.isRecorded {
		e.Lines = append(e.Lines, Line{Side: NotCompared, Text: texts.Get("compared.unrecorded")})
	}
	if c.isOutdated {
		e.Lines = append(e.Lines, Line{Side: Undecided, Text: texts.Get("compared.outdated")})
	}
	return e
}

// wordResults words the kinds that have each result. The likeness to a photo that may have been the wrong one supports no lead.
func wordResults(kinds map[watchlist.ComparisonResult][]watchlist.EvidenceKind, notes []Note, isOutdated bool) (lines []Line) {
	for _, words := range resultWords {
		left, agreement := kinds[words.result], findAgreement(words.result)
		if len(left) > 0 && left[0] == watchlist.EvidenceFace && words.face != "" {
			line := Line{Side: words.side, Kinds: left[:1], Text: texts.Get(words.face), Agreement: agreement}
			if isOutdated && line.Side == For {
				line.Side, line.Agreement = Undecided, ""
			}
			lines = append(lines, line)
			left = left[1:]
		}
		names := watchlist.Map(left, func(kind watchlist.EvidenceKind) watchlist.Advice { return nameKind(kind, notes) })
		if len(left) > 0 && words.fields != "" {
			text := texts.Get(words.fields, texts.List(names...))
			lines = append(lines, Line{Side: words.side, Kinds: left, Text: text, Agreement: agreement})
		}
	}
	return lines
}

// findAgreement returns "" for a result that judges nothing.
func findAgreement(result watchlist.ComparisonResult) watchlist.Agreement {
	switch {
	case result == watchlist.ResultSame:
		return watchlist.AgreementSame
	case result == watchlist.ResultSimilar:
		return watchlist.AgreementSimilar
	case result == resultMixed, isDifference(result):
		return watchlist.AgreementDifferent
	}
	return ""
}

// nameKind names a kind of evidence, with its note in brackets.
func nameKind(kind watchlist.EvidenceKind, notes []Note) watchlist.Advice {
	name := texts.Find("compared_kind", kind)
	for _, note := range notes {
		if note.Kind == kind {
			return texts.Same("%s (%s)").Fill(name, note.Text)
		}
	}
	return name
}
