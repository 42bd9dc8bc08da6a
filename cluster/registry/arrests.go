package registry

import (
	"iter"

	"vigie/watchlist"
)

// arrestKey names an arrest. Those of one entry lie together.
func arrestKey(entry watchlist.EntryID, record watchlist.AdjudicationID) []byte {
	return []byte(string(entry) + "/" + string(record))
}

// Arrests lists the arrests on an entry, or on all entries if entry is "".
func (s *Store) Arrests(entry watchlist.EntryID) ([]watchlist.Arrest, error) {
	return read(s, func(v *View) ([]watchlist.Arrest, error) { return v.Arrests(entry) })
}

// Arrests lists the arrests on an entry, or on all entries if entry is "".
func (v *View) Arrests(entry watchlist.EntryID) ([]watchlist.Arrest, error) {
	if entry == "" {
		return allAs[watchlist.Arrest](v, bucketArrests)
	}
	return allWithPrefix[watchlist.Arrest](v, bucketArrests, arrestKey(entry, ""))
}

// PutArrest stores an arrest.
func (t *Tx) PutArrest(a watchlist.Arrest) error {
	return t.putAs(bucketArrests, arrestKey(a.Entry, a.Record), a)
}

// DropArrest deletes the arrest of a hit or a hit report, if there is one.
func (t *Tx) DropArrest(entry watchlist.EntryID, record watchlist.AdjudicationID) error {
	return t.dropAny(bucketArrests, arrestKey(entry, record))
}

// StandingArrests iterates over the arrests, the newest first. It may leave out those whose entry is withdrawn or gone.
func (s *Store) StandingArrests() iter.Seq2[watchlist.Arrest, error] {
	return listNewest[watchlist.Arrest](s, bucketArrests, term{kind: standingArrests})
}

// isStanding reports whether an arrest's alert may still be in force. A merged one always may, since it depends on another entry.
func (v *View) isStanding(arrest *watchlist.Arrest) (bool, error) {
	alert, err := v.Alert(&watchlist.Adjudication{ID: arrest.Record, Encounter: watchlist.Encounter{Entry: arrest.Entry}}, arrest.At)
	isMerged := alert.ID != arrest.Entry || alert.End.Kind == watchlist.EndMerged
	mayReturn := alert.Entry != nil && alert.Entry.Status != watchlist.StatusWithdrawn
	return isMerged || alert.Ended == "" || mayReturn, err
}
