package matcher

import (
	"math/rand/v2"
	"testing"

	"vigie/watchlist"
)

func nationalOf(c watchlist.Country) func(*watchlist.Entry) {
	return func(e *watchlist.Entry) { e.Nationalities, e.Sex = []watchlist.Country{c}, watchlist.SexMale }
}

// fillNationals is fill with the nationalities in turn.
func (d *desk) fillNationals(r *rand.Rand, n int, nationalities ...watchlist.Country) {
	for i := range n {
		full, date := drawPerson(r)
		d.list(full, date[:[]int{10, 10, 10, 4, 4, 0}[r.IntN(6)]], nationalOf(nationalities[i%len(nationalities)]))
	}
}

// listReferred tells which of the same strangers are referred with a passport.
func (d *desk) listReferred(nationality watchlist.Country, strangers int) map[int]bool {
	r, referred := rand.New(rand.NewPCG(5, 5)), map[int]bool{}
	for i := range strangers {
		full, date := drawPerson(r)
		if d.check(full, date, holder{nationality: nationality}.showPassport).Outcome == watchlist.OutcomeRefer {
			referred[i] = true
		}
	}
	return referred
}

// TestLawOfDistantEntries: listing people who resemble nobody here refers nobody who passed before.
func TestLawOfDistantEntries(t *testing.T) {
	r := rand.New(rand.NewPCG(4, 4))
	drawWord := func() (word string) {
		for range 4 {
			word += []string{"vrz", "xio", "pru", "zhe", "ksy", "orv"}[r.IntN(6)]
		}
		return word
	}
	d := newDesk(t)
	d.fillNationals(r, 600, "SEN", "SEN", "SEN", "MLI", "GMB")
	before := map[watchlist.Country]map[int]bool{}
	for _, nationality := range []watchlist.Country{"SEN", "GMB", ""} {
		before[nationality] = d.listReferred(nationality, 600)
	}
	kinds := []func(*watchlist.Entry){
		nationalOf("PER"), nationalOf("NGA"), func(*watchlist.Entry) {},
		func(e *watchlist.Entry) { e.Source = watchlist.Source{Format: "un", ID: string(e.ID)} },
	}
	for i := range 2000 {
		_, date := drawPerson(r)
		d.list(drawWord()+" "+drawWord()+" "+drawWord(), "194"+date[3:], kinds[i%len(kinds)])
	}
	for nationality, earlier := range before {
		for stranger := range d.listReferred(nationality, 600) {
			if !earlier[stranger] {
				t.Errorf("stranger %d of %q is referred only beside the distant entries", stranger, nationality)
			}
		}
	}
}

func TestBudgetHoldsForEachNationality(t *testing.T) {
	const strangers = 1500
	d := newDesk(t)
	d.fillNationals(rand.New(rand.NewPCG(3, 3)), 1200, "SEN", "SEN", "SEN", "SEN", "MLI", "CIV")
	wanted := d.list("Gorgui Tendeng", "1984", nationalOf("SEN"))
	for _, nationality := range []watchlist.Country{"SEN", "MLI", "CIV", "GNB"} {
		if n := len(d.listReferred(nationality, strangers)); n > strangers*15/1000 {
			t.Errorf("%s: %d of %d strangers are referred", nationality, n, strangers)
		}
		if !reachesSecondLine(d.check("Gorgui Tendeng", "1984-05-06", holder{nationality: nationality}.showPassport), wanted) {
			t.Errorf("a passport of %s is a way through", nationality)
		}
	}
}

func TestRecordsThatDiffer(t *testing.T) {
	for _, c := range []struct {
		what, listed, listedDate, shown, date string
		nationality                           watchlist.Country
		isFound                               bool
	}{
		{"his other given name", "Wenceslas Tiendrebo", "1985-03-21", "Prosper Tiendrebo", "1985-03-21", "BFA", true},
		{"a cousin of his year", "Wenceslas Tiendrebo", "1985", "Prosper Tiendrebo", "1985-03-21", "BFA", false},
		{"a register's default day", "Wenceslas Tiendrebo", "1985-01-01", "Prosper Tiendrebo", "1985-01-01", "BFA", false},
		{"a twin with a usual name", "Moussa Tiendrebo", "1985-03-21", "Ibrahima Tiendrebo", "1985-03-21", "BFA", false},
		{"a twin by custom", "Taiwo Ogunlewe", "1985-03-21", "Kehinde Ogunlewe", "1985-03-21", "NGA", false},
		{"a rare name, three years off", "Wenceslas Tiendrebo", "1985-03-21", "Wenceslas Tiendrebo", "1988-07-02", "BFA", true},
		{"a rare name, eight years off", "Wenceslas Tiendrebo", "1985-03-21", "Wenceslas Tiendrebo", "1993-07-02", "BFA", false},
		{"a name that may be common far away", "Piotr Kowalski", "1985-03-21", "Piotr Kowalski", "1988-07-02", "POL", false},
		{"two spellings with one date", "Mamadou Guèye", "1985-03-21", "Momodou Gaye", "1985-03-21", "SEN", true},
	} {
		d := newDesk(t)
		e := d.list(c.listed, c.listedDate, nationalOf(c.nationality))
		if got := reachesSecondLine(d.check(c.shown, c.date, holder{nationality: c.nationality}.showPassport), e); got != c.isFound {
			t.Errorf("%s: found is %v", c.what, got)
		}
	}
}

func TestSpellingCountsWithoutADate(t *testing.T) {
	for date, counts := range map[string]bool{"": true, "1985": false} {
		d := newDesk(t)
		d.list("Gorgui Guèye", date)
		weigh := func(name string) float64 { return d.check(name, "1985-03-21").Candidates[0].LogOdds }
		if same, other := weigh("GORGUI GUEYE"), weigh("Gorgui Gaye"); (same > other) != counts {
			t.Errorf("listed with %q: %.2f as spelt, %.2f respelt", date, same, other)
		}
	}
}
