package stopview

import (
	"fmt"
	"strings"

	"vigie/watchlist"
)

func makeText(french, english, portuguese string) watchlist.Advice {
	return watchlist.Advice{French: french, English: english, Portuguese: portuguese}
}

// fillText puts a list of words in place of the %s of a pattern.
func fillText(pattern watchlist.Advice, words ...watchlist.Advice) watchlist.Advice {
	var french, english, portuguese []string
	for _, w := range words {
		french = append(french, w.French)
		english = append(english, w.English)
		portuguese = append(portuguese, w.Portuguese)
	}
	fill := func(text string, list []string) string { return fmt.Sprintf(text, strings.Join(list, ", ")) }
	return makeText(fill(pattern.French, french), fill(pattern.English, english), fill(pattern.Portuguese, portuguese))
}

var kindWords = map[watchlist.EvidenceKind]watchlist.Advice{
	watchlist.EvidenceFace:        makeText("visage", "face", "rosto"),
	watchlist.EvidenceName:        makeText("nom", "name", "nome"),
	watchlist.EvidenceBirth:       makeText("date de naissance", "date of birth", "data de nascimento"),
	watchlist.EvidenceDocument:    makeText("numéro du document", "document number", "número do documento"),
	watchlist.EvidenceSex:         makeText("sexe", "sex", "sexo"),
	watchlist.EvidenceNationality: makeText("nationalité", "nationality", "nacionalidade"),
	watchlist.EvidenceParents:     makeText("parents", "parents", "pais"),
	watchlist.EvidenceBirthPlace:  makeText("lieu de naissance", "place of birth", "naturalidade"),
}

// resultWords are in the order of the lines. A face gets a line of its own if the result has words for that.
var resultWords = []struct {
	result       watchlist.ComparisonResult
	side         Side
	face, fields watchlist.Advice
}{
	{
		result: watchlist.ResultDifferent, side: Against,
		face:   makeText("Visage différent de la fiche", "Face differs from the entry", "Rosto diferente da ficha"),
		fields: makeText("Diffère : %s", "Differs: %s", "Difere: %s"),
	},
	{
		result: resultMixed, side: Against,
		fields: makeText("Concorde ou diffère, selon la fiche ou la recherche : %s", "Agrees or differs, by entry or search: %s",
			"Concorda ou difere, conforme a ficha ou a pesquisa: %s"),
	},
	{
		result: watchlist.ResultStatedOtherwise, side: Against,
		fields: makeText("Diffère, sur sa seule parole : %s", "Differs, on the traveller's word alone: %s",
			"Difere, só pela palavra do viajante: %s"),
	},
	{
		result: watchlist.ResultPoorPhoto, side: Undecided,
		face: makeText("Photo médiocre : le visage ne tranche pas", "Poor photo: the face decides nothing",
			"Fotografia fraca: o rosto nada decide"),
	},
	{
		result: watchlist.ResultUndecided, side: Undecided,
		face: makeText("Le visage ne tranche pas", "The face decides nothing", "O rosto nada decide"),
	},
	{
		result: watchlist.ResultSame, side: For,
		face:   makeText("Visage très proche de la fiche", "Face very close to the entry", "Rosto muito próximo da ficha"),
		fields: makeText("Concorde : %s", "Agrees: %s", "Concorda: %s"),
	},
	{
		result: watchlist.ResultSimilar, side: For,
		face:   makeText("Visage assez proche, sans plus", "Face only fairly close", "Rosto apenas parecido"),
		fields: makeText("Proche : %s", "Similar: %s", "Semelhante: %s"),
	},
	{
		result: watchlist.ResultNotCompared, side: NotCompared,
		fields: makeText("Non comparé : %s", "Not compared: %s", "Não comparado: %s"),
	},
}

var (
	unrecordedText = makeText("Le détail de la recherche n'a pas été conservé", "The details of the search were not kept",
		"O detalhe da pesquisa não foi guardado")
	outdatedText = makeText("Données corrigées depuis la recherche : ces indices peuvent être dépassés",
		"Data corrected since the search: this evidence may be out of date",
		"Dados corrigidos desde a pesquisa: estes indícios podem estar desatualizados")
	otherFaceText  = makeText("un visage différent", "a different face", "um rosto diferente")
	otherBirthText = makeText("une autre date de naissance", "another date of birth", "outra data de nascimento")
	objectionText  = makeText("malgré %s", "despite %s", "apesar de %s")
	questionText   = makeText("Pourquoi confirmer %s ?", "Why do you confirm %s?", "Porque confirma %s?")
)

// Question returns what whoever confirms is asked, or the zero value.
func (e *Evidence) Question() watchlist.Advice {
	if e.Objection.French == "" {
		return watchlist.Advice{}
	}
	return fillText(questionText, e.Objection)
}

func wordEvidence(c *comparisons) (e Evidence) {
	kinds := map[watchlist.ComparisonResult][]watchlist.EvidenceKind{}
	var objections []watchlist.Advice
	for i, kind := range watchlist.ComparedKinds() {
		result := c.combineKind(i)
		kinds[result] = append(kinds[result], kind)
		differs := result == watchlist.ResultDifferent
		// A man's warrants may give him two births, but never two faces.
		if kind == watchlist.EvidenceFace && (differs || result == resultMixed) {
			objections = append(objections, otherFaceText)
		} else if kind == watchlist.EvidenceBirth && differs {
			objections = append(objections, otherBirthText)
		}
	}
	if len(objections) > 0 {
		e.Objection = fillText(objectionText, objections...)
	}
	if !c.isRecorded {
		delete(kinds, watchlist.ResultNotCompared)
	}
	e.Lines = wordResults(kinds, c.isOutdated)
	if !c.isRecorded {
		e.Lines = append(e.Lines, Line{Side: NotCompared, Text: unrecordedText})
	}
	if c.isOutdated {
		e.Lines = append(e.Lines, Line{Side: Undecided, Text: outdatedText})
	}
	return e
}

// wordResults words the kinds that have each result. The likeness to a photo that may have been the wrong one supports no lead.
func wordResults(kinds map[watchlist.ComparisonResult][]watchlist.EvidenceKind, isOutdated bool) (lines []Line) {
	for _, words := range resultWords {
		left := kinds[words.result]
		if len(left) > 0 && left[0] == watchlist.EvidenceFace && words.face.French != "" {
			line := Line{Side: words.side, Kinds: left[:1], Text: words.face}
			if isOutdated && line.Side == For {
				line.Side = Undecided
			}
			lines = append(lines, line)
			left = left[1:]
		}
		var names []watchlist.Advice
		for _, kind := range left {
			names = append(names, kindWords[kind])
		}
		if len(left) > 0 && words.fields.French != "" {
			lines = append(lines, Line{Side: words.side, Kinds: left, Text: fillText(words.fields, names...)})
		}
	}
	return lines
}
