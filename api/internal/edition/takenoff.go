package edition

import (
	"vigie/internal/takenoff"
	"vigie/watchlist"
	"vigie/watchlist/listfile"
)

// FindTakenOff returns the withdrawn or erased entry whose person a line may be, or "".
func FindTakenOff(index *takenoff.Index, line *listfile.Identity) watchlist.EntryID {
	row := takenoff.Row{Name: line.Name, Birth: line.Birth, Documents: line.Documents, SourceIDs: line.SourceKeys}
	if line.OwnCase {
		row.CaseReference = line.CaseReference
	}
	return index.Find(row)
}

// FindSuperseded returns the withdrawn entries whose person one of the newer entries has.
func FindSuperseded(withdrawn, newer []*watchlist.Entry) (ids []watchlist.EntryID) {
	convert := func(entries []*watchlist.Entry) (persons []*person) {
		for _, e := range entries {
			stored := Summarise(e, nil)[0]
			p := newPerson(&stored.Identity)
			p.entry = stored
			persons = append(persons, p)
		}
		return persons
	}
	older := convert(withdrawn)
	pair(convert(newer), older, sureRules)
	for _, p := range older {
		if !isSingle(p) {
			ids = append(ids, p.entry.ID)
		}
	}
	return ids
}
