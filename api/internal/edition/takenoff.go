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
