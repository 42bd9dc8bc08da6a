package edition

import (
	"vigie/watchlist"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/list/takenoff"
)

// FindTakenOff returns the withdrawn or erased entry whose person a line may be, or "".
func FindTakenOff(index *takenoff.Index, line *listfile.Identity) watchlist.EntryID {
	return index.Find(makeRow(line))
}

func makeRow(line *listfile.Identity) takenoff.Row {
	row := takenoff.Row{Name: line.Name, Birth: line.Birth, Documents: line.Documents, SourceIDs: line.SourceKeys}
	if line.OwnCase {
		row.CaseReference = line.CaseReference
	}
	return row
}

// FindSuperseded returns the withdrawn entries whose person one of the newer entries has, unless as another list's case.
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
		if isSingle(p) {
			continue
		}
		source := p.partner.entry.Source
		isOfOtherList := source != watchlist.Source{} && source != p.entry.Source
		if !isOfOtherList || p.reference == p.partner.reference {
			ids = append(ids, p.entry.ID)
		}
	}
	return ids
}
