package matcher

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"vigie/watchlist"
)

// asked gives a lead's outcome, candidates and questions in one line.
func asked(lead *watchlist.Lead) string {
	words := append([]string{string(lead.Outcome)}, strings.Fields(summary(lead))...)
	for _, s := range lead.AskFor {
		words = append(words, s.Code)
	}
	return strings.Join(words, " ")
}

func (d *desk) wantAsked(what string, lead *watchlist.Lead, want string) {
	d.t.Helper()
	if got := asked(lead); got != want {
		d.t.Errorf("%s: %q, want %q", what, got, want)
	}
}

func childOf(father, mother string) func(*watchlist.Entry) {
	return func(e *watchlist.Entry) { e.Parents = watchlist.Parents{Father: father, Mother: mother} }
}

func namesParents(father, mother string) func(*watchlist.Probe) {
	return func(p *watchlist.Probe) { p.Parents = watchlist.Parents{Father: father, Mother: mother} }
}

func TestQuestionSettlesANamesake(t *testing.T) {
	d := newDesk(t)
	pictured := d.list("Mamadou DIALLO", "", d.photo(0.45))
	d.list("Moussa DIOP", "", childOf("Alpha", "Kadiatou BARRY"))
	d.list("Ibrahima NDIAYE", "")
	const date = "1984-05-17"

	d.wantAsked("an entry with a photo", d.check("Mamadou Diallo", date), "need_more photo_of_traveller")
	d.wantAsked("a face too little alike to pass alone", d.check("Mamadou Diallo", date, photographed), "refer 1:possible")
	d.faces[pictured.ID] = 0.25
	d.wantAsked("another face", d.check("Mamadou Diallo", date, photographed), "none")

	d.wantAsked("an entry with parents", d.check("Moussa Diop", date), "need_more parents_of_traveller")
	d.wantAsked("a photo does not answer that", d.check("Moussa Diop", date, photographed), "need_more parents_of_traveller")
	d.wantAsked("the same parents", d.check("Moussa Diop", date, namesParents("Alfa Diop", "Kadjatou Bary")), "refer 2:strong")
	d.wantAsked("other parents", d.check("Moussa Diop", date, namesParents("Ousmane", "Awa Seck")), "refer 2:weak")
	d.wantAsked("in a document", d.check("Moussa Diop", date, namesParents("Ousmane", "Awa Seck"), readFromDocument), "none")

	d.wantAsked("an entry that can use no answer", d.check("Ibrahima Ndiaye", date), "refer 3:weak")
	d.wantAsked("nor a date of birth", d.check("Ibrahima Ndiaye", ""), "refer 3:weak")
	pictured.Sex = "M"
	d.wantAsked("papers that disagree", d.check("Mamadou Diallo", date, func(p *watchlist.Probe) { p.Sex = "F" }), "none")
}

func TestPlaceOfBirthIsAskedForWhenItWouldTell(t *testing.T) {
	d := newDesk(t)
	d.list("Mamadou DIALLO", "1984", func(e *watchlist.Entry) { e.Births[0].Place = "Labé" })
	bornIn := func(place string) func(*watchlist.Probe) { return func(p *watchlist.Probe) { p.Birth.Place = place } }
	d.wantAsked("a year beside the listed one", d.check("Mamadou Diallo", "1985-05-17"), "need_more birthplace_of_traveller")
	d.wantAsked("the same place", d.check("Mamadou Diallo", "1985-05-17", bornIn("Labe")), "refer 1:possible")
	d.wantAsked("another place", d.check("Mamadou Diallo", "1985-05-17", bornIn("Dakar")), "none")
}

func TestIncompletePapersAreAskedForWhatEntriesHave(t *testing.T) {
	d := newDesk(t)
	d.list("Mamadou DIALLO", "1979-08-23")
	d.list("Mamadou DIALLO", "1955-02-11", childOf("Alpha", ""))
	d.list("Moussa DIOP", "", func(e *watchlist.Entry) { e.Documents = passport("A01234567", "SEN") })
	d.wantAsked("a common name alone", d.check("Mamadou Diallo", ""), "need_more birth_of_traveller parents_of_traveller")
	d.wantAsked("the second line sees the namesakes", d.check("Mamadou Diallo", "", func(p *watchlist.Probe) { p.FirstLine = false }),
		"need_more 1:weak 2:weak birth_of_traveller parents_of_traveller")
	d.wantAsked("so does a program", d.check("Mamadou Diallo", "", func(p *watchlist.Probe) { p.Program = true }),
		"need_more 1:weak 2:weak birth_of_traveller parents_of_traveller")
	d.wantAsked("and a year: never strong", d.check("Mamadou Diallo", "1979"), "refer 1:possible")
	d.wantAsked("a year nearby", d.check("Mamadou Diallo", "1983"), "need_more birth_of_traveller")
	d.wantAsked("a year decades off", d.check("Mamadou Diallo", "2005"), "none")
	d.wantAsked("papers that give the year alone", d.check("Mamadou Diallo", "1983", func(p *watchlist.Probe) {
		p.Documents = passport("B7654321", "GIN")
	}), "none")
	d.wantAsked("an entry with a document", d.check("Moussa Diop", "1983-04-05"), "need_more document_of_traveller")
	d.wantAsked("nobody of that name", d.check("Awa Seck", ""), "none")
}

func TestHiddenEntriesRaiseNoQuestion(t *testing.T) {
	d := newDesk(t)
	e := d.list("Mamadou DIALLO", "", d.photo(0.4), childOf("Alpha", "Kadiatou BARRY"))
	for what, hide := range map[string]func(*watchlist.Probe){
		"withheld": func(p *watchlist.Probe) { p.Hidden = func(*watchlist.Entry) bool { return true } },
		"discreet": func(*watchlist.Probe) { e.Action = watchlist.ActionDiscreetCheck },
	} {
		e.Action = watchlist.ActionLocate
		lead, other := d.check("Mamadou Diallo", "1984-05-17", hide), d.check("Awa Seck", "1984-05-17", hide)
		lead.Stages, other.Stages = nil, nil
		if diff := cmp.Diff(other, lead); diff != "" {
			t.Errorf("%s: the first line can tell: %s", what, diff)
		}
	}
}

func TestQuestionsKeepToTheirBudget(t *testing.T) {
	const strangers = 1500
	r := rand.New(rand.NewPCG(4, 4))
	d := newDesk(t)
	d.fill(r, 1700)
	for range 300 {
		full, _ := drawPerson(r)
		d.list(full, "", childOf("Alpha", "Kadiatou BARRY"))
	}
	for _, budget := range []float64{0, 0.03, 0.1} {
		d.matcher.c.TargetAskRate = budget
		questions := 0
		for range strangers {
			if d.check(drawPerson(r)).Outcome == watchlist.OutcomeNeedMore {
				questions++
			}
		}
		if rate := float64(questions) / strangers; rate > 1.3*budget || rate < budget/3 {
			t.Errorf("budget %v: %.1f %% of strangers are asked", budget, 100*rate)
		}
	}
}

// drawEntry lists a person of whom the list knows a random part, and returns the full date of birth and the parents.
func (d *desk) drawEntry(r *rand.Rand) (e *watchlist.Entry, date string, parents watchlist.Parents) {
	full, date := drawPerson(r)
	parents.Father, _ = drawPerson(r)
	parents.Mother, _ = drawPerson(r)
	if r.IntN(10) == 0 {
		date = date[:4] + "-01-01"
	}
	return d.list(full, date[:[]int{10, 4, 0}[r.IntN(3)]], func(e *watchlist.Entry) {
		e.Nationalities = []watchlist.Country{"SEN", "SEN", "GIN"}[r.IntN(3):][:r.IntN(2)]
		if r.IntN(4) == 0 {
			// From a poor photo of the person, which is not yet clearly another's, to one that is rather alike.
			d.photo(0.11 + 0.35*r.Float64())(e)
		}
		if r.IntN(4) == 0 {
			e.Parents = parents
		}
		if r.IntN(4) == 0 {
			e.Documents = passport(fmt.Sprintf("A%08d", r.IntN(1e8)), "SEN")
		}
		if len(e.Births) > 0 && r.IntN(4) == 0 {
			e.Births[0].Place = "Pikine"
		}
		if r.IntN(2) == 0 {
			e.Sex = "M"
		}
	}), date, parents
}

// steep is a calibration whose false match rates fit its LLRs: both change tenfold with a tenth of the score.
type steep struct{ fakeCalibration }

func (steep) FMR(score float64) float64 { return min(1, math.Pow(10, 2-10*score)) }

// TestTrueInformationHidesNobody: whoever is shown or asked about by their papers still is with a photo, their parents
// or a place of birth; and the forecast never promises more than those papers get.
func TestTrueInformationHidesNobody(t *testing.T) {
	for seed := range uint64(4) {
		r := rand.New(rand.NewPCG(seed, 5))
		d := newDesk(t, func(c *Config) { c.Calibration = steep{c.Calibration.(fakeCalibration)} })
		var entries []*watchlist.Entry
		var dates []string
		var parents []watchlist.Parents
		for range 30 << (2 * min(seed, 2)) {
			e, date, p := d.drawEntry(r)
			entries, dates, parents = append(entries, e), append(dates, date), append(parents, p)
		}
		forecast, shown := d.matcher.ForecastAlerts(), 0
		for i, e := range entries[:min(len(entries), 120)] {
			papers := func(p *watchlist.Probe) {
				p.Documents, p.Nationality, p.Limit = passport("B7654321", "SEN"), append(e.Nationalities, "MLI")[0], 50
				p.Hidden = func(other *watchlist.Entry) bool { return other.ID != e.ID }
			}
			alone := d.check(e.Names[0].Full, dates[i], papers).Outcome
			when := forecast(e).When
			if when == watchlist.AlertsAlways && alone != watchlist.OutcomeRefer || !when.Indistinct() && alone == watchlist.OutcomeNone {
				t.Errorf("seed %d, entry %d alerts %s, and its papers get %s", seed, i, when, alone)
			}
			if alone == watchlist.OutcomeRefer {
				shown++
			}
			for what, add := range map[string]func(*watchlist.Probe){
				"a photo":        photographed,
				"the parents":    namesParents(parents[i].Father, parents[i].Mother),
				"a guardian too": namesParents(parents[i].Father, "Marième Wone"),
				"the district":   func(p *watchlist.Probe) { p.Birth.Place = "Dakar" },
			} {
				if more := d.check(e.Names[0].Full, dates[i], papers, add).Outcome; alone == watchlist.OutcomeRefer && more != alone {
					t.Errorf("seed %d, entry %d: referred by the papers, %s with %s", seed, i, more, what)
				}
			}
		}
		if shown < 10 {
			t.Errorf("seed %d: only %d persons were shown by their papers", seed, shown)
		}
	}
}

func TestAlertConditions(t *testing.T) {
	d := newDesk(t)
	discreet := func(e *watchlist.Entry) { e.Action = watchlist.ActionDiscreetCheck }
	withPassport := func(e *watchlist.Entry) { e.Documents = passport("A01234567", "SEN") }
	anyway := func(e *watchlist.Entry) {
		e.AlertOverride = &watchlist.AlertOverride{ProposedBy: "a", ProposedAt: 1, ApprovedBy: "b", ApprovedAt: 2}
	}
	const all = " birth_of_listed photo_of_listed parents_of_listed"
	for want, e := range map[string]*watchlist.Entry{
		"always":                d.list("Evaristo ZABALETA", ""),
		"after_question":        d.list("Ibrahima NDIAYE", "", d.photo(0)),
		"with_document" + all:   d.list("Amadou BA", "", withPassport),
		"never" + all:           d.list("Mamadou DIALLO", ""),
		"always" + all:          d.list("Moussa DIOP", "", anyway),
		"never birth_of_listed": d.list("Ousmane FALL", "", d.photo(0), discreet),
	} {
		forecast := d.matcher.ForecastAlerts()(e)
		got := string(forecast.When)
		for _, s := range forecast.ToAdd {
			got += " " + s.Code
		}
		if got != want || !slices.Equal(forecast.ToAdd, d.matcher.ToAdd(e)) {
			t.Errorf("%s: %q, want %q", e.Names[0].Full, got, want)
		}
	}
}

func TestOwnEntriesKeepHalfOfEachBudget(t *testing.T) {
	for what, foreign := range map[string]func(*watchlist.Entry){
		"a public list": func(e *watchlist.Entry) { e.Source = watchlist.Source{Format: "un", ID: string(e.ID)} },
		"a partner":     func(e *watchlist.Entry) { e.ID = "MLI" + e.ID[3:] },
	} {
		r := rand.New(rand.NewPCG(6, 6))
		d := newDesk(t, func(c *Config) { c.TargetAskRate /= predictedQuestions })
		parents := childOf("Alpha", "Kadiatou BARRY")
		var own []*watchlist.Entry
		for range 40 {
			full, _ := drawPerson(r)
			own = append(own, d.list(full, "", parents))
		}
		for range 3000 {
			full, _ := drawPerson(r)
			d.list(full, "", parents, foreign)
		}
		list, shape := d.biographics.Makeup(), probeShape{birth: watchlist.BirthByDay, nationality: "SEN", document: true}
		got := d.matcher.budgetsFor(list, shape)
		half := d.matcher.spendBudgets(list, budgetKey{shape: shape, alerts: 0.005, questions: 0.05}).alone
		if got.own != half || got.foreign.ask <= got.own.ask || got.spent > 0.01 {
			t.Errorf("beside %s: %+v; half of each budget buys %+v", what, got, half)
		}
		forecast, alerting := d.matcher.ForecastAlerts(), 0
		for _, e := range own {
			if f := forecast(e); !f.When.Indistinct() {
				alerting++
			} else if !f.Displaced {
				t.Errorf("beside %s: an entry that would alert alone is %+v", what, f)
			}
		}
		if alerting < 30 {
			t.Errorf("beside %s: %d of %d own entries alert", what, alerting, len(own))
		}
	}
}

// TestBudgetHoldsForAMinority: a few entries of a people who share a few names, which no table knows.
func TestBudgetHoldsForAMinority(t *testing.T) {
	given := strings.Fields("Abebe Tesfaye Girma Mulugeta Berhanu Getachew Yohannes Tadesse Dawit Fikru Hailu Mesfin Negash Tilahun Sisay")
	family := strings.Fields("Bekele Kebede Alemayehu Desta Assefa Mengistu Tsegaye Worku " +
		"Shiferaw Demissie Ayele Teshome Legesse Yilma Gizaw")
	r := rand.New(rand.NewPCG(7, 7))
	draw := func() (full, date string) {
		_, date = drawPerson(r)
		return given[r.IntN(len(given))] + " " + family[r.IntN(len(family))], date
	}
	d := newDesk(t)
	for i := range 1000 {
		full, date := drawPerson(r)
		nationality := watchlist.Country("SEN")
		if i%10 == 0 {
			full, date = draw()
			nationality = "ETH"
		}
		d.list(full, date[:[]int{10, 10, 10, 4, 4, 0}[r.IntN(6)]], func(e *watchlist.Entry) { e.Nationalities = []watchlist.Country{nationality} })
	}
	const strangers = 1000
	referred := 0
	for range strangers {
		full, date := draw()
		if d.check(full, date, func(p *watchlist.Probe) { p.Nationality = "ETH" }).Outcome == watchlist.OutcomeRefer {
			referred++
		}
	}
	if referred > strangers*3/100 {
		t.Errorf("%d of %d strangers of the minority are referred", referred, strangers)
	}
}

func TestAgreeingPapersKeepTheirQuestions(t *testing.T) {
	var all, agreeing prediction
	all[answerParents], agreeing[answerParents] = new(histogram), new(histogram)
	for bin := binOf(1); bin < binOf(4); bin++ {
		all[answerParents][bin], agreeing[answerParents][bin] = 4, 2
	}
	short := limits{refer: 4, ask: 3}
	short.divideQuestions(all, agreeing)
	if short.ask != leastToPrefer || short.askDisagreeing != 3.6 {
		t.Errorf("a short budget gives %+v", short)
	}
	ample := limits{refer: 4, ask: leastToAsk}
	ample.divideQuestions(all, agreeing)
	if ample.ask != leastToAsk || ample.askDisagreeing != leastToAsk {
		t.Errorf("an ample budget gives %+v", ample)
	}
}
