package edition

import (
	"hash/maphash"
	"iter"
	"maps"
	"math"
	"slices"
	"strings"
	"unique"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/docnum"
	"vigie/watchlist/list/listfile"
)

// Making says where an entry came from. Many entries share one.
type Making struct {
	// Source lacks the id within another service's list, and the dataset.
	Source watchlist.Source
	Batch  watchlist.BatchID
	// IsIrregular marks an entry that its keys may not find: it was corrected, or does not tell how it was made.
	IsIrregular bool
}

// DescribeMaking returns where an entry came from.
func DescribeMaking(e *watchlist.Entry) Making {
	creation, hasCreation := e.Created()
	m := Making{Source: e.Source, Batch: creation.Batch, IsIrregular: !hasCreation || e.Corrected.Revision > 1}
	if e.Source.IsPublic() {
		m.Source = watchlist.Source{Format: e.Source.Format}
	}
	return m
}

var keySeed = maphash.MakeSeed()

func hashText(text string) uint32 { return uint32(maphash.String(keySeed, text)) }

// HashKeys returns the hashes of an entry's name, birth, case and documents. Every rule that ties a line to an entry needs one of
// these to be the same. The hashes hold only within this process.
func HashKeys(e *watchlist.Entry) []uint32 {
	id := listfile.IdentityOf(e)
	id.OwnCase = true
	return hashKeys(&id)
}

func hashKeys(id *listfile.Identity) []uint32 {
	keys := make([]uint32, 1, 3+len(id.Documents))
	for _, word := range cell.Words(id.Name) {
		keys[0] += hashText(word) // The order of the words does not count.
	}
	if id.Birth != "" {
		keys = append(keys, hashText(id.Birth))
	}
	if id.OwnCase {
		keys = append(keys, hashText(strings.Join(cell.Words(id.CaseReference), "")))
	}
	for _, number := range id.Documents {
		keys = append(keys, hashText(docnum.Normalise(number)))
	}
	return keys
}

// Sieve picks the entries that can bear on a file, so that a short file costs little on a long list. Show it all entries with Takes,
// read those that it takes, and tell it of them with Learn. Repeat that with the rest for as long as Learn says.
type Sieve struct {
	persons   []listfile.Identity
	source    watchlist.Source
	isExcerpt bool
	keys      map[uint32]bool
	// room has how many more entries are needed of each group of which the file may have a person.
	room map[group]int
	// refused is the making of the last entry that was not taken. Its neighbours mostly have the same.
	refused unique.Handle[Making]
}

// NewSieve returns a sieve for the arguments of Recognise. For those of ProposeList, name is "" and isExcerpt is true.
func NewSieve(persons []listfile.Identity, name string, isExcerpt bool) *Sieve {
	s := &Sieve{persons: persons, isExcerpt: isExcerpt, keys: make(map[uint32]bool, len(persons)), room: map[group]int{}}
	s.source = watchlist.Source{Format: watchlist.SourceOffice, ID: name}
	for i := range persons {
		for _, key := range hashKeys(&persons[i]) {
			s.keys[key] = true
		}
	}
	return s
}

// EachKey yields the keys for which Takes takes an entry. Once it has refused one, it takes no other of that making without such a key.
func (s *Sieve) EachKey() iter.Seq[uint32] { return maps.Keys(s.keys) }

// Takes reports whether an entry that has not ended must be read.
func (s *Sieve) Takes(making unique.Handle[Making], keys []uint32) bool {
	if slices.ContainsFunc(keys, func(key uint32) bool { return s.keys[key] }) {
		return true
	}
	if making == s.refused {
		return false
	}
	m := making.Value()
	if m.IsIrregular || (m.Source == s.source && !s.isExcerpt) {
		return true
	}
	if g, ok := findGroup(m.Source, m.Batch, s.source); ok && s.room[g] > 0 {
		s.room[g]--
		return true
	}
	s.refused = making
	return false
}

// Learn notes what some entries that were read make necessary, and reports whether that is anything new.
func (s *Sieve) Learn(stored []*Stored) (needsMore bool) {
	s.refused = unique.Handle[Making]{}
	for _, e := range stored {
		g, ok := findGroup(e.Source, e.Batch, s.source)
		if _, isKnown := s.room[g]; !ok || isKnown {
			continue
		}
		// A file has less than half of a longer group, and that is all that counts, unless the group becomes its list.
		s.room[g], needsMore = 2*len(s.persons)+1, true
		if g.list == "" && listfile.IsProposedName(s.source.ID) && !s.isExcerpt {
			s.room[g] = math.MaxInt
		}
	}
	// A line gets its namesake's case where a spreadsheet has retyped it; see restoreCases.
	cases := map[uint32][]string{}
	for i := range s.persons {
		if line := &s.persons[i]; line.OwnCase {
			name := hashKeys(line)[0]
			cases[name] = append(cases[name], line.CaseReference)
		}
	}
	for _, e := range stored {
		for _, typed := range cases[hashKeys(&listfile.Identity{Name: e.Name})[0]] {
			key := hashText(strings.Join(cell.Words(e.CaseReference), ""))
			if !s.keys[key] && IsRetyped(typed, e.CaseReference) {
				s.keys[key] = true
				needsMore = true
			}
		}
	}
	return needsMore
}
