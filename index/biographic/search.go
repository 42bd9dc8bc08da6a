package biographic

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/names"
)

// mostHoldersOfRare is the number of entries up to which a word finds its holders by the year alone. That finds a rare
// surname beside a clipped given name.
const mostHoldersOfRare = 10

// BornAlike lists, in the order of their ids, the entries that share the full date of birth and
// one word of a name with a probe, or the year of birth and two words or a rare one. Day and month may have
// changed places, and any word but the rare one may have a slip.
func (x *Index) BornAlike(probe []watchlist.Name, birth watchlist.Birth) []watchlist.EntryID {
	x.mu.RLock()
	defer x.mu.RUnlock()
	var spelt [][]*spelling
	for _, n := range probe {
		for _, reading := range names.ProbeReadings(n) {
			spelt = append(spelt, spellName(reading, x.list.lookUp)...)
		}
	}
	asTyped := len(distinctWords(spelt))
	for _, n := range probe {
		for _, raw := range names.Split(n) {
			spelt = append(spelt, x.list.findSlips(raw))
		}
	}
	words := distinctWords(spelt)
	var found []watchlist.EntryID
	day, numbers := encodeDay(birth.From), make([]uint32, 0, 1024)
	for _, year := range birthYears(birth) {
		numbers = numbers[:0]
		for i, w := range words {
			isRare := i < asTyped && w.holders <= mostHoldersOfRare
			for _, p := range x.list.postings[posting{w, year}] {
				numbers = append(numbers, p.number)
				if isRare || (p.day == day || p.day == severalDays) && x.list.numbered[p.number].bornOn(birth) {
					found = append(found, x.list.numbered[p.number].id)
				}
			}
		}
		// A record that holds two of the words is there twice.
		slices.Sort(numbers)
		for i := 1; i < len(numbers); i++ {
			if numbers[i] == numbers[i-1] {
				found = append(found, x.list.numbered[numbers[i]].id)
			}
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// bornOn reports whether the record has the same full date of birth. A register's default day is shared by so many that it
// counts only where something else can tell the person from the others: a weak alias, or the parents or the photo of a
// woman who may have married.
func (r *record) bornOn(birth watchlist.Birth) bool {
	mayBeWife := !r.isMale && (r.hasParents || r.hasFace)
	countsDefault := (mayBeWife || r.hasWeakAlias) && birth.From.IsRegisterDefault()
	if birth.Precision() != watchlist.BirthByDay && !countsDefault {
		return false
	}
	swapped := watchlist.PartialDate{Year: birth.From.Year, Month: birth.From.Day, Day: birth.From.Month}
	return slices.ContainsFunc(r.births, func(b watchlist.Birth) bool {
		return b.To.IsZero() && (b.From == birth.From || b.From == swapped)
	})
}
