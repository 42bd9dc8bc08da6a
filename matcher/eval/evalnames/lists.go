package evalnames

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"vigie/matcher/eval"
	"vigie/watchlist"
)

// listed is a person on a list with the other names that lists give.
type listed struct {
	id, primary string
	aliases     []string
}

// ofac gives the individuals of the OFAC list that have an alias.
func (d *Data) ofac() ([]listed, error) {
	return d.readAliases("ofac/ofac_individual_alias_pairs.csv", "")
}

// ofacRows gives an entry for each row of the OFAC list: people, firms and ships.
func (d *Data) ofacRows() (entries []*watchlist.Entry, err error) {
	rows, err := d.column("ofac/sdn_bench.csv.gz", 1, false)
	for i, n := range rows {
		entries = append(entries, entry("o"+strconv.Itoa(i), n))
	}
	return entries, err
}

// un gives the individuals of the UN list with their aliases of a quality, Good
// or Low.
func (d *Data) un(quality string) ([]listed, error) {
	return d.readAliases("un/un_individual_alias_pairs.csv", quality)
}

// readAliases gathers rows of id, name, quality and alias into people. With a quality, a row of another one adds the person and no
// alias. Short rows are left out.
func (d *Data) readAliases(file, quality string) (people []listed, err error) {
	rows, err := d.rows(file, true)
	rows = slices.DeleteFunc(rows, func(row []string) bool { return len(row) < 4 })
	for _, own := range eval.GroupBy(rows, func(row []string) string { return row[0] }) {
		p := listed{id: own[0][0], primary: own[0][1]}
		for _, row := range own {
			if quality == "" || row[2] == quality {
				p.aliases = append(p.aliases, row[3])
			}
		}
		people = append(people, p)
	}
	return people, err
}

// entry makes an active entry of names, the first one primary.
func entry(id string, full ...string) *watchlist.Entry {
	e := &watchlist.Entry{ID: watchlist.EntryID(id), Status: watchlist.StatusActive}
	for i, f := range full {
		kind := watchlist.NamePrimary
		if i > 0 {
			kind = watchlist.NameAlias
		}
		e.Names = append(e.Names, watchlist.Name{Kind: kind, Full: f})
	}
	return e
}

// twoTypos makes two typing mistakes in a name of Latin letters: in two words
// where two have four letters, else in one. A mistake is a letter left out, put
// in, replaced, or swapped with its neighbour. It gives "" when no word has four
// letters.
func twoTypos(rng *rand.Rand, full string) string {
	words := strings.Fields(full)
	var long []int
	for i, w := range words {
		letters := 0
		for _, c := range w {
			if c > unicode.MaxASCII {
				return ""
			}
			if unicode.IsLetter(c) {
				letters++
			}
		}
		if letters >= 4 {
			long = append(long, i)
		}
	}
	if len(long) == 0 {
		return ""
	}
	rng.Shuffle(len(long), func(i, j int) { long[i], long[j] = long[j], long[i] })
	for k := range 2 {
		i := long[k%len(long)]
		words[i] = typo(rng, words[i])
	}
	return strings.Join(words, " ")
}

// typo makes one mistake after the first letter of a word.
func typo(rng *rand.Rand, w string) string {
	c := []byte(w)
	i := 1 + rng.IntN(len(c)-2)
	letter := byte('a' + rng.IntN(26))
	switch rng.IntN(4) {
	case 0:
		return string(c[:i]) + string(c[i+1:])
	case 1:
		return string(c[:i]) + string(letter) + string(c[i:])
	case 2:
		c[i] = letter
	default:
		c[i], c[i+1] = c[i+1], c[i]
	}
	return string(c)
}
