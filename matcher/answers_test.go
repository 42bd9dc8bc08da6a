package matcher

import (
	"errors"
	"math/rand/v2"
	"testing"

	"vigie/watchlist"
)

func cannotAnswer(codes ...string) func(*watchlist.Probe) {
	return func(p *watchlist.Probe) { p.CannotAnswer = append(p.CannotAnswer, codes...) }
}

func readFromDocument(p *watchlist.Probe) {
	p.FromDocument = []watchlist.EvidenceKind{watchlist.EvidenceParents, watchlist.EvidenceBirthPlace}
}

func TestWordTakesNothingBack(t *testing.T) {
	d := newDesk(t)
	d.list("Moussa NDIAYE", "1983", childOf("Saliou Ndiaye", "Rokhaya Seck"))
	d.list("Abdoulaye FALL", "1988-01-01", childOf("Momar Fall", "Kiné Sow"))
	pictured := d.list("Mamadou DIALLO", "", d.photo(0.45), childOf("Alpha", "Kadiatou Barry"))
	plain := d.list("Moussa DIOP", "", childOf("Alpha", "Kadiatou Barry"))
	lies := namesParents("Daouda", "Bintou Faye")

	lead := d.check("Moussa Ndiaye", "1983-05-17", lies)
	d.wantAsked("a year and false parents", lead, "refer 1:possible")
	if line := findLine(lead.Candidates[0].Evidence, watchlist.EvidenceParents); line.LLR >= 0 || line.Params[paramStated] == "" {
		t.Errorf("the second line does not see a stated disagreement: %+v", line)
	}
	d.wantAsked("a default date and false parents", d.check("Abdoulaye Fall", "1988-01-01", lies), "refer 2:possible")
	d.wantAsked("other parents in a document", d.check("Moussa Ndiaye", "1983-05-17", lies, readFromDocument), "none")
	d.wantAsked("a lie spares nobody the photo", d.check("Mamadou Diallo", "1984-05-17", lies), "need_more photo_of_traveller")
	d.wantAsked("nor undoes it", d.check("Mamadou Diallo", "1984-05-17", lies, photographed), "refer 3:possible")

	forecast := d.matcher.ForecastAlerts()
	if forecast(plain).ReliesOnWord {
		t.Errorf("while the budget has room: %+v", forecast(plain))
	}
	d.fill(rand.New(rand.NewPCG(3, 3)), 600)
	d.wantAsked("too common a name for that list", d.check("Moussa Diop", "1950-05-17", lies), "none")
	forecast = d.matcher.ForecastAlerts()
	if forecast(pictured).ReliesOnWord || !forecast(plain).ReliesOnWord {
		t.Errorf("with a photo %+v, without %+v", forecast(pictured), forecast(plain))
	}
}

func TestNoAnswerClearsNobody(t *testing.T) {
	d := newDesk(t)
	d.list("Moussa DIOP", "", childOf("Alpha", "Kadiatou BARRY"))
	d.list("Mamadou DIALLO", "", childOf("Alpha", "inconnue"))
	d.list("Ibrahima NDIAYE", "", childOf("NSP", "-"))
	const date, again = "1984-05-17", "need_more parents_of_traveller"
	for _, text := range []string{"inconnu", "X", "NSP", "-", "ne sait pas", "Diop", "X DIOP"} {
		d.wantAsked(text, d.check("Moussa Diop", date, namesParents(text, text)), again)
	}
	d.wantAsked("one known parent", d.check("Moussa Diop", date, namesParents("NSP", "Kadiatou Barry")), "refer 1:strong")
	d.wantAsked("one other parent", d.check("Moussa Diop", date, namesParents("NSP", "Awa Seck"), readFromDocument), "none")
	d.wantAsked("the parent that the entry lacks", d.check("Mamadou Diallo", date, namesParents("", "Awa Seck")), again)
	d.wantAsked("placeholders in an entry", d.check("Ibrahima Ndiaye", date), "refer 3:weak")
	d.wantAsked("two placeholders do not agree", d.check("Ibrahima Ndiaye", date, namesParents("NSP", "-")), "refer 3:weak")
}

func TestWithheldParentLeavesANamesakeUnsettled(t *testing.T) {
	d := newDesk(t)
	d.list("Mamadou DIALLO", "1980", childOf("Mamadou", "Kadiatou BARRY"))
	lead := d.check("Mamadou Diallo", "1984-05-17", namesParents("Mamadou", "inconnue"))
	d.wantAsked("the father's common name alone", lead, "refer 1:weak")
}

func TestCannotAnswer(t *testing.T) {
	d := newDesk(t)
	e := d.list("Mamadou DIALLO", "", d.photo(0), childOf("Alpha", "Kadiatou BARRY"))
	d.list("Moussa DIOP", "1979-08-23")
	const date = "1984-05-17"
	noPhoto, noParents := cannotAnswer(watchlist.SettlePhotoOfTraveller), cannotAnswer(watchlist.SettleParentsOfTraveller)

	d.wantAsked("the photo comes first", d.check("Mamadou Diallo", date), "need_more photo_of_traveller parents_of_traveller")
	d.wantAsked("the next question", d.check("Mamadou Diallo", date, noPhoto), "need_more parents_of_traveller")
	d.wantAsked("which a document answers", d.check("Mamadou Diallo", date, noPhoto, namesParents("Ousmane", ""), readFromDocument), "none")
	d.wantAsked("a word replaces no photo", d.check("Mamadou Diallo", date, noPhoto, namesParents("Ousmane", "")), "refer 1:weak")
	d.wantAsked("another face settles it", d.check("Mamadou Diallo", date, noParents, photographed), "none")
	lead := d.check("Mamadou Diallo", date, noPhoto, noParents)
	d.wantAsked("after the last question", lead, "refer 1:weak")
	if c := lead.Candidates[0]; !c.Unsettled || c.AboveThreshold || lead.Decision.RuledOut != 0 {
		t.Errorf("unsettled %v, above the threshold %v, ruled out %d", c.Unsettled, c.AboveThreshold, lead.Decision.RuledOut)
	}
	d.wantAsked("no papers", d.check("Moussa Diop", "", cannotAnswer(questionOrder...)), "not_checked")
	d.wantAsked("no papers and no namesake", d.check("Awa Seck", "", cannotAnswer(questionOrder...)), "none")
	e.Action = watchlist.ActionDiscreetCheck
	d.wantAsked("a discreet entry", d.check("Mamadou Diallo", date, noPhoto, noParents), "none")

	_, err := d.matcher.Match(t.Context(), watchlist.Probe{
		Names: e.Names, Purpose: watchlist.PurposeTest, Reason: "test",
		CannotAnswer: []string{"father"}, FromDocument: []watchlist.EvidenceKind{"face"},
	})
	var invalid watchlist.ValidationError
	if !errors.As(err, &invalid) || len(invalid) != 2 {
		t.Errorf("unknown codes: %v", err)
	}
}

func TestMildDisagreementIsAskedAbout(t *testing.T) {
	d := newDesk(t)
	parents := childOf("Alpha", "Kadiatou BARRY")
	d.list("Mamadou DIALLO", "", parents, func(e *watchlist.Entry) { e.Nationalities = []watchlist.Country{"SEN"} })
	d.list("Moussa DIOP", "1980", parents)
	const asks = "need_more parents_of_traveller"
	d.wantAsked("a neighbour's passport", d.check("Mamadou Diallo", "1984-05-17", func(p *watchlist.Probe) { p.Nationality = "GMB" }), asks)
	d.wantAsked("three years off", d.check("Moussa Diop", "1983-05-17"), asks)
	d.wantAsked("nine years off", d.check("Moussa Diop", "1989-05-17"), "none")
}

func TestLeadSaysWhenTheFaceRuledSomebodyOut(t *testing.T) {
	d := newDesk(t)
	d.list("Moussa CISSE", "1980", d.photo(0.05))
	d.list("Ibrahima DIOP", "1950-03-04")
	for name, want := range map[string]int{"Moussa Cissé": 1, "Ibrahima Diop": 0} {
		lead := d.check(name, "1980-05-12", photographed)
		if lead.RuledOutByFace != want || lead.Decision.RuledOut != 1 {
			t.Errorf("%s: by the face: %d, ruled out: %d", name, lead.RuledOutByFace, lead.Decision.RuledOut)
		}
	}
}
