package takenoff

import (
	"slices"

	"vigie/watchlist"
)

// Row is what a list says of a person. CaseReference is "" unless the row has one of its own.
type Row struct {
	Name, Birth, CaseReference string
	Documents, SourceIDs       []string
}

// Index finds those whom one owner has taken off.
type Index struct {
	key     []byte
	owner   watchlist.Origin
	lists   []string
	entries map[uint64]watchlist.EntryID
}

// NewIndex returns an empty index for the rows of a list, which may have no name.
func NewIndex(key []byte, owner watchlist.Origin, list watchlist.Source) *Index {
	lists := slices.Compact([]string{unnamedList, nameList(list)})
	return &Index{key: key, owner: owner, lists: lists, entries: map[uint64]watchlist.EntryID{}}
}

// Add takes the digests of an entry. Of two entries of one person, the one with the later id is found.
func (x *Index) Add(id watchlist.EntryID, digests []uint64) {
	for _, digest := range digests {
		x.entries[digest] = max(x.entries[digest], id)
	}
}

// IsEmpty reports whether nobody was taken off.
func (x *Index) IsEmpty() bool { return len(x.entries) == 0 }

// Find returns the withdrawn or erased entry whose person the row may be, or "".
func (x *Index) Find(row Row) watchlist.EntryID {
	if x.IsEmpty() {
		return ""
	}
	return x.findMarks(markRow(row)...)
}

// HasCase reports whether the row's name was taken off under the row's own case.
func (x *Index) HasCase(row Row) bool {
	return !x.IsEmpty() && row.CaseReference != "" && x.findMarks(markCase(reduceName(row.Name), row.CaseReference)) != ""
}

// IsNewCase reports whether the entry that Find returns surely had another case. Digests tell that only under the same name.
func (x *Index) IsNewCase(row Row) bool {
	named := x.findMarks(markName("name", reduceName(row.Name)))
	return row.CaseReference != "" && named != "" && named == x.Find(row) && !x.HasCase(row)
}

func (x *Index) findMarks(marks ...string) watchlist.EntryID {
	for _, mark := range marks {
		for _, list := range x.lists {
			if id := x.entries[digestMark(x.key, x.owner, list, mark)]; id != "" {
				return id
			}
		}
	}
	return ""
}
