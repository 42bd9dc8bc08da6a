package demo

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// SpecimenMark is the prefix of every specimen entry's case reference.
const SpecimenMark = "SPECIMEN"

// The entries that the demonstration's probes look for.
const (
	// KnownName is the index of the entry that MisspeltName looks for.
	KnownName = 0
	// KnownDocument is the index of the entry that MRZ looks for.
	KnownDocument = 1
)

// MisspeltName is the name of entry KnownName in another country's spelling, as an officer who only heard it might
// type it.
const MisspeltName = "Mamadu Seku Jallow"

// MisspeltBirth is the date of birth that goes with MisspeltName.
const MisspeltBirth = "1984"

const (
	documentNumber  = "U0194382"
	documentSurname = "KOUROUMA SYLLA"
	documentGiven   = "AISSATOU"
)

var (
	documentBirth  = watchlist.PartialDate{Year: 1991, Month: 3, Day: 8}
	documentExpiry = watchlist.PartialDate{Year: 2031, Month: 6, Day: 30}
)

// SpecimenEntries returns the first n entries of the list, and at least 2. now sets the dates of issue and expiry; everything
// else is the same on every run.
func SpecimenEntries(n int, now time.Time) []watchlist.Entry {
	rnd := rand.New(rand.NewPCG(2026, 11))
	out := make([]watchlist.Entry, 0, max(n, 2))
	seen, numbers := map[string]bool{}, map[string]bool{}
	for i := 0; len(out) < max(n, 2); i++ {
		e := newEntry(len(out), now)
		switch len(out) {
		case KnownName:
			fillKnownName(&e)
		case KnownDocument:
			fillKnownDocument(&e)
		default:
			fillRandom(&e, rnd, regions[i%len(regions)])
		}
		if seen[e.Names[0].Full] {
			continue // The sequence still advances, so the list stays reproducible.
		}
		seen[e.Names[0].Full] = true
		for i := range e.Documents { // Passport numbers must be unique.
			d := &e.Documents[i]
			for n := 0; numbers[d.Number]; n++ {
				d.Number = fmt.Sprintf("U%07d", n)
			}
			numbers[d.Number] = true
		}
		out = append(out, e)
	}
	return out
}

// SpecimenPerson returns an entry for somebody who is known by a face, named by label.
func SpecimenPerson(i int, label string, now time.Time) watchlist.Entry {
	e := newEntry(i, now)
	e.Names = []watchlist.Name{{Kind: watchlist.NamePrimary, Full: label}}
	return e
}

func newEntry(i int, now time.Time) watchlist.Entry {
	day := now.UTC().Truncate(24 * time.Hour)
	categories := []watchlist.Category{
		watchlist.CategorySmuggler, watchlist.CategoryTrafficker, watchlist.CategoryDocumentFraud, watchlist.CategoryFacilitator,
	}
	actions := []watchlist.Action{watchlist.ActionArrest, watchlist.ActionLocate, watchlist.ActionDiscreetCheck, watchlist.ActionInquiryCheck}
	return watchlist.Entry{
		Category: categories[i%len(categories)], Action: actions[(i/3)%len(actions)], Status: watchlist.StatusActive,
		LegalBasis: "Mandat fictif (SPECIMEN)", Offence: "Aucune infraction réelle (SPECIMEN)",
		CaseReference: fmt.Sprintf("%s-%04d", SpecimenMark, i+1), Specimen: true,
		Issued: day.UnixMilli(), ReviewBy: day.AddDate(0, 6, 0).UnixMilli(), ExpiresAt: day.AddDate(1, 0, 0).UnixMilli(),
		Facts: "SPECIMEN : personne inventée pour la démonstration.",
	}
}

func fillKnownName(e *watchlist.Entry) {
	e.Names = []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Mamadou Sékou Diallo", Surname: "Diallo", Given: "Mamadou Sékou"}}
	e.Births = []watchlist.Birth{{From: watchlist.PartialDate{Year: 1984, Month: 5, Day: 17}, Place: "Labé"}}
	e.Sex, e.Nationalities = watchlist.SexMale, []watchlist.Country{"GIN"}
}

func fillKnownDocument(e *watchlist.Entry) {
	e.Names = []watchlist.Name{{Kind: watchlist.NamePrimary, Full: "Aïssatou Kourouma Sylla", Surname: "Kourouma Sylla", Given: "Aïssatou"}}
	e.Births = []watchlist.Birth{{From: documentBirth, Place: "Kankan"}}
	e.Sex, e.Nationalities = watchlist.SexFemale, []watchlist.Country{"UTO"}
	e.Documents = []watchlist.Document{
		{Type: "passport", Number: documentNumber, Issuer: "UTO", Expiry: documentExpiry, Status: watchlist.DocumentStolen},
	}
}

func fillRandom(e *watchlist.Entry, rnd *rand.Rand, p region) {
	given, sex := p.men, watchlist.SexMale
	if rnd.IntN(4) == 0 {
		given, sex = p.women, watchlist.SexFemale
	}
	n := watchlist.Name{Kind: watchlist.NamePrimary, Given: given[rnd.IntN(len(given))], Surname: p.surnames[rnd.IntN(len(p.surnames))]}
	if rnd.IntN(5) == 0 {
		n.Surname += " " + p.surnames[rnd.IntN(len(p.surnames))]
	}
	n.Full = n.Given + " " + n.Surname
	e.Names, e.Sex, e.Nationalities = []watchlist.Name{n}, sex, []watchlist.Country{watchlist.Country(p.country)}
	birth := watchlist.Birth{From: watchlist.PartialDate{Year: 1960 + rnd.IntN(45)}, Place: p.cities[rnd.IntN(len(p.cities))]}
	if rnd.IntN(3) > 0 { // Many records in the region have only a year of birth.
		birth.From.Month, birth.From.Day = 1+rnd.IntN(12), 1+rnd.IntN(28)
	}
	e.Births = []watchlist.Birth{birth}
	if rnd.IntN(3) == 0 {
		e.Names = append(e.Names, watchlist.Name{Kind: watchlist.NameWeak, Full: "Petit " + n.Given})
	}
	if rnd.IntN(2) == 0 {
		e.Documents = []watchlist.Document{{
			Type: "passport", Number: fmt.Sprintf("U%07d", 1_000_000+rnd.IntN(8_999_999)), Issuer: "UTO",
			Expiry: watchlist.PartialDate{Year: 2027 + rnd.IntN(8), Month: 1 + rnd.IntN(12), Day: 1 + rnd.IntN(28)},
			Status: watchlist.DocumentUnknown,
		}}
	}
}

// SpecimenMRZ returns the two MRZ lines (TD3, ICAO Doc 9303 part 4) of the passport of entry KnownDocument.
func SpecimenMRZ() []string {
	first := pad("P<UTO"+strings.ReplaceAll(documentSurname, " ", "<")+"<<"+documentGiven, 44)
	number := pad(documentNumber, 9)
	birth, expiry := sixDigits(documentBirth), sixDigits(documentExpiry)
	personal := pad("", 14)
	second := number + checkDigit(number) + "UTO" + birth + checkDigit(birth) + "F" + expiry + checkDigit(expiry) + personal + "<"
	return []string{first, second + checkDigit(number+checkDigit(number)+birth+checkDigit(birth)+expiry+checkDigit(expiry)+personal+"<")}
}

func pad(s string, n int) string { return s + strings.Repeat("<", n-len(s)) }

func sixDigits(d watchlist.PartialDate) string {
	return fmt.Sprintf("%02d%02d%02d", d.Year%100, d.Month, d.Day)
}

func checkDigit(s string) string { return string(mrz.CheckDigit(s)) }
