package desk

import (
	"fmt"
	"slices"

	"vigie/matcher/eval"
	"vigie/matcher/eval/evalnames"
	"vigie/watchlist"
)

// RealReport is what RunReal measured, with a row for each kind of list.
type RealReport struct {
	Seed       uint64  `json:"seed"`
	Splits     int     `json:"splits"`
	WestAfrica realRow `json:"west_africa"`
	Region     realRow `json:"region"`
	WithOFAC   realRow `json:"with_ofac"`
}

// realRow holds the counts of all rounds on one kind of list.
type realRow struct {
	Entries int `json:"entries"`
	// Innocents are the unlisted who were referred, by nationality. Those from outside the region stand under "".
	Innocents map[watchlist.Country]*Count `json:"innocents"`
	// The others count listed persons who were found. Undated and Neighbour are of the region alone.
	Dated     Count `json:"dated"`
	Undated   Count `json:"undated"`
	Variants  Count `json:"variants"`
	Neighbour Count `json:"neighbour"`
}

func (r *realRow) countInnocents(nationality watchlist.Country) *Count {
	if !slices.Contains(evalnames.RegionCountries, nationality) {
		nationality = ""
	}
	if r.Innocents == nil {
		r.Innocents = map[watchlist.Country]*Count{}
	}
	if r.Innocents[nationality] == nil {
		r.Innocents[nationality] = &Count{}
	}
	return r.Innocents[nationality]
}

func (r *realRow) sumInnocents(nationalities ...watchlist.Country) (sum Count) {
	for _, nationality := range nationalities {
		sum.N += r.countInnocents(nationality).N
		sum.Of += r.countInnocents(nationality).Of
	}
	return sum
}

// Markdown returns the table. Its intervals count a traveller once, however often the folds were dealt.
func (r *RealReport) Markdown() string {
	var b eval.Page
	b.WriteString("Per cent, the 95 % interval, and the counts.\n\n")
	b.Head("the list | West Africans | the region alone | the region and OFAC")
	b.Rowf("entries | %d | %d | %d", r.WestAfrica.Entries, r.Region.Entries, r.WithOFAC.Entries)
	writeRow := func(title string, pick func(*realRow) Count) {
		format := func(c Count) string { return c.cell(c.Of / r.Splits) }
		b.Row(title, format(pick(&r.WestAfrica)), format(pick(&r.Region)), format(pick(&r.WithOFAC)))
	}
	writeRow("the region's innocents referred", func(row *realRow) Count { return row.sumInnocents(evalnames.RegionCountries...) })
	for _, nationality := range evalnames.RegionCountries {
		writeRow("– "+string(nationality), func(row *realRow) Count { return row.sumInnocents(nationality) })
	}
	writeRow("other innocents referred", func(row *realRow) Count { return row.sumInnocents("") })
	writeRow("found under their own papers: dated entry", func(row *realRow) Count { return row.Dated })
	writeRow("– undated entry, of the region", func(row *realRow) Count { return row.Undated })
	writeRow("found as another publisher has them", func(row *realRow) Count { return row.Variants })
	writeRow("found with a neighbour's passport", func(row *realRow) Count { return row.Neighbour })
	fmt.Fprintf(&b, "\nSeed %d, dealt %d times.\n", r.Seed, r.Splits)
	return b.String()
}
