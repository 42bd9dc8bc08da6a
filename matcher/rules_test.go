package matcher

import (
	"math/rand/v2"
	"testing"

	"vigie/watchlist"
)

func wantRule(t *testing.T, lead *watchlist.Lead, want watchlist.ReferralRule) {
	t.Helper()
	if len(lead.Candidates) != 1 || lead.Candidates[0].Rule != want || want.Describe().Portuguese == "" {
		t.Errorf("want one candidate by the rule %s: %s %+v", want, lead.Outcome, lead.Candidates)
	}
}

func TestALeadSaysWhichRuleReferredIt(t *testing.T) {
	d := newDesk(t)
	d.list("Tekleab WOLDEZGHI", "1980-05-06", func(e *watchlist.Entry) { e.Documents = passport("A01234567", "SEN") })
	pictured := d.list("Mamadou DIALLO", "", d.photo(0))
	d.list("Ousmane SARR", "")
	withPassport := func(p *watchlist.Probe) { p.Documents = passport("A01234567", "SEN") }

	wantRule(t, d.check("Tekleab Woldezghi", "1980-05-06", withPassport), watchlist.RuleSameDocument)
	wantRule(t, d.check("Tekleab Woldezghi", "1980-05-06"), watchlist.RuleNameAndBirth)
	wantRule(t, d.check("Tekleab Woldezghi", "1980-06-05"), watchlist.RuleAllEvidence)
	wantRule(t, d.check("Ousmane Sarr", "1984-05-17"), watchlist.RuleExactName)
	wantRule(t, d.check("Mamadou Diallo", "1984-05-17", cannotAnswer(watchlist.SettlePhotoOfTraveller)), watchlist.RuleUnanswered)
	d.faces[pictured.ID] = 0.9
	wantRule(t, d.check("", "", photographed), watchlist.RuleFace)
}

func TestAWaitingNamesakeComesBeforeThoseWhoAreAsked(t *testing.T) {
	d := newDesk(t)
	for range 3 {
		d.list("Ousmane SARR", "", d.photo(0))
	}
	waiting := d.list("Ousmane SARR", "")
	lead := d.check("Ousmane Sarr", "1984-05-17")
	if len(lead.Questioned) != 4 || lead.Questioned[0].Entry != waiting || !lead.Questioned[0].Unsettled {
		t.Errorf("%s, and open stay %+v", lead.Outcome, lead.Questioned)
	}
}

func TestAWomanUnderAnotherSurnameIsAsked(t *testing.T) {
	d := newDesk(t)
	d.list("Aminata DIALLO", "1987-03-14", func(e *watchlist.Entry) { e.Sex, e.Births[0].Place = watchlist.SexFemale, "Kaolack" })
	d.fill(rand.New(rand.NewPCG(3, 3)), 1500)
	bornIn := func(place string) func(*watchlist.Probe) {
		return func(p *watchlist.Probe) { p.Birth.Place = place }
	}
	const name, date = "Aminata Tendeng", "1987-03-14"
	d.wantAsked("without a place", d.check(name, date), "need_more birthplace_of_traveller")
	d.wantAsked("born elsewhere", d.check(name, date, bornIn("Podor")), "none")
	d.wantAsked("born on another day", d.check(name, "1987-08-20"), "none")
	d.wantAsked("a man", d.check(name, date, func(p *watchlist.Probe) { p.Sex = watchlist.SexMale }), "none")
	wantRule(t, d.check(name, date, bornIn("Kaolack")), watchlist.RuleOtherSurname)
	wantRule(t, d.check(name, date, cannotAnswer(watchlist.SettleBirthPlaceOfTraveller)), watchlist.RuleUnanswered)
}
