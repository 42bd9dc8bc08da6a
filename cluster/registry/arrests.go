package registry

import (
	"iter"

	"vigie/watchlist"
)

// StandingArrests iterates over the arrests, the newest first. It may leave out those whose entry is withdrawn or gone.
func (s *Store) StandingArrests() iter.Seq2[watchlist.Arrest, error] {
	return listNewest[watchlist.Arrest](s, Arrests.bucket, term{kind: standingArrests})
}

// isStanding reports whether an arrest's alert may still be in force. A merged one always may, since it depends on another entry.
func (v *View) isStanding(arrest *watchlist.Arrest) (bool, error) {
	alert, err := v.Alert(&watchlist.Adjudication{ID: arrest.Record, Encounter: watchlist.Encounter{Entry: arrest.Entry}}, arrest.At)
	isMerged := alert.ID != arrest.Entry || alert.End.Kind == watchlist.EndMerged
	mayReturn := alert.Entry != nil && alert.Entry.Status != watchlist.StatusWithdrawn
	return isMerged || alert.Ended == "" || mayReturn, err
}
