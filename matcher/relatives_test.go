package matcher

import (
	"math/rand/v2"
	"testing"

	"vigie/watchlist"
)

func TestFamilies(t *testing.T) {
	const (
		none, refer, ask = watchlist.OutcomeNone, watchlist.OutcomeRefer, watchlist.OutcomeNeedMore
		day, otherDay    = "1982-03-19", "1989-11-21"
	)
	// The outcomes are for the papers alone, and with the listed parents stated.
	for _, c := range []struct {
		what, listed, listedBirth, shown, shownBirth string
		sex                                          watchlist.Sex
		papers, withParents                          watchlist.LeadOutcome
	}{
		{"brother", "Mamadou BARRY", day, "Mamadou Saliou Barry", otherDay, "M", none, none},
		{"brother with a rare name", "Tafsir WAGNANE", day, "Tafsir Bachir Wagnane", "1984-06-02", "M", none, none},
		{"brother with a default date", "Tafsir WAGNANE", day, "Tafsir Bachir Wagnane", "1986-01-01", "M", none, none},
		{"the man himself with a forged date", "Tafsir WAGNANE", day, "Tafsir Wagnane", otherDay, "M", ask, refer},
		{"the man himself made younger", "Tafsir WAGNANE", day, "Tafsir Wagnane", "1987-03-19", "M", refer, refer},
		{"the man himself with his second name", "Mamadou BARRY", day, "Mamadou Saliou Barry", day, "M", refer, refer},
		{"twin", "Assane TINE", day, "Ousseynou Tine", day, "M", none, none},
		{"twin in Arabic", "Hassan CHAHBI", day, "Houssein Chahbi", day, "M", none, none},
		{"twin in Mali", "Fousseyni DEMBÉLÉ", day, "Lassana Dembélé", day, "M", none, none},
		{"twin with a shared name", "Papa Malick Assane TINE", day, "Papa Malick Ousseynou Tine", day, "M", none, none},
		{"twin sister", "Adama GNING", day, "Awa Gning", day, "F", none, none},
		{"twin sister by no custom", "GNING Coumba", day, "GNING Khady", day, "F", none, none},
		{"a twin's name respelt", "Assane TINE", day, "Alhassane Tine", day, "M", refer, refer},
		{"wife", "Rokhaya SAMB", day, "Rokhaya Gomis", day, "F", ask, refer},
		{"wife, surname first", "SAMB Rokhaya", day, "GOMIS Rokhaya", day, "F", ask, refer},
		{"wife with a default date", "Rokhaya SAMB", "1982-12-31", "Rokhaya Gomis", "1982-12-31", "F", ask, refer},
		{"a man of another surname", "Malick SAMB", day, "Malick Gomis", day, "M", none, none},
		{"one name", "Braima", day, "João Braima Mendes Injai", day, "M", refer, refer},
		{"one name and another date", "Braima", day, "João Braima Mendes Injai", "1982-04-20", "M", none, none},
		{"clipped name", "Tunde AKINWOLE", "1982", "Babatunde Olumide Akinwole", day, "M", refer, refer},
		{"clipped on the papers", "Olufemi Adewale ODUNSANYA", "1982", "Femi Odunsanya", day, "M", refer, refer},
		{"clipped at the end", "Chidi NWACHUKWU", "1982", "Chidiebere Paul Nwachukwu", day, "M", refer, refer},
	} {
		d := newDesk(t)
		d.list(c.listed, c.listedBirth, childOf("Matar", "Anta Ka"), func(e *watchlist.Entry) { e.Sex = c.sex })
		d.fill(rand.New(rand.NewPCG(8, 8)), 100)
		papers := func(p *watchlist.Probe) {
			p.Sex, p.Nationality, p.Documents = c.sex, "SEN", passport("K31415926", "SEN")
		}
		alone := d.check(c.shown, c.shownBirth, papers).Outcome
		withParents := d.check(c.shown, c.shownBirth, papers, namesParents("Matar", "Anta Ka")).Outcome
		if alone != c.papers || withParents != c.withParents {
			t.Errorf("%s: %s, and %s with parents; want %s and %s", c.what, alone, withParents, c.papers, c.withParents)
		}
	}
}

func TestAnotherDateOutweighsAnUnknownName(t *testing.T) {
	d := newDesk(t)
	d.list("Kwabena OWUSU", "1966-05-16")
	d.list("Fodé SOUMAH", "1971-03-22", d.photo(0.45))
	d.list("Evaristo Nemesio Zabaleta URRUTIA", "1971-03-22")
	d.wantAsked("an everyday name of another country", d.check("Kwabena Owusu", "1974-11-28"), "none")
	d.wantAsked("an entry with a photo", d.check("Fodé Soumah", "1978-10-09"), "need_more photo_of_traveller")
	d.wantAsked("the date was forged", d.check("Fodé Soumah", "1978-10-09", photographed), "refer 2:possible")
	d.wantAsked("four rare words", d.check("Evaristo Nemesio Zabaleta Urrutia", "1978-10-09"), "refer 3:possible")
}

func TestGivenNameAndBirthdayReferNoWoman(t *testing.T) {
	d := newDesk(t)
	d.list("Rokhaya SAMB", "1984-09-13")
	d.list("Coumba SAMB", "1984-09-13", childOf("Matar", "Anta Ka"))
	d.wantAsked("nothing to ask", d.check("Rokhaya Gomis", "1984-09-13"), "none")
	d.wantAsked("other parents", d.check("Coumba Gomis", "1984-09-13", namesParents("Jean", "Marie Mendy")), "none")
}
