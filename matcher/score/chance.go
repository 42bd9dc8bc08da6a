package score

import (
	"math"
	"slices"

	"vigie/watchlist"
)

// Chance is one way in which a stranger agrees or disagrees with an entry: the share of
// strangers who do so, and the LLR that the comparator gives for it.
type Chance struct{ Share, LLR float64 }

// How strangers' names are made up. These are assumptions about the region.
const (
	// oneGivenName is the share of names with one given name, before the list says more.
	oneGivenName = 0.65
	// unusualGivenName is the share of pairs of given names of which the tables lack one.
	unusualGivenName = 0.5
	// soleWord is the share of those who hold the only word of a name that are retrieved for it.
	soleWord = 0.01
	// defaultDates is the share of travellers whose default day is counted against entries with a full date. More have such
	// a day, but they meet those entries at the higher threshold for papers with a year.
	defaultDates = 0.06
	// oneDefaultDay is the share of travellers born on 1 January by their papers. As many have 31 December.
	oneDefaultDay = 0.1
	// ownNationality is the share of listed persons who travel under a nationality that their entry has.
	ownNationality = 0.75
	// maxNationalityLLR caps a fitting nationality: one that is rare on the list may be common at the post.
	maxNationalityLLR = 1.0
)

// NameChances lists the ways in which a stranger's name can speak for a listed name, whose
// surname comes last. The stranger bears the whole name, the name and another given name, or the
// surname and one of several given names. The first item is for the whole name. short is
// ListMakeup.ShortNames.
func (c *Calibration) NameChances(name []watchlist.WordCount, short watchlist.Proportion) []Chance {
	return c.nameChances(name, short, func(i int) float64 { return wordFrequency(name[i]) })
}

// NameChancesAmong is NameChances for the strangers of one nationality; borne has the name's words as counted among them.
func (c *Calibration) NameChancesAmong(name, borne []watchlist.WordCount, short watchlist.Proportion) []Chance {
	return c.nameChances(name, short, func(i int) float64 { return borneFrequency(borne[i]) })
}

// OtherGivenChance is the chance that a stranger bears a listed surname beside another given name, which the tables do not both know.
func (c *Calibration) OtherGivenChance(surname, borne watchlist.WordCount) Chance {
	return Chance{unusualGivenName * borneFrequency(borne), c.equal(wordFrequency(surname)) + c.data.Listed.OtherGiven.LLR}
}

// nameChances is NameChances for strangers who hold each word with the frequency that held gives.
func (c *Calibration) nameChances(name []watchlist.WordCount, short watchlist.Proportion, held func(place int) float64) []Chance {
	// A name with two given names holds a certain one twice as often. So of the names that hold a
	// given name and a surname, the share twoWords has no third word, and two given names come
	// together at furtherGiven times the product of their shares.
	one := Smooth(short, oneGivenName)
	twoWords, furtherGiven := one/(2-one), 2*(1-one)/((2-one)*(2-one))
	omitted, conflict := c.data.Words.Omitted.LLR, c.data.Words.Conflict.LLR
	partial := func(share, sum float64) Chance { return Chance{share, c.nameLLR(sum, MaxPartialNameLLR, true)} }
	share, sum := 1.0, 0.0
	for i, w := range name {
		share, sum = share*held(i), sum+c.equal(wordFrequency(w))
	}
	whole := c.nameLLR(sum, MaxNameLLR, true)
	switch len(name) {
	case 1:
		return []Chance{{share * soleWord, whole}}
	case 2:
		return []Chance{{share * twoWords, whole}, partial(share*(1-twoWords), sum+omitted)}
	}
	out := []Chance{{share * furtherGiven, whole}}
	surname := name[len(name)-1]
	for i, given := range name[:len(name)-1] {
		both := held(i) * held(len(name)-1)
		pair := c.equal(wordFrequency(given)) + c.equal(wordFrequency(surname)) + float64(float64(len(name)-3)*omitted)
		out = append(out, partial(both*twoWords, pair+omitted), partial(both*(1-twoWords), pair+conflict))
	}
	return out
}

// BirthChances lists how a stranger's date of birth compares with a listed one, when the less
// precise of the two has the given precision. sameYear is the share of strangers born in the listed year.
func (c *Calibration) BirthChances(precision watchlist.BirthPrecision, sameYear float64) []Chance {
	near, far := []string{birthYear, birthNear}, []string{birthFar, birthVeryFar}
	var out []Chance
	switch precision {
	case watchlist.BirthUnknown:
		return []Chance{{1, 0}}
	case watchlist.BirthByYear:
		out = append(out, Chance{2 * sameYear, fewYearsOffLLR})
	case watchlist.BirthByDay:
		near, far = []string{birthExact, birthSwapped, birthYearOnly, birthDayMonth, birthNearFull}, []string{birthFarFull, birthVeryFar}
		out = append(out, Chance{sameYear * defaultDates, c.birth[birthYearDefault] - knownDayCost})
	}
	for _, line := range near {
		out = append(out, Chance{c.birthShare(line) * sameYear / c.birthShare(birthYear), c.birth[line]})
	}
	for _, line := range far {
		out = append(out, Chance{c.birthShare(line), c.birth[line]})
	}
	return out
}

// CloseBirthChances is BirthChances for the dates that may well be the listed person's: all but GapPlain and GapWide.
func (c *Calibration) CloseBirthChances(precision watchlist.BirthPrecision, sameYear float64) []Chance {
	out := slices.DeleteFunc(c.BirthChances(precision, sameYear), func(chance Chance) bool { return chance.LLR < fewYearsOffLLR })
	if precision == watchlist.BirthByYear {
		out = append(out, Chance{2 * (mostYearsOff - fewYearsOff) * sameYear, c.birth[birthFar]})
	}
	return out
}

// SameDateChance is the part of BirthChances in which a stranger has the very date of an entry with a full date.
// Such an entry has the precision BirthByYear if its day is a register's default.
func (c *Calibration) SameDateChance(precision watchlist.BirthPrecision, sameYear float64) Chance {
	if precision == watchlist.BirthByYear {
		return Chance{oneDefaultDay * sameYear, c.birth[birthYear]}
	}
	return Chance{c.birthShare(birthExact) * sameYear / c.birthShare(birthYear), c.birth[birthExact]}
}

// SameYear is the share of pairs of strangers who were born in one year, as calibrated.
func (c *Calibration) SameYear() float64 { return c.data.Births.YearShare }

// birthShare is the share of pairs of strangers whose dates compare with that outcome.
func (c *Calibration) birthShare(outcome string) float64 {
	for _, l := range c.data.Births.Lines {
		if l.Name == outcome {
			return l.Others
		}
	}
	return 0
}

// NationalityChances lists how a stranger's nationality compares with a listed one: it is the same, or it
// differs as a neighbour's does. nationals is EntryProfile.Nationality.
func (c *Calibration) NationalityChances(nationals watchlist.Proportion) (same, differs Chance) {
	share := c.nationalShare(nationals)
	same = Chance{share, min(maxNationalityLLR, max(0, math.Log10(ownNationality/share)))}
	return same, Chance{1 - share, nationalityOfNeighbour}
}

// nationalShare estimates the share of travellers who have a nationality.
func (c *Calibration) nationalShare(nationals watchlist.Proportion) float64 {
	// Without a list, the share at which a fitting nationality keeps what the calibration leaves it.
	expected := ownNationality / math.Pow(10, c.NationalityKept()*nationalitySame)
	return (float64(nationals.Count) + float64(priorNationals*expected)) / float64(nationals.Total+priorNationals)
}

// SexChance is how the sex of a stranger of like name compares with a listed one: given names tell the sex.
func SexChance() Chance { return Chance{1, sexSame} }

// OtherDocumentLLR is what a traveller's passport is worth beside another listed one of the same country.
const OtherDocumentLLR = documentDiffers

// ParentChances lists how one parent of a stranger agrees with a listed one: by a common name, by a rare one, or not
// at all. What speaks against counts for nothing here, since the stranger may as well not name the parent.
func ParentChances() []Chance { return []Chance{{0.01, 1.2}, {0.01, maxParentLLR}, {0.98, 0}} }

// BirthPlaceChances is ParentChances for the place of birth; the first item is for the same place.
func BirthPlaceChances() []Chance { return []Chance{{0.12, birthPlaceSame}, {0.88, 0}} }
