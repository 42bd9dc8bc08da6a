package matcher

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"vigie/watchlist"
)

// reachesSecondLineInTheEnd plays a traveller who says that he cannot answer whatever the probe leaves open, and reports whether the
// second line hears of an entry.
func (d *desk) reachesSecondLineInTheEnd(e *watchlist.Entry, date string, changes ...func(*watchlist.Probe)) bool {
	var unanswered []string
	changes = append(slices.Clip(changes), listAll, func(p *watchlist.Probe) { p.CannotAnswer = unanswered })
	for {
		lead := d.check(e.Names[0].Full, date, changes...)
		if len(lead.AskFor) == 0 {
			return reachesSecondLine(&watchlist.Lead{Candidates: slices.Concat(lead.Candidates, lead.Withheld)}, e)
		}
		for _, question := range lead.AskFor {
			unanswered = append(unanswered, question.Code)
		}
	}
}

// drawStatement gives what a traveller says of his parents and place of birth: of each the truth, a lie, or nothing.
func drawStatement(r *rand.Rand, truth watchlist.Parents) (said watchlist.Parents, place string) {
	pick := func(choices ...string) string { return choices[r.IntN(len(choices))] }
	said = watchlist.Parents{Father: pick(truth.Father, "Wenceslas", "Wenceslas", ""), Mother: pick(truth.Mother, "Perpetua Vamzoli", "")}
	return said, pick("Kaolack", "Podor", "Podor", "")
}

// TestLawAWordMakesNoEntryEasierToEvade: whom an entry without parents and place of birth sends to the second line, the same entry
// with them sends there too, whatever he says of them.
func TestLawAWordMakesNoEntryEasierToEvade(t *testing.T) {
	for _, others := range []int{0, 60, 600} {
		t.Run(fmt.Sprint(others, " other entries"), func(t *testing.T) {
			r := rand.New(rand.NewPCG(2027, uint64(others)))
			d, tried := newDesk(t), 0
			d.fill(r, others)
			for range 160 {
				full, date := drawPerson(r)
				e := d.list(full, date[:[]int{0, 0, 4, 10}[r.IntN(4)]], func(e *watchlist.Entry) {
					e.Nationalities = [][]watchlist.Country{nil, {"SEN"}, {"MLI"}}[r.IntN(3)]
					e.Action = []watchlist.Action{watchlist.ActionArrest, watchlist.ActionArrest, watchlist.ActionDiscreetCheck}[r.IntN(3)]
					if r.IntN(4) == 0 {
						d.photo(0)(e)
					}
				})
				if r.IntN(3) == 0 {
					_, date = drawPerson(r)
				}
				nationality := []watchlist.Country{"", "SEN"}[r.IntN(2)]
				showPapers := func(p *watchlist.Probe) { p.Nationality, p.Documents = nationality, passport("K48151623", "SEN") }
				if !d.reachesSecondLineInTheEnd(e, date, showPapers) {
					continue
				}
				tried++
				// The entry is not indexed again, so both forms of it meet the same thresholds.
				truth := watchlist.Parents{Father: "Alpha", Mother: "Kadiatou BARRY"}
				details := 1 + r.IntN(3)
				if details&1 != 0 || len(e.Births) == 0 {
					e.Parents = truth
				}
				if details&2 != 0 && len(e.Births) > 0 {
					e.Births[0].Place = "Kaolack"
				}
				for range 6 {
					parents, place := drawStatement(r, truth)
					say := func(p *watchlist.Probe) { p.Parents, p.Birth.Place = parents, place }
					if !d.reachesSecondLineInTheEnd(e, date, showPapers, say) {
						t.Errorf("%s %v for %s: born %s, he passes by saying %v and %q", full, e.Births, e.Action, date, parents, place)
					}
				}
			}
			if tried < 30 {
				t.Errorf("only %d entries refer their person", tried)
			}
		})
	}
}

// TestHonestNamesakesKeepToTheBudget: a stranger's true parents are other parents, so under the law above the budget must count him.
func TestHonestNamesakesKeepToTheBudget(t *testing.T) {
	const strangers = 1000
	countReferred := func(size int, details ...func(*watchlist.Entry)) (referred int) {
		r := rand.New(rand.NewPCG(5, uint64(size)))
		d := newDesk(t)
		for range size {
			full, _ := drawPerson(r)
			d.list(full, "", details...)
		}
		for range strangers {
			full, date := drawPerson(r)
			if d.check(full, date, namesParents("Wenceslas", "Perpetua Vamzoli")).Outcome == watchlist.OutcomeRefer {
				referred++
			}
		}
		return referred
	}
	for _, size := range []int{30, 300} {
		bare, detailed := countReferred(size), countReferred(size, childOf("Alpha", "Kadiatou BARRY"))
		if detailed > bare+strangers/200 {
			t.Errorf("%d entries: %d strangers are referred, and %d if the entries name no parents", size, detailed, bare)
		}
	}
}
