package stop

import (
	"errors"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// ReadStop brings a copy of a record up to date with this node's list, and returns its stop. It does not wait for the cluster to
// mark the record, so it also works while the node is cut off.
func (v *LocalRecords) ReadStop(a *watchlist.Adjudication) lifecycle.Stop {
	stop := v.GatherStop(a)
	stop.Refresh(v.Now().UnixMilli())
	for _, l := range stop {
		lifecycle.NoteLiftedBlock(l.Record, l.Alert, v.findAcceptance)
	}
	return stop
}

// findAcceptance returns when this country last accepted a partner's item, or 0. An edge post does not know.
func (v *LocalRecords) findAcceptance(item watchlist.EntryID) int64 {
	decisions, _ := registry.PartnerDecisions.List(v.Registry) // The record then says that it was accepted, without the date.
	for _, d := range decisions {
		if last := d.Last(); d.Item == item && last.Kind == watchlist.DecisionAccept {
			return last.At
		}
	}
	return 0
}

// GatherStop returns the stop of a record with its records as they are stored, joined with the stops of the records sameAs.
func (v *LocalRecords) GatherStop(a *watchlist.Adjudication, sameAs ...watchlist.AdjudicationID) lifecycle.Stop {
	if v.IsAboutDocument(a) {
		a.Document, a.Action = true, watchlist.ActionSeizeDocument
	}
	stop, err := lifecycle.ReadStop(a, lifecycle.Source{
		Record: v.Adjudication,
		Alert:  func(a *watchlist.Adjudication, _ int64) (lifecycle.Alert, error) { return v.FindAlert(a), nil },
	}, v.Now().UnixMilli(), sameAs...)
	if err != nil {
		v.Log.Warn("the other records of a stop could not be read", "error", err)
	}
	return stop
}

// Refresh is ReadStop for a caller that needs only the record and its alert.
func (v *LocalRecords) Refresh(a *watchlist.Adjudication) lifecycle.Alert {
	return v.ReadStop(a)[0].Alert
}

// FindAlert returns what this node knows now of a record's entry or reported document.
func (v *LocalRecords) FindAlert(a *watchlist.Adjudication) lifecycle.Alert {
	alert, err := lifecycle.FindAlert(a, func(id watchlist.EntryID) (lifecycle.Alert, error) {
		alert, err := v.readAlert(id)
		if errors.Is(err, watchlist.ErrNotFound) {
			return v.judgeMissing(id, a)
		}
		return alert, err
	})
	if err == nil && alert.End.Kind == watchlist.EndExecuted {
		listArrests := func(id watchlist.EntryID) ([]watchlist.Arrest, error) { return registry.Arrests.Select(v.Registry, id) }
		err = alert.ReadExecuted(listArrests, v.Registry.AlertEnd)
	}
	if err == nil {
		err = alert.ReadHolds(a, v.Holds)
	}
	if err == nil {
		err = alert.DoubtExpiry(v.Registry.IsEndUnconfirmed)
	}
	if alert.Ended != "" {
		alert.DoubtEnd(a, !v.Stamp().Connected)
	}
	if err != nil {
		v.Log.Warn("the entry of a record could not be read", "error", err)
		return lifecycle.Alert{ID: a.EntryID(), Unknown: true}
	}
	return alert
}

func (v *LocalRecords) readAlert(id watchlist.EntryID) (lifecycle.Alert, error) {
	now, doubt := v.Now().UnixMilli(), v.Stamp().Clock
	e, err := v.Registry.Entry(id)
	if err == nil {
		alert := lifecycle.AlertOf(e, now)
		alert.MayHaveExpired = doubt.MayHaveEnded(e.ExpiresAt)
		alert.History, err = v.Registry.EntryChanges(id)
		return alert, err
	}
	if !errors.Is(err, watchlist.ErrNotFound) {
		return lifecycle.Alert{}, err
	}
	for _, p := range v.Provisional() {
		if p.Entry.ID == id && p.Matchable(now) {
			return lifecycle.Alert{ID: id, Entry: p.Entry, MayHaveExpired: doubt.MayHaveEnded(p.EndsAt)}, nil
		} else if p.Entry.ID == id {
			return lifecycle.Alert{ID: id, Entry: p.Entry, Ended: watchlist.EndingExpired}, nil
		}
	}
	r, err := v.Registry.Report(watchlist.ReportID(id))
	if err != nil {
		return lifecycle.Alert{}, err
	}
	return lifecycle.Alert{ID: id, Report: r, Ended: r.Ending(now), MayHaveExpired: doubt.MayHaveEnded(r.KeepUntil)}, nil
}

// judgeMissing returns the alert of an entry that this node lacks.
func (v *LocalRecords) judgeMissing(id watchlist.EntryID, a *watchlist.Adjudication) (lifecycle.Alert, error) {
	alert := lifecycle.Alert{ID: id, Ended: watchlist.EndingRemoved}
	var err error
	alert.End, err = v.Registry.AlertEnd(id)
	// An own entry that another node showed may be a provisional one there.
	wasListed := alert.End.Kind != "" || a.Ended != ""
	if !wasListed && id.Origin() == v.Country && a.Encounter.Node != v.Stamp().Node {
		return lifecycle.Alert{ID: id, Unknown: true}, err
	}
	return alert, err
}

// IsReport reports whether an id is that of a reported document.
func (v *LocalRecords) IsReport(id watchlist.EntryID) bool {
	_, err := v.Registry.Report(watchlist.ReportID(id))
	return err == nil
}

// IsAboutDocument reports whether a record is about a reported document. A record that was opened while some member ran
// an earlier release does not say so itself, and has no action.
func (v *LocalRecords) IsAboutDocument(a *watchlist.Adjudication) bool {
	return a.Document || a.Action == "" && v.IsReport(a.Encounter.Entry)
}
