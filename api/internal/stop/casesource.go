package stop

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"vigie/api/internal/access"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/stop/casefile"
	"vigie/watchlist/stop/lifecycle"
	"vigie/watchlist/stop/stopview"
)

// maxOfKind bounds each reading of one entry's records and reports, so that a case costs the same however often its name comes up.
const maxOfKind = 200

// CaseSource reads cases from a node's stores.
type CaseSource struct {
	*request.Env
	Records *access.Records
}

// personCase is the case of one person, with his warrants.
type personCase struct {
	*casefile.File
	warrants []lifecycle.Alert
	// isCut tells that older stops were left out.
	isCut bool
}

// reading gathers the facts for one answer. Its first error is kept, and makes the answer fail.
type reading struct {
	*CaseSource
	facts  casefile.Facts
	now    int64
	alerts map[watchlist.EntryID]lifecycle.Alert
	isRead map[watchlist.AdjudicationID]bool
	isCut  bool
	err    error
}

func (s *CaseSource) beginReading() *reading {
	r := &reading{
		CaseSource: s, now: s.Records.Now().UnixMilli(),
		alerts: map[watchlist.EntryID]lifecycle.Alert{}, isRead: map[watchlist.AdjudicationID]bool{},
	}
	r.facts.FindAlert = r.findAlert
	return r
}

// readPerson returns the case of the person or the reported document that an id stands for.
func (s *CaseSource) readPerson(id watchlist.EntryID) (personCase, error) {
	r := s.beginReading()
	first := r.findAlert(id)
	found := personCase{File: &casefile.File{Person: first.FindPerson()}, warrants: []lifecycle.Alert{first}}
	for _, other := range s.Node.Listing.ListWarrants(found.Person) {
		alert := r.findAlert(other)
		if !slices.ContainsFunc(found.warrants, func(w lifecycle.Alert) bool { return w.ID == alert.ID }) {
			found.warrants = append(found.warrants, alert)
		}
	}
	for _, entry := range r.listEntries(id, found.warrants) {
		r.readEntry(entry)
	}
	if slices.ContainsFunc(found.warrants, func(w lifecycle.Alert) bool { return w.End.Kind == watchlist.EndExecuted }) {
		r.readRelistings()
	}

	// The records of an entry that is gone may still know its link.
	isHis := func(c *casefile.File) bool {
		return c.Person == found.Person || slices.ContainsFunc(c.Stops, func(x *casefile.Stop) bool { return x.Alert.ID == first.ID })
	}
	for _, c := range casefile.Assemble(&r.facts, r.now) {
		if isHis(c) {
			found.Stops, found.Tasks = append(found.Stops, c.Stops...), append(found.Tasks, c.Tasks...)
		}
	}
	found.isCut = r.isCut
	return found, r.err
}

// readAll returns the cases in which somebody may be kept. With hasEnded it also has those in which a stop has ended lately.
func (s *CaseSource) readAll(hasEnded bool) ([]*casefile.File, error) {
	r := s.beginReading()
	recent := watchlist.AdjudicationQuery{ChangedSince: r.now - watchlist.WatchHit, Limit: math.MaxInt32}
	open := recent
	open.Unfinished = true
	r.readRecords(open)
	r.readReports(r.Node.Registry.StoppingReports(), recent.ChangedSince, math.MaxInt)
	if hasEnded {
		own := s.Node.Cluster.Origin()
		r.readReports(s.Node.Registry.ReportsTo(own.Country), recent.ChangedSince, math.MaxInt)
		// Whoever has fled before a verdict is among the inconclusive ones.
		for _, recent.Status = range []watchlist.Verdict{watchlist.VerdictConfirmed, watchlist.VerdictInconclusive} {
			r.readRecords(recent)
		}
	}
	for arrest, err := range s.Node.Registry.StandingArrests() {
		r.keepError(err)
		r.facts.Arrests = append(r.facts.Arrests, arrest)
	}
	for _, report := range r.facts.Reports {
		if alert := r.findAlert(report.Entry); alert.Ended != "" && lifecycle.MayBeStopped(&report) {
			r.readArrests(alert.ID)
		}
	}
	r.readRelistings()
	if r.err != nil {
		return nil, r.err
	}
	return casefile.Assemble(&r.facts, r.now), nil
}

func (r *reading) keepError(err error) {
	r.err = cmp.Or(r.err, err)
}

// findAlert returns the alert of an entry that was on the list, and has therefore ended if the node lacks it.
func (r *reading) findAlert(id watchlist.EntryID) lifecycle.Alert {
	alert, isKnown := r.alerts[id]
	if !isKnown {
		alert = r.Node.Records.FindAlert(&watchlist.Adjudication{Encounter: watchlist.Encounter{Entry: id}, Ended: watchlist.EndingRemoved})
		r.alerts[id] = alert
	}
	return alert
}

// listEntries returns the ids under which a person's stops may stand: those of his warrants, and of the duplicates merged into them.
func (r *reading) listEntries(asked watchlist.EntryID, warrants []lifecycle.Alert) []watchlist.EntryID {
	ids := []watchlist.EntryID{asked}
	for _, w := range warrants {
		parts, err := registry.MergedParts.Select(r.Node.Registry, w.ID)
		r.keepError(err)
		for i := range parts {
			ids = append(ids, parts[i].Entry.ID)
		}
		ids = append(ids, w.ID)
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// readEntry reads the stops on one entry. The open ones and the hits are read apart, so that no run of namesakes pushes them out.
func (r *reading) readEntry(id watchlist.EntryID) {
	r.readRecords(watchlist.AdjudicationQuery{Entry: id, Limit: maxOfKind, Unfinished: true})
	r.readRecords(watchlist.AdjudicationQuery{Entry: id, Limit: maxOfKind, Status: watchlist.VerdictConfirmed})
	r.readRecords(watchlist.AdjudicationQuery{Entry: id, Limit: maxOfKind})
	r.readReports(r.Node.Registry.ReportsOn(id), 0, maxOfKind)
	r.readArrests(id)
}

// readRecords reads the newest records of a query.
func (r *reading) readRecords(q watchlist.AdjudicationQuery) {
	q.From, q.Newest = watchlist.AdjudicationPlace{Index: math.MaxUint64}, true
	records, err := r.Node.Records.Adjudications(q)
	r.keepError(err)
	r.isCut = r.isCut || len(records) == q.Limit
	for i := range records {
		a := &records[i]
		if r.isRead[a.ID] || !(casefile.IsStop(a) || (q.Entry != "" && r.wasStoppedOnOther(a))) {
			continue
		}
		r.isRead[a.ID] = true
		lead := &lifecycle.Lead{Record: a, Alert: r.findAlert(a.EntryID())}
		if !lifecycle.IsFinished(a) {
			lead.Alert = r.Node.Records.Refresh(a)
		}
		r.facts.Records = append(r.facts.Records, lead)
	}
}

// wasStoppedOnOther reports whether the traveller of an undecided discreet check has had a measure on another alert.
func (r *reading) wasStoppedOnOther(a *watchlist.Adjudication) bool {
	if !lifecycle.IsDiscreet(a) {
		return false
	}
	others, err := stopview.ListOthersOfSearch(a, r.Node.Records)
	r.keepError(err)
	return slices.ContainsFunc(others, func(other watchlist.Adjudication) bool { return len(other.FollowUps) > 0 })
}

// readReports reads partners' reports from the newest on, back to a time or up to a number.
func (r *reading) readReports(reports iter.Seq2[watchlist.HitReport, error], since int64, limit int) {
	own := r.Node.Cluster.Origin()
	for report, err := range reports {
		if r.keepError(err); r.err != nil || report.CreatedAt <= since {
			return
		}
		if limit == 0 {
			r.isCut = true
			return
		}
		if report.ID.Origin() != own.Country {
			r.facts.Reports = append(r.facts.Reports, report)
			limit--
		}
	}
}

func (r *reading) readArrests(id watchlist.EntryID) {
	arrests, err := registry.Arrests.Select(r.Node.Registry, id)
	r.keepError(err)
	r.facts.Arrests = append(r.facts.Arrests, arrests...)
}

func (r *reading) readRelistings() {
	notes, err := r.Node.Registry.Relistings(r.now)
	r.keepError(err)
	r.facts.Relistings = notes
}

// isOwnedBy reports whether an alert is that of a service. If its owner is not known, the service that runs the cluster stands in.
func (s *CaseSource) isOwnedBy(alert *lifecycle.Alert, service watchlist.Origin) (bool, error) {
	filter := s.Records.Access
	switch {
	case alert.ID.Origin() != service.Country:
		return false, nil
	case alert.Entry != nil:
		return filter.SameOwner(alert.Entry.Origin, service), nil
	case alert.Report != nil:
		return filter.SameOwner(alert.Report.Origin, service), nil
	}
	owner := filter.Node.Cluster.Origin()
	erasedOwner, err := s.Node.Registry.ErasedOwner(alert.ID)
	owner.Authority = cmp.Or(erasedOwner, owner.Authority)
	return filter.SameOwner(owner, service), err
}
