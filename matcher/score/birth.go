package score

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"

	"vigie/watchlist"
)

// The codes of birth evidence.
const (
	CodeBirthExact       = "birth_same"
	CodeBirthDefault     = "birth_same_default"
	CodeBirthSwapped     = "birth_day_month_swapped"
	CodeBirthMonth       = "birth_same_month"
	CodeBirthYear        = "birth_same_year"
	CodeBirthYearDefault = "birth_same_year_default"
	CodeBirthYearOnly    = "birth_same_year_other_day"
	CodeBirthDayMonth    = "birth_same_day_other_year"
	CodeBirthRange       = "birth_in_range"
	CodeBirthNear        = "birth_near"
	CodeBirthDiffers     = "birth_different"
)

// ParamGap says of a line on dates of birth in different years how much that difference means. It is absent where a slip
// of the pen or a good estimate explains it.
const ParamGap = "gap"

// The values of ParamGap.
const (
	// GapPlain: two full dates differ in year and day, by more than an estimate would if one has a default day; or any
	// two dates differ by more than ten years.
	GapPlain = "plain"
	// GapWide: an estimate is off by more than usual.
	GapWide = "wide"
	// GapRegistered: two registered dates are a few years apart, and one has a register's default day.
	GapRegistered = "registered"
)

const (
	// fewYearsOff is the number of years up to which a bare year, which is often an estimate, counts as near.
	fewYearsOff = 3
	// fewYearsOffLLR lies between the calibration's values for up to two years and for three to ten. It is an estimate.
	fewYearsOffLLR = -0.1
	// mostYearsOff is the number of years by which an estimated age is often wrong.
	mostYearsOff = 5
	// knownDayCost is what a register's default day on the papers loses beside an entry that knows the true day. It is
	// an estimate: at most one such person in four has papers without it.
	knownDayCost = 0.5
)

// The outcomes of a comparison of two dates of birth, in the calibration file.
// Whether the dates are full or default decides what they can show.
const (
	birthExact       = "exact"        // two full dates agree
	birthDefault     = "default"      // so do two dates that registers give by default
	birthYearDefault = "year_default" // one is a default of the other's year
	birthMonth       = "month"        // year and month agree, a day is unknown
	birthYear        = "year"         // the year agrees, and one side knows no more
	birthSwapped     = "swapped"      // day and month changed places
	birthYearOnly    = "year_only"    // the year agrees, the rest does not
	birthDayMonth    = "day_month"    // day and month agree in another year
	birthNear        = "near"         // up to two years apart, a side is an estimate
	birthNearFull    = "near_full"    // so between two full dates
	birthFar         = "far"          // three to ten years apart, a side is an estimate
	birthFarFull     = "far_full"     // so between two full dates
	birthVeryFar     = "very_far"     // more than ten years apart
)

var birthLines = []string{
	birthExact, birthDefault, birthYearDefault, birthMonth, birthYear, birthSwapped, birthYearOnly,
	birthDayMonth, birthNear, birthNearFull, birthFar, birthFarFull, birthVeryFar,
}

// birthWords gives each outcome its similarity, code and sentence. It is only read.
var birthWords = map[string]struct {
	score        float64
	code, reason string
}{
	birthExact:       {1, CodeBirthExact, "Même date de naissance."},
	birthDefault:     {0.9, CodeBirthDefault, "Même date de naissance, mais c'est une date par défaut (1er janvier ou 31 décembre)."},
	birthYearDefault: {0.75, CodeBirthYearDefault, "Même année de naissance ; l'une des dates est une date par défaut."},
	birthMonth:       {0.9, CodeBirthMonth, "Même mois et même année de naissance ; le jour n'est pas connu."},
	birthYear:        {0.8, CodeBirthYear, "Même année de naissance ; le reste n'est pas connu."},
	birthSwapped:     {0.85, CodeBirthSwapped, "Même date de naissance, jour et mois inversés."},
	birthYearOnly:    {0.6, CodeBirthYearOnly, "Même année de naissance, mais un autre jour."},
	birthDayMonth:    {0.5, CodeBirthDayMonth, "Même jour et même mois de naissance, autre année."},
	birthNear:        {0.4, CodeBirthNear, "Années de naissance voisines."},
	birthNearFull:    {0.4, CodeBirthNear, "Années de naissance voisines."},
	birthFar:         {0.1, CodeBirthDiffers, "Dates de naissance différentes."},
	birthFarFull:     {0.1, CodeBirthDiffers, "Dates de naissance différentes."},
	birthVeryFar:     {0, CodeBirthDiffers, "Dates de naissance très différentes."},
}

// BirthOutcome names the outcome of comparing two dates that are known at least by
// their year: one of the lines of the calibration file. It is symmetric.
func BirthOutcome(a, b watchlist.PartialDate) string {
	precise := full(a) && full(b)
	defaults := a.IsRegisterDefault() || b.IsRegisterDefault()
	if a.Year == b.Year {
		switch {
		case precise && a == b && defaults:
			return birthDefault
		case precise && a == b:
			return birthExact
		case precise && a.Month == b.Day && a.Day == b.Month:
			return birthSwapped
		case a.Month != 0 && a.Month == b.Month && !precise && !defaults:
			return birthMonth
		case a.Month == 0 || b.Month == 0:
			return birthYear
		case defaults:
			return birthYearDefault
		}
		return birthYearOnly
	}
	precise = precise && !defaults
	if precise && a.Month == b.Month && a.Day == b.Day && oneYear(a.Year, b.Year) {
		return birthDayMonth
	}
	return apartOutcome(a.Year-b.Year, precise)
}

// oneYear reports whether two years may be one that was written wrongly: at most ten
// apart, with one digit that differs, or with two neighbours that changed places.
func oneYear(a, b int) bool {
	if d := a - b; -10 <= d && d <= 10 {
		return true
	}
	x, y := fmt.Sprintf("%04d", a), fmt.Sprintf("%04d", b)
	differ := []int{}
	for i := range min(len(x), len(y)) {
		if x[i] != y[i] {
			differ = append(differ, i)
		}
	}
	return len(differ) == 1 || len(differ) == 2 && differ[1] == differ[0]+1 && x[differ[0]] == y[differ[1]] && x[differ[1]] == y[differ[0]]
}

// apartOutcome is BirthOutcome for dates of different years.
func apartOutcome(years int, precise bool) string {
	if years < 0 {
		years = -years
	}
	switch {
	case years > 10:
		return birthVeryFar
	case years > 2 && precise:
		return birthFarFull
	case years > 2:
		return birthFar
	case precise:
		return birthNearFull
	}
	return birthNear
}

// CompareBirth holds the probe's date of birth against each of the entry's and
// reports the most telling one. Params are "years" (whole years apart, when not
// 0) and ParamGap. It returns false when either side has no date.
func CompareBirth(probe watchlist.Birth, entry []watchlist.Birth) (watchlist.Evidence, bool) {
	return Shipped().CompareBirth(probe, entry)
}

// CompareBirth is the function of that name under this calibration.
func (c *Calibration) CompareBirth(probe watchlist.Birth, entry []watchlist.Birth) (watchlist.Evidence, bool) {
	var best watchlist.Evidence
	found := false
	for _, e := range entry {
		if probe.From.IsZero() || e.From.IsZero() || probe.IsTooOld() || e.IsTooOld() {
			continue
		}
		ev := c.births(probe, e)
		if !found || ev.LLR > best.LLR {
			best, found = ev, true
		}
	}
	return best, found
}

// CompareListedBirth is CompareBirth for a traveller's papers against an entry. A list often writes 1 January for a day
// that it does not know, while papers seldom lack a day that the list has.
func CompareListedBirth(probe watchlist.Birth, entry []watchlist.Birth) (watchlist.Evidence, bool) {
	ev, ok := CompareBirth(probe, entry)
	lacksDay := slices.ContainsFunc(entry, func(b watchlist.Birth) bool { return b.Precision() == watchlist.BirthByYear })
	if ev.Code == CodeBirthYearDefault && !lacksDay {
		ev.LLR -= knownDayCost
	}
	return ev, ok
}

func (c *Calibration) births(p, e watchlist.Birth) watchlist.Evidence {
	if p.To.IsZero() && e.To.IsZero() {
		return c.birthEvidence(BirthOutcome(p.From, e.From), p.From.Year-e.From.Year, full(p.From) && full(e.From))
	}
	loP, hiP := span(p)
	loE, hiE := span(e)
	if loP <= hiE && loE <= hiP {
		if day(last(p), 99) < day(e.From, 0) || day(last(e), 99) < day(p.From, 0) {
			return c.birthEvidence(birthYearOnly, 0, false)
		}
		// Inside a range the evidence shrinks with the width of the years that would
		// have fitted.
		width := max(hiP-loP, hiE-loE) + 1
		m := 1 - c.data.Births.Differ
		llr := max(0, min(birthRangeMax, math.Log10(m/min(m, c.data.Births.YearShare*float64(width)))))
		return watchlist.Evidence{Kind: watchlist.EvidenceBirth, Score: 0.7, LLR: llr, Code: CodeBirthRange, Reason: "Date de naissance dans l'intervalle connu."}
	}
	years := loP - hiE
	if hiP < loE {
		years = loE - hiP
	}
	return c.birthEvidence(apartOutcome(years, false), years, false)
}

// birthEvidence words an outcome; registered tells that both dates have a day.
func (c *Calibration) birthEvidence(outcome string, years int, registered bool) watchlist.Evidence {
	years = max(years, -years)
	w := birthWords[outcome]
	ev := watchlist.Evidence{Kind: watchlist.EvidenceBirth, Score: w.score, LLR: c.birth[outcome], Code: w.code, Reason: w.reason}
	if years == 0 {
		return ev
	}
	ev.Params = map[string]string{"years": strconv.Itoa(years)}
	switch {
	case outcome == birthDayMonth:
	case outcome != birthNear && outcome != birthFar, registered && years > mostYearsOff:
		ev.Params[ParamGap] = GapPlain
	case years > mostYearsOff:
		ev.Params[ParamGap] = GapWide
	case registered:
		ev.Params[ParamGap] = GapRegistered
	case years == fewYearsOff:
		near := birthWords[birthNear]
		ev.Score, ev.LLR, ev.Code, ev.Reason = near.score, fewYearsOffLLR, near.code, near.reason
	}
	return ev
}

// span gives the years of a range.
func span(b watchlist.Birth) (lo, hi int) { return b.From.Year, last(b).Year }

// last is the end of a range.
func last(b watchlist.Birth) watchlist.PartialDate {
	if b.To.IsZero() {
		return b.From
	}
	return b.To
}

// day gives a number that orders dates; what is not known of one counts as unknown.
func day(d watchlist.PartialDate, unknown int) int {
	d.Month = cmp.Or(d.Month, unknown)
	d.Day = cmp.Or(d.Day, unknown)
	return d.Year*10_000 + d.Month*100 + d.Day
}

func full(d watchlist.PartialDate) bool { return d.Month != 0 && d.Day != 0 }
