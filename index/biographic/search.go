package biographic

import (
	"slices"

	"vigie/watchlist"
)

// BornAlike lists, in the order of their ids, the entries that share the full date of birth and
// one word of a name with a probe, or the year of birth and two words. Day and month may have
// changed places.
func (x *Index) BornAlike(probe []watchlist.Name, birth watchlist.Birth) []watchlist.EntryID {
	x.mu.RLock()
	defer x.mu.RUnlock()
	var spelt [][]*spelling
	for _, n := range probe {
		spelt = append(spelt, spellName(n, x.list.lookUp)...)
	}
	words := distinctWords(spelt)
	var found []watchlist.EntryID
	for _, year := range birthYears(birth) {
		shared := map[*record]int{}
		for _, w := range words {
			for _, r := range x.list.postings[posting{w, year}] {
				if shared[r]++; shared[r] == 2 || shared[r] == 1 && r.bornOn(birth) {
					found = append(found, r.id)
				}
			}
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// bornOn reports whether the record has the same full date of birth.
func (r *record) bornOn(birth watchlist.Birth) bool {
	swapped := watchlist.PartialDate{Year: birth.From.Year, Month: birth.From.Day, Day: birth.From.Month}
	return birth.Precision() == watchlist.BirthByDay && slices.ContainsFunc(r.births, func(b watchlist.Birth) bool {
		return b.To.IsZero() && (b.From == birth.From || b.From == swapped)
	})
}
