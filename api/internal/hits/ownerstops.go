package hits

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/internal/lifecycle"
	"vigie/watchlist"
)

// ownerStop is a stop with the alert that it is on.
type ownerStop struct {
	gen.Stop
	alert lifecycle.Alert
	// isOver tells that nobody is kept at a post on the alert any more, although no release is recorded.
	isOver bool
	// record is nil unless the stop is a recent one in this country.
	record *watchlist.Adjudication
}

func newOwnerStop(x watchlist.Arrest, alert lifecycle.Alert) ownerStop {
	stop := ownerStop{alert: alert, Stop: gen.Stop{
		Id: string(x.Record), EntryId: string(alert.ID), Post: x.Post,
		At: wire.TimeAt(x.At), Since: wire.TimeAt(x.At), Erased: alert.Entry == nil, Specimen: alert.Entry != nil && alert.Entry.Specimen,
	}}
	// A release from before the record was opened again says nothing of where the traveller is now.
	if lifecycle.IsCustody(x.Measure) {
		stop.Measure, stop.Held = gen.Measure(x.Measure), true
	}
	if country := x.Record.Origin(); country != alert.ID.Origin() {
		stop.Partner = string(country)
	}
	stop.isOver = alert.Ended != "" && x.Measure == watchlist.MeasureHandedOver
	return stop
}

// ListStops lists who waits or is held on the entries of the caller's service, and whom it must list again.
func (h *Overview) ListStops(ctx context.Context, req gen.ListStopsRequestObject) (gen.ListStopsResponseObject, error) {
	c := request.CallOf(ctx)
	v, err := h.Access.BeginRead(ctx, false, req.Params.MinIndex)
	if err != nil {
		return nil, err
	}
	if req.Params.Partner != "" || req.Params.EdgePost != "" {
		list, err := h.listBeforeRemoval(c, v, req.Params)
		return gen.ListStops200JSONResponse(list), err
	}
	list, err := h.listOwnStops(c, watchlist.EntryID(req.Params.EntryId), func(stop *ownerStop) bool {
		isAskedFor := req.Params.EntryId == stop.EntryId || (req.Params.EntryId == "" && !stop.isOver)
		if isAskedFor {
			stop.EntryName = access.VisibleName(v, stop.alert.Entry)
			c.RecordSubject(stop.alert.ID, false)
		}
		return isAskedFor
	})
	if err == nil {
		list.Ended, err = h.listEnded(c, v, req.Params.EntryId)
	}
	return gen.ListStops200JSONResponse(list), err
}

// ListTasks returns the stops that wait for the caller's service, without names.
func (h *Overview) ListTasks(c *request.Call) (gen.StopList, error) {
	list, err := h.listOwnStops(c, "", func(*ownerStop) bool { return true })
	list.Items = slices.DeleteFunc(list.Items, func(s gen.Stop) bool { return !s.Task && !s.CallsOwner })
	return list, err
}

// FindStoppedEntries returns the entries on which somebody waits, is held or was handed over. It may lack withdrawn ones.
func (h *Overview) FindStoppedEntries() (map[watchlist.EntryID]bool, error) {
	stops, err := h.collectStops("", h.Now().UnixMilli())
	entries := map[watchlist.EntryID]bool{}
	for _, stop := range stops {
		entries[stop.alert.ID] = true
	}
	return entries, err
}

// listOwnStops returns those stops of the caller's service that admit accepts. admit may complete a stop. entry is that of
// collectStops.
func (h *Overview) listOwnStops(c *request.Call, entry watchlist.EntryID, admit func(*ownerStop) bool) (list gen.StopList, _ error) {
	now := h.Now().UnixMilli()
	stops, err := h.collectStops(entry, now)
	if err != nil {
		return list, err
	}
	list.Items, err = h.selectOwn(c, stops, admit)
	if err != nil {
		return list, err
	}
	relistings, err := h.collectRelistings(now)
	if err != nil {
		return list, err
	}
	list.ListAgain, err = h.selectOwn(c, relistings, admit)
	return list, err
}

func (h *Overview) selectOwn(c *request.Call, stops []ownerStop, admit func(*ownerStop) bool) ([]gen.Stop, error) {
	caller, err := h.Access.Owner(c)
	if err != nil {
		return nil, err
	}
	own := []gen.Stop{}
	for _, stop := range stops {
		owner, err := h.findOwner(stop.alert)
		if err != nil {
			return nil, err
		}
		if stop.alert.ID.Origin() == caller.Country && h.Access.SameOwner(owner, caller) && admit(&stop) {
			own = append(own, stop.Stop)
		}
	}
	slices.SortFunc(own, compareStops)
	return own, nil
}

// compareStops puts the newest first.
func compareStops(a, b gen.Stop) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(a.Id, b.Id)) }

// findOwner returns the owner of an alert. If that is not known, the service that runs the cluster stands in.
func (h *Overview) findOwner(alert lifecycle.Alert) (watchlist.Origin, error) {
	if alert.Entry != nil {
		return alert.Entry.Origin, nil
	}
	owner, err := h.Access.Cluster.Origin()
	if err != nil {
		return owner, err
	}
	service, err := h.Notes.ErasedOwner(alert.ID)
	owner.Authority = cmp.Or(service, owner.Authority)
	return owner, err
}

// findAlert returns the alert of an entry that was on the list, and has therefore ended if the node lacks it.
func (h *Overview) findAlert(id watchlist.EntryID) lifecycle.Alert {
	return h.Records.FindAlert(&watchlist.Adjudication{Encounter: watchlist.Encounter{Entry: id}, Ended: watchlist.EndingRemoved})
}

func (h *Overview) collectRelistings(now int64) ([]ownerStop, error) {
	notes, err := h.Notes.Relistings(now)
	return wire.Map(notes, func(note lifecycle.RuledOut) ownerStop {
		stop := newOwnerStop(watchlist.Arrest{Record: note.Record, Post: note.Post, At: note.At}, h.findAlert(note.Entry))
		stop.Ticket, stop.Task = note.Ticket, true
		stop.Free, stop.Escaped = note.IsFree, note.Escaped
		return stop
	}), err
}

// listRecentReports returns the reports on which partners may still keep somebody.
func (h *Overview) listRecentReports(now int64) (reports []watchlist.HitReport, _ error) {
	own, err := h.Access.Cluster.Origin()
	if err != nil {
		return nil, err
	}
	for r, err := range h.Notes.StoppingReports() {
		if err != nil || now >= r.CreatedAt+watchlist.WatchHit {
			return reports, err
		}
		if r.ID.Origin() != own.Country {
			reports = append(reports, r)
		}
	}
	return reports, nil
}

// collectArrests returns the arrests whose alert may be in force, and all on an entry and on the alerts of some reports.
func (h *Overview) collectArrests(entry watchlist.EntryID, reports []watchlist.HitReport) ([]watchlist.Arrest, error) {
	found := map[watchlist.AdjudicationID]watchlist.Arrest{}
	for arrest, err := range h.Notes.StandingArrests() {
		if err != nil {
			return nil, err
		}
		found[arrest.Record] = arrest
	}
	entries := wire.Map(reports, func(r watchlist.HitReport) watchlist.EntryID { return h.findAlert(r.Entry).ID })
	if entry != "" {
		entries = append(entries, entry)
	}
	for _, id := range entries {
		arrests, err := h.Notes.Arrests(id)
		if err != nil {
			return nil, err
		}
		for _, arrest := range arrests {
			found[arrest.Record] = arrest
		}
	}
	return slices.Collect(maps.Values(found)), nil
}

// collectStops returns the stops on all entries. A recent report or record takes the place of its bare arrest. Of the old arrests on
// withdrawn entries it has those on entry, which may be "".
func (h *Overview) collectStops(entry watchlist.EntryID, now int64) ([]ownerStop, error) {
	reports, err := h.listRecentReports(now)
	if err != nil {
		return nil, err
	}
	arrests, err := h.collectArrests(entry, reports)
	if err != nil {
		return nil, err
	}
	stops, byEntry := map[watchlist.AdjudicationID]ownerStop{}, map[watchlist.EntryID][]watchlist.Arrest{}
	for _, arrest := range arrests {
		stop := newOwnerStop(arrest, h.findAlert(arrest.Entry))
		stop.Task, stop.isOver = stop.awaitsOwner(now), stop.alert.Ended != ""
		stops[arrest.Record] = stop
		byEntry[stop.alert.ID] = append(byEntry[stop.alert.ID], arrest)
	}
	for i := range reports {
		if stop, ok := h.describeReport(&reports[i], byEntry, now); ok {
			stops[reports[i].ID] = stop
		}
	}
	records, err := h.Adjudications.Adjudications(watchlist.AdjudicationQuery{
		From: watchlist.AdjudicationPlace{Index: math.MaxUint64}, Newest: true, ChangedSince: now - watchlist.WatchHit, Limit: math.MaxInt32,
		Unfinished: true,
	})
	for _, a := range records {
		if stop, ok := h.describeRecord(&a, now); ok {
			stops[a.ID] = stop
		}
	}
	return slices.Collect(maps.Values(stops)), err
}

// awaitsOwner reports whether the owner has still to end or keep the entry of an arrest.
func (s *ownerStop) awaitsOwner(now int64) bool {
	return s.alert.Entry != nil && lifecycle.AwaitsOwner(s.At.UnixMilli(), s.alert.Entry, now)
}

// describeReport returns the stop of a partner's report. ok is false if the partner keeps nobody on it.
func (h *Overview) describeReport(
	r *watchlist.HitReport, arrests map[watchlist.EntryID][]watchlist.Arrest, now int64,
) (stop ownerStop, ok bool) {
	isStopped, isHeld := lifecycle.JudgeReport(r, now)
	inCustody := lifecycle.IsCustody(r.Measure)
	if hasLeft := r.Measure != "" && !inCustody; hasLeft || !isStopped {
		return stop, false
	}
	alert := h.findAlert(r.Entry)
	stop = newOwnerStop(watchlist.Arrest{Record: r.ID, Post: r.Post, Measure: r.Measure, At: r.At}, alert)
	stop.Held, stop.CallsOwner = isHeld, lifecycle.ReportCallsOwner(r, alert, arrests[alert.ID])
	stop.Ticket, stop.Since = r.Stop.Ticket, wire.TimeAt(cmp.Or(r.Stop.Since, r.At))
	stop.Task = inCustody && r.Verdict == watchlist.VerdictConfirmed && stop.awaitsOwner(now)
	if inCustody || r.Stop.CallsOwner {
		return stop, true
	}
	mayHold := alert.Entry == nil || alert.Entry.Action.NeedsTwo()
	isFreed := alert.End.Kind == watchlist.EndLifted || alert.End.Kind == watchlist.EndMistaken
	return stop, mayHold && !isFreed
}

// describeRecord refreshes a record and returns its stop. ok is false if it keeps nobody.
func (h *Overview) describeRecord(a *watchlist.Adjudication, now int64) (stop ownerStop, ok bool) {
	if a.Document || len(a.Steps) == 0 || lifecycle.StateOf(a) == lifecycle.Dismissed {
		return stop, false
	}
	alert := h.Records.Refresh(a)
	last, isArrest := lifecycle.FindArrest(a)
	if !lifecycle.IsCustody(last.Measure) {
		last.At = a.ChangedAt
	}
	last.Measure = lifecycle.FindOwnersMeasure(a, last.Measure)
	stop = newOwnerStop(last, alert)
	stop.record = a
	stop.Ticket, stop.Since = a.Ticket(), wire.TimeAt(a.ReferredAt())
	stop.Held, stop.CallsOwner = stop.Held || lifecycle.IsHeld(a), lifecycle.CallsOwner(a)
	stop.Task = isArrest && stop.awaitsOwner(now)
	keeps := lifecycle.KeepsTraveller(a)
	stop.isOver = !stop.CallsOwner && (stop.isOver || !keeps)
	isKnown := !alert.Unknown || stop.CallsOwner
	return stop, isKnown && !a.Document && (keeps || isArrest)
}
