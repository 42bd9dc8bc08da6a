package registry

import (
	"errors"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/stop/lifecycle"
)

// endNote says how an entry ended that has left the registry. Of an executed entry that is still here, it has only the arrest that was
// meant. It holds nothing of the person.
type endNote struct {
	Entry watchlist.EntryID  `cbor:"1,keyasint"`
	End   watchlist.AlertEnd `cbor:"2,keyasint"`
	// Owner is the service of an own entry that was erased at feature level 11 or later.
	Owner string          `cbor:"3,keyasint,omitempty"`
	Block watchlist.Block `cbor:"4,keyasint,omitempty"`
}

// AlertEnd returns how an erased entry or a deleted copy ended, or the zero value if nobody said.
func (s *Store) AlertEnd(id watchlist.EntryID) (watchlist.AlertEnd, error) {
	return read(s, func(v *View) (watchlist.AlertEnd, error) { return v.AlertEnd(id) })
}

// AlertEnd returns how an erased entry or a deleted copy ended, or the zero value if nobody said.
func (v *View) AlertEnd(id watchlist.EntryID) (watchlist.AlertEnd, error) {
	note, err := getOr(v, bucketEndNotes, []byte(id), endNote{})
	note.End.Block = note.Block
	return note.End, err
}

// PutAlertEnd notes how an entry ended that leaves the registry. The zero value deletes an earlier note.
func (t *Tx) PutAlertEnd(id watchlist.EntryID, end watchlist.AlertEnd) error {
	if end == (watchlist.AlertEnd{}) {
		return t.drop(bucketEndNotes, []byte(id))
	}
	return t.putAs(bucketEndNotes, []byte(id), endNote{Entry: id, End: end})
}

// Alert returns what is known at now of the entry or reported document of a record.
func (s *Store) Alert(a *watchlist.Adjudication, now int64) (lifecycle.Alert, error) {
	return read(s, func(v *View) (lifecycle.Alert, error) { return v.Alert(a, now) })
}

// Alert returns what is known at now of the entry or reported document of a record.
func (v *View) Alert(a *watchlist.Adjudication, now int64) (lifecycle.Alert, error) {
	alert, err := lifecycle.FindAlert(a, func(id watchlist.EntryID) (lifecycle.Alert, error) {
		alert := lifecycle.Alert{ID: id}
		e, err := v.Entry(id)
		if err == nil {
			alert = lifecycle.AlertOf(e, now)
			alert.History, err = v.EntryChanges(id)
			return alert, err
		}
		if !errors.Is(err, watchlist.ErrNotFound) {
			return alert, err
		}
		alert.Ended, err = v.Ending(a.ID, id, now)
		if err != nil {
			return alert, err
		}
		if a.Document {
			if alert.Report, err = v.Report(watchlist.ReportID(id)); !errors.Is(err, watchlist.ErrNotFound) {
				return alert, err
			}
			alert.Report = nil
		}
		alert.End, err = v.AlertEnd(id)
		if alert.Ended == "" && alert.End.Kind != "" {
			alert.Ended = watchlist.EndingRemoved // The entry was listed and ended in a time that a restore has lost.
		}
		return alert, err
	})
	if err == nil && alert.End.Kind == watchlist.EndExecuted {
		err = alert.ReadExecuted(func(id watchlist.EntryID) ([]watchlist.Arrest, error) { return Arrests.Select(v, id) }, v.AlertEnd)
	}
	if err == nil {
		err = alert.ReadHolds(a, func(id watchlist.EntryID) ([]watchlist.Hold, error) { return Holds.ListOf(v, id) })
	}
	if err == nil {
		err = alert.DoubtExpiry(v.isEndUnconfirmed)
	}
	return alert, err
}

// IsEndUnconfirmed reports whether an entry is a partner's whose feed has not withdrawn it. An edge post does not see that feed.
func (s *Store) IsEndUnconfirmed(id watchlist.EntryID) (bool, error) {
	return read(s, func(v *View) (bool, error) { return v.isEndUnconfirmed(id) })
}

func (v *View) isEndUnconfirmed(id watchlist.EntryID) (bool, error) {
	level, err := Level.Get(v)
	if err != nil || level < command.RoutesLevel {
		return false, err
	}
	if home, err := Home.Get(v); !errors.Is(err, watchlist.ErrNotFound) {
		return feed.ID(home.Feed).Origin() != id.Origin(), err
	}
	shown, err := v.ReceivedBucket(id.Origin(), feed.Bucket(string(id)))
	return slices.ContainsFunc(shown, func(r ReceivedRecord) bool { return r.ID == string(id) && r.Revoked == 0 }), err
}

// OpenAdjudication returns a new record of an encounter, without storing it.
func (s *Store) OpenAdjudication(id watchlist.AdjudicationID, e *watchlist.Encounter, now int64) (watchlist.Adjudication, error) {
	return read(s, func(v *View) (watchlist.Adjudication, error) { return v.OpenAdjudication(id, e, now) })
}

// OpenAdjudication returns a new record of an encounter, without storing it.
func (v *View) OpenAdjudication(id watchlist.AdjudicationID, e *watchlist.Encounter, now int64) (watchlist.Adjudication, error) {
	a := watchlist.Adjudication{ID: id, Encounter: *e, Status: watchlist.VerdictPossible, OpenedAt: now, BorrowsPhotos: true}
	listed, err := v.Entry(e.Entry)
	if err == nil {
		a.Action, a.Specimen = listed.Action, listed.Specimen
	}
	if !errors.Is(err, watchlist.ErrNotFound) {
		return a, err
	}
	// An encounter has no field for this, so that members and homes of an earlier release take it too.
	_, err = v.Report(watchlist.ReportID(e.Entry))
	if errors.Is(err, watchlist.ErrNotFound) {
		return a, nil
	}
	a.Document, a.Action = true, watchlist.ActionSeizeDocument
	return a, err
}
