package watchlist

// ListMakeup describes the active entries as far as their false alerts depend on it. Equal
// lists give equal make-ups, but for the order of Sample. It must not be modified.
type ListMakeup struct {
	// Entries is the number of active entries.
	Entries int
	// Sample holds all of them, or some thousands of a long list, chosen by their ids. Each owner's
	// entries and each owner's public lists are sampled apart, so that a short list is not lost in a long one.
	Sample []EntryProfile
	// ShortNames counts the names of at most two words among those of Sample that are not IsOfOtherArea.
	ShortNames Proportion
}

// EntryProfile says how common an entry's biographic data are on the list.
type EntryProfile struct {
	// Entries is the number of active entries on the list.
	Entries int
	// Names has the words of each distinct name that is no weak alias, the surname last.
	Names [][]WordCount
	// Birth is the precision of the entry's most precise date of birth, and SameYear the share of
	// the dated entries that were born in that year.
	Birth                   BirthPrecision
	SameYear                Proportion
	HasNationality, HasFace bool
	// Nationality is the share of this entry's first nationality among the entries of its area and of nearer ones.
	Nationality Proportion
	// HasSex, HasParents, HasBirthPlace and HasDocument say what else the entry holds.
	HasSex, HasParents, HasBirthPlace, HasDocument bool
	// Owner is the country that owns the entry, and Public tells that it was imported from a public list.
	Owner  Country
	Public bool
	// Weight is the number of entries that this one stands for in ListMakeup.Sample.
	Weight float64
	// HasFullDate tells that a date of birth has a day, which may be a register's default.
	HasFullDate bool

	// The fields below relate the entry to the travellers for whom a ListMakeup was made.

	// Borne is Names as counted among those travellers. If it is nil, they resemble the list.
	Borne [][]WordCount
	// IsCompatriot tells that the entry has their nationality, and IsOfOtherArea that it is from another part of the world.
	IsCompatriot, IsOfOtherArea bool
}

// Proportion is a count among a total.
type Proportion struct{ Count, Total int }

// WordCount says how common a word of a name is.
type WordCount struct {
	// Regional is the share of the region's names that hold the word, by the table of spelling families.
	Regional float64
	// Listed is the share of the active entries of one area that hold it in some spelling.
	Listed Proportion
	// National is the same among the entries of one nationality; zero when none is known.
	National Proportion
	// Local is the same among the entries of Senegal and its neighbours, if Listed is of another area.
	Local Proportion
}

// BirthPrecision says how much a date of birth can tell people apart.
type BirthPrecision uint8

// The precisions, in rising order.
const (
	BirthUnknown BirthPrecision = iota
	// BirthByYear is a year, a month, a range, or a day that registers write by default.
	BirthByYear
	BirthByDay
)

// Precision classifies a date of birth.
func (b Birth) Precision() BirthPrecision {
	switch {
	case b.From.IsZero() || b.IsTooOld():
		return BirthUnknown
	case b.From.Day == 0 || !b.To.IsZero() || b.From.IsRegisterDefault():
		return BirthByYear
	}
	return BirthByDay
}

// IsRegisterDefault reports whether d is a day that registers write when only the year is known.
func (d PartialDate) IsRegisterDefault() bool {
	return d.Month == 1 && d.Day == 1 || d.Month == 12 && d.Day == 31
}
