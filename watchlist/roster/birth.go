package roster

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"vigie/internal/lazyregexp"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
	"vigie/watchlist/sheet"
)

// birthPart says what a column of births holds if that is not the whole date.
type birthPart int

const (
	wholeBirth birthPart = iota
	birthDay
	birthMonth
	birthYear
	birthAge
)

// minBirthYears is how far back the years under a bare "Année" must lie to be births.
const minBirthYears = 15

var (
	partHeaders = map[birthPart]*lazyregexp.Regexp{
		birthDay:   lazyregexp.New(`^(jour|jj?|day|dd?|dia|ال?يوم|يوم)$`),
		birthMonth: lazyregexp.New(`^(mois|mm?|month|mes|الشهر|شهر)$`),
		birthYear:  lazyregexp.New(`^(annee|an|a+|year|y+|ano|السنة|سنة)$`),
	}
	birthWord = lazyregexp.New(`naiss|birth|nasc|nacim|\b(dob|nee?|born)\b|ميلاد`)
	ageHeader = lazyregexp.New(`^(approx\w* )?(ages?|idade|edad|العمر|السن)( (du|de|l|of|ans|years|yrs|approx\w*|estime|presume))*$`)
	// ageText matches a folded age. Its groups are a word of doubt, the age, the end of a range, the unit and another word of doubt.
	ageText = lazyregexp.New(`^(?:agee? d(?:e |['’])|aged? |de )?(environ |env\.? |about |abt\.? |approx\.? |cerca de |unos |[~±] ?)?` +
		`(\d\d?)(?: ?(?:-|/|a|to) ?(\d\d))? ?(ans?|years?|yrs?|anos?|سنة|mois|months?|meses)?\.?(?: old| de idade| de edad)?` +
		`( \(?(?:environ|env|approx|aprox\w*)\.?\)?)?$`)
	ageInText   = lazyregexp.New(`(?i)\d+(?: ?(?:ans|years|yrs))?`)
	numericDate = lazyregexp.New(`\d\d?[-/.]\d\d?[-/.]\d{4}|\d{4}-\d\d-\d\d`)
	// placeFirst matches "à Podor le 17/03/1984", "Podor, 17/03/1984" and "à Podor".
	placeFirst = lazyregexp.New(`^(?:(?i:à|a|au|at|in|em|en) )?(\p{Lu}\D*?)(?:,? (?:le|on|el|em|en|in|a|aos) |, | )((?:vers )?\d.*)$|` +
		`^(?i:à|a|au|at|in|em|en) (\D+)$`)
)

// findPart returns the part of a date that a header names.
func findPart(header string) birthPart {
	found := wholeBirth
	words := cell.Words(header)
	for i, word := range words {
		for part, pattern := range partHeaders {
			if pattern.MatchString(word) && (len(word) > 1 || i == len(words)-1) {
				if found != wholeBirth && found != part {
					return wholeBirth
				}
				found = part
			}
		}
	}
	return found
}

// findBirthParts marks the columns of ages, and three neighbours that hold the day, month and year of a birth.
func (all columns) findBirthParts(rows []sheet.Row, opt *Options) {
	between := func(index, low, high int) bool {
		return holdsMostly(rows, index, func(text string) bool {
			n, err := strconv.Atoi(text)
			return err == nil && n >= low && n <= high
		})
	}
	isFree := func(c Column) bool { return c.Field == Birth || c.Field == Unused && !c.assigned }
	for i := 0; i+3 <= len(all); i++ {
		three := all[i : i+3]
		parts := []birthPart{findPart(three[0].Header), findPart(three[1].Header), findPart(three[2].Header)}
		if three[0].Field == Birth && three[1].Header+three[2].Header == "" && between(i, 1, 31) && between(i+1, 1, 12) &&
			all.findLanguage() != "en" {
			parts = []birthPart{birthDay, birthMonth, birthYear}
		}
		if !slices.Equal(slices.Sorted(slices.Values(parts)), []birthPart{birthDay, birthMonth, birthYear}) ||
			!isFree(three[0]) || !isFree(three[1]) || !isFree(three[2]) {
			continue
		}
		header := joinWords(three[0].Header)
		if three.has(Birth) || birthWord.MatchString(header) || !all.has(Birth) && !strings.Contains(header, " ") &&
			between(i+slices.Index(parts, birthYear), 1906, opt.Today.Year()-minBirthYears) {
			for j, part := range parts {
				three[j].Field, three[j].part = Birth, part
			}
			break
		}
	}
	for i := range all {
		if _, header := cutRole(all[i].Header); isFree(all[i]) && ageHeader.MatchString(header) {
			all[i].Field, all[i].part = Birth, birthAge
		}
	}
}

func (r *Row) readBirths() {
	if places := r.Texts(BirthPlace); len(places) > 0 {
		r.BirthPlace = r.takePlace(places[0], places[0].Value)
	}
	var parts [birthAge]Text
	for i := range r.table.columns {
		c := &r.table.columns[i]
		if c.Field != Birth {
			continue
		}
		switch text := r.readText(c); {
		case text.Mapped:
			r.addBirths(text)
		case cell.Empty(text.Value):
		case c.part == birthAge && !longDigits.MatchString(text.Value+" "),
			len(text.Value) < 3 && slices.Contains(strings.Fields(c.key), "age"):
			r.ages = append(r.ages, text)
		case c.part == wholeBirth || c.part == birthAge:
			for _, text.Value = range cell.SplitItems(text.Value, "") {
				r.readBirth(text)
			}
		default:
			parts[c.part] = text
		}
	}
	if day, month, year := parts[birthDay], parts[birthMonth], parts[birthYear]; day.Value+month.Value+year.Value != "" {
		text := cmp.Or(year, month, day)
		text.Value, text.Dates.Order = strings.Trim(day.Value+"/"+month.Value+"/"+year.Value, "/"), cell.DayFirst
		if month.Value == "" && year.Value != "" {
			r.addRemark(day, day.Value)
			text.Value = year.Value
		}
		r.readBirth(text)
	}
	for _, text := range r.ages {
		r.readAge(text)
	}
	for i := range r.Births {
		r.Births[i].Place = cmp.Or(r.Births[i].Place, r.BirthPlace)
	}
}

// readBirth reads a birth with whatever people write around it.
func (r *Row) readBirth(text Text) {
	if !strings.ContainsFunc(text.Value, func(c rune) bool { return c > '9' }) {
		r.addBirths(text)
		return
	}
	if ageText.MatchString(cell.Fold(docnum.Digits(text.Value))) {
		r.ages = append(r.ages, text)
		return
	}
	text.Value = strings.TrimSpace(brackets.ReplaceAllStringFunc(text.Value, func(found string) string {
		if r.isListed() && valueDigits.MatchString(found) && clauseStart.MatchString(found) {
			return r.takeBracket(text, found)
		}
		if words := joinWords(found); !headingWord.MatchString(words) && !remarkWord.MatchString(words) && !ageText.MatchString(words) {
			return found
		}
		r.addRemark(text, found[1:len(found)-1])
		return ""
	}))
	text.Value = bornPrefix.ReplaceAllString(text.Value, "")
	if at := clauseStart.FindStringIndex(text.Value); at != nil && at[0] > 0 {
		for _, clause := range splitClauses(text.Value[at[0]:]) {
			r.readClause(text, clause)
		}
		text.Value = strings.TrimRight(text.Value[:at[0]], " ,;")
	}
	if _, _, err := text.Dates.ReadBirths(text.Value); err == cell.ErrDateForm && !headingWord.MatchString(joinWords(text.Value)) {
		if m := placeFirst.FindStringSubmatch(text.Value); m != nil && (text.Value[0] > 'Z' || strings.Contains(text.Value, ",")) {
			r.BirthPlace, text.Value = cmp.Or(r.BirthPlace, m[1]+m[3]), m[2]
		}
	}
	r.addBirths(text)
}

func (r *Row) addBirths(text Text) {
	births := readEach(r, text, func(value string) ([]watchlist.Birth, *cell.Error) {
		births, doubt, err := text.Dates.ReadBirths(value)
		r.addWarning(text.Column, doubt)
		return births, err
	})
	for _, b := range births {
		b.Place = r.takePlace(text, b.Place)
		// A column with the year alone repeats the column with the date.
		if text.Mapped || !slices.ContainsFunc(r.Births, func(have watchlist.Birth) bool {
			return have.From == b.From && have.To == b.To || b.To.IsZero() && b.From == watchlist.PartialDate{Year: have.From.Year}
		}) {
			r.Births = append(r.Births, b)
		}
	}
}

// takePlace returns a place of birth, unless the text says what has become of the person and so is a remark.
func (r *Row) takePlace(source Text, place string) string {
	if place != "" && !source.Mapped && !r.table.isPlainName(place) && stateWord.MatchString(joinWords(place)) {
		r.addRemark(source, place)
		return ""
	}
	return tidySpaces(place)
}

// readAge keeps an age as a remark, and makes a range of years of it for a person without a birth. The range reaches further
// back than forward, since the list was written before today.
func (r *Row) readAge(text Text) {
	r.addRemark(text, text.Value)
	m := ageText.FindStringSubmatch(cell.Fold(docnum.Digits(text.Value)))
	if m == nil || len(r.Births) > 0 {
		return
	}
	young, _ := strconv.Atoi(m[2])
	old, _ := strconv.Atoi(m[3])
	if strings.HasPrefix(m[4], "m") {
		young, old = young/12, old/12
	}
	year := text.Dates.Today.Year()
	from, to := year-max(young, old)-cell.ApproximateYears, year-young
	if m[1]+m[5] != "" || r.table.opt != nil && r.table.opt.Kind == Travellers { // Nobody checks the age that a traveller gives.
		from, to = from-1, min(year, to+cell.ApproximateYears)
	}
	r.Births = append(r.Births, watchlist.Birth{From: watchlist.PartialDate{Year: from}, To: watchlist.PartialDate{Year: to}})
}
