package evalnames

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"unicode"

	"vigie/watchlist/names"
)

// ReadOfficials reads the names that the counts of a folder of labelled names list, in Latin letters.
func ReadOfficials(dir string) (*Region, error) {
	r := OpenData(dir)
	g, err := r.readFamilies()
	if err != nil {
		return nil, err
	}
	counts, err := r.rows("senegal_name_token_counts.csv", true)
	if err != nil {
		return nil, err
	}
	keep := func(list []family, kind string) (out []family) {
		for _, f := range list {
			counted := slices.ContainsFunc(counts, func(row []string) bool {
				same := func(form string) bool { return strings.EqualFold(form, row[0]) }
				return row[1] == kind && (same(f.canonical) || slices.ContainsFunc(f.forms, same))
			})
			// A particle (El) is a part of a name, and nobody's name by itself.
			if counted && !strings.EqualFold(f.canonical, "El") {
				f.forms = slices.DeleteFunc(f.forms, func(form string) bool { return !unicode.Is(unicode.Latin, []rune(form)[0]) })
				out = append(out, f)
			}
		}
		return out
	}
	return &Region{given: keep(g.given, "given"), surnames: keep(g.surnames, "surname")}, nil
}

// WithoutGivenNames gives the same names without some given names and their other spellings.
func (g *Region) WithoutGivenNames(left []string) *Region {
	isLeft := func(form string) bool { return slices.Contains(left, form) }
	given := slices.DeleteFunc(slices.Clone(g.given), func(f family) bool {
		return isLeft(f.canonical) || slices.ContainsFunc(f.forms, isLeft)
	})
	return &Region{given: given, surnames: g.surnames}
}

// Concentrated gives the same names with counts so uneven that two people share a given name twice
// as often, and a surname too.
func (g *Region) Concentrated() *Region {
	return &Region{given: concentrate(g.given), surnames: concentrate(g.surnames)}
}

// concentrate raises the counts to the power that doubles the chance that two draws are equal.
func concentrate(list []family) []family {
	most := slices.MaxFunc(list, func(a, b family) int { return cmp.Compare(a.count, b.count) }).count
	out := slices.Clone(list)
	for power := 1.0; power < 10 && collisionRate(out) < 2*collisionRate(list); power += 0.01 {
		for i, f := range list {
			out[i].count = int(1e6 * math.Pow(float64(f.count)/float64(most), power))
		}
	}
	return out
}

func collisionRate(list []family) float64 {
	sum, squares := 0.0, 0.0
	for _, f := range list {
		sum, squares = sum+float64(f.count), squares+float64(f.count)*float64(f.count)
	}
	return squares / (sum * sum)
}

// Unfitted gives names with the same counts that no calibration has seen so. The counts are dealt
// out anew, and every second name is replaced by an invented one that no table holds.
func (g *Region) Unfitted(r *rand.Rand) *Region {
	deal := func(list []family) []family {
		out := slices.Clone(list)
		for i, from := range r.Perm(len(list)) {
			if i%2 == 1 {
				out[i] = inventFamily(r)
			}
			out[i].count = list[from].count
		}
		return out
	}
	return &Region{given: deal(g.given), surnames: deal(g.surnames)}
}

// inventFamily makes up a name of three syllables in its French and English spellings.
func inventFamily(r *rand.Rand) family {
	onsets := [][2]string{
		{"b", "b"},
		{"d", "d"},
		{"f", "f"},
		{"k", "k"},
		{"l", "l"},
		{"m", "m"},
		{"n", "n"},
		{"r", "r"},
		{"p", "p"},
		{"t", "t"},
		{"dj", "j"},
		{"gn", "ny"},
		{"mb", "mb"},
		{"nd", "nd"},
		{"ch", "sh"},
	}
	vowels := [][2]string{{"a", "a"}, {"é", "e"}, {"i", "i"}, {"o", "o"}, {"ou", "u"}}
	for {
		var french, english string
		for range 3 {
			onset, vowel := onsets[r.IntN(len(onsets))], vowels[r.IntN(len(vowels))]
			french, english = french+onset[0]+vowel[0], english+onset[1]+vowel[1]
		}
		if len(names.Shipped().FamiliesOf(french)) == 0 {
			return family{canonical: french, forms: []string{english}}
		}
	}
}

// Respell writes a name as the person's own papers may have it: each word in any of its
// spellings, and at times without the second given name, the surname first, or with a typing error.
func (g *Region) Respell(r *rand.Rand, w Written) string {
	var text []string
	for i, f := range w.words {
		if i == 1 && len(w.words) == 3 && r.Float64() < givenDropped {
			continue
		}
		word := f.canonical
		if len(f.forms) > 0 && r.Float64() < respelt {
			word = f.forms[r.IntN(len(f.forms))]
		}
		text = append(text, word)
	}
	return writeDown(r, text)
}
