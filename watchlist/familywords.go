package watchlist

import "vigie/internal/texts"

// FamilyImpact is what a change to the table does to the entries that can be found
// by name on one node. An entry can be counted in more than one of its figures.
type FamilyImpact struct {
	// Spellings are the spellings concerned, and on how many entries each is.
	Spellings []SpellingBearers
	// Bearers counts the entries with any of them.
	Bearers int
	// Linked counts the entries with a word that a search by one of the spellings now
	// takes for the same name, and took for another name before. Nearer counts those
	// whose word was already taken for alike, and now scores higher; Parted those
	// whose word scores lower from now on, or is taken for another name.
	Linked, Nearer, Parted int
	// Entries counts the entries that can be found by name.
	Entries int
}

// SpellingBearers says how many entries have a spelling in a name.
type SpellingBearers struct {
	Spelling string
	Entries  int
}

// Notice says the figures in words.
func (f *FamilyImpact) Notice() Advice {
	a := texts.Get("families.linked", f.Linked, f.Entries)
	if f.Nearer > 0 {
		a = texts.Join(a, texts.Get("families.nearer", f.Nearer))
	}
	if f.Parted > 0 {
		a = texts.Join(a, texts.Get("families.parted", f.Parted))
	}
	return a
}

// FamilyDrift says how the table of spelling families now stands to that of an
// earlier raft index, by the number of changes accepted.
type FamilyDrift struct {
	AsOf, Now uint64
}

// Notice says it in words.
func (d FamilyDrift) Notice() Advice {
	if d.AsOf == d.Now {
		return texts.Get("families.unchanged")
	}
	return texts.Get("families.changed", d.AsOf, d.Now)
}

// FamilyAdvice says what to do about a refused change to the table of spelling
// families, by the code of the refusal; false when there is nothing to say.
func FamilyAdvice(code string) (Advice, bool) {
	a := texts.Find("family_refused", code)
	return a, !a.IsZero()
}
