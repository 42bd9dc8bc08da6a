package registry

import (
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// AlertOfRuledOut returns what is known at now of a note's entry, or of the entry into which it was merged.
func (v *View) AlertOfRuledOut(note *lifecycle.RuledOut, now int64) (lifecycle.Alert, error) {
	return v.Alert(&watchlist.Adjudication{ID: note.Record.In(note.Entry.Origin()), Encounter: watchlist.Encounter{Entry: note.Entry}}, now)
}

// Relistings returns one note for each entry whose person the owner must list again.
func (s *Store) Relistings(now int64) ([]lifecycle.RuledOut, error) {
	return read(s, func(v *View) ([]lifecycle.RuledOut, error) { return v.Relistings(now) })
}

// Relistings returns one note for each entry whose person the owner must list again.
func (v *View) Relistings(now int64) (tasks []lifecycle.RuledOut, _ error) {
	notes, err := RuledOut.List(v)
	if err != nil {
		return nil, err
	}
	for _, note := range notes {
		alert, err := v.AlertOfRuledOut(&note, now)
		if err != nil {
			return nil, err
		}
		note.Entry = alert.ID
		arrests, err := Arrests.ListOf(v, note.Entry)
		if err != nil {
			return nil, err
		}
		isListed := slices.ContainsFunc(tasks, func(task lifecycle.RuledOut) bool { return task.Entry == note.Entry })
		if !isListed && note.NeedsRelisting(alert, arrests, now) {
			tasks = append(tasks, note)
		}
	}
	return tasks, nil
}

// PutErasedOwner notes which service owned an entry that is being erased, so that its tasks still reach that service.
func (t *Tx) PutErasedOwner(e *watchlist.Entry) error {
	end, err := t.AlertEnd(e.ID)
	if err != nil {
		return err
	}
	return t.putAs(bucketEndNotes, []byte(e.ID), endNote{Entry: e.ID, End: end, Owner: e.Origin.Authority})
}

// ErasedOwner returns the service that owned an erased entry, or "" if that is not known.
func (s *Store) ErasedOwner(id watchlist.EntryID) (string, error) {
	return read(s, func(v *View) (string, error) {
		note, err := getOr(v, bucketEndNotes, []byte(id), endNote{})
		return note.Owner, err
	})
}
