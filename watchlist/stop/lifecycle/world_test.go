package lifecycle

import (
	"fmt"
	"slices"

	"vigie/watchlist"
)

// A world has two alerts for an arrest and two travellers, whose papers fit both. The first traveller is at a voter, and the second
// at an edge post whose link can be cut. A world is a value: a copy goes its own way.
type world struct {
	home, post site
	isCutOff   bool
	outbox     []watchlist.Finding
	now        int64
	events     events
}

// site is what one machine has stored.
type site struct {
	entries [2]*watchlist.Entry
	records []watchlist.Adjudication
}

var (
	roles    = [2]watchlist.Role{watchlist.RoleOfficer, watchlist.RoleSupervisor}
	posts    = [2]string{"Rosso", "Kidira"}
	entryIDs = [2]watchlist.EntryID{"SEN-A", "SEN-B"}
)

func newWorld(isLinked bool) world {
	w := world{events: events{isLinked: isLinked}}
	for i, id := range entryIDs {
		w.home.entries[i] = &watchlist.Entry{
			ID: id, Revision: 1, Status: watchlist.StatusActive, Action: watchlist.ActionArrest, ExpiresAt: 1 << 60,
			Births: []watchlist.Birth{{From: watchlist.PartialDate{Year: 1970}}},
		}
	}
	if isLinked {
		w.home.entries[1].Person = entryIDs[0]
	}
	return w
}

// findSite returns the machine at which a traveller's post works.
func (w *world) findSite(traveller int) *site {
	if traveller == 1 && w.isCutOff {
		return &w.post
	}
	return &w.home
}

func findAlertNumber(a *watchlist.Adjudication) int {
	return slices.Index(entryIDs[:], a.Encounter.Entry)
}

// findRecord returns a traveller's first record on an alert, or on any for -1, or nil.
func (s *site) findRecord(traveller, alert int) *watchlist.Adjudication {
	for i := range s.records {
		if a := &s.records[i]; a.Encounter.Post == posts[traveller] && (alert < 0 || findAlertNumber(a) == alert) {
			return a
		}
	}
	return nil
}

func (s *site) findPlace(id watchlist.AdjudicationID) int {
	for i := range s.records {
		if s.records[i].ID == id {
			return i
		}
	}
	return -1
}

func (w *world) readStop(s *site, a watchlist.Adjudication, sameAs watchlist.AdjudicationID) Stop {
	stop, _ := ReadStop(&a, Source{ // Neither function fails.
		Record: func(id watchlist.AdjudicationID) (watchlist.Adjudication, error) {
			return s.records[s.findPlace(id)], nil
		},
		Alert: func(a *watchlist.Adjudication, now int64) (Alert, error) {
			alert := AlertOf(s.entries[findAlertNumber(a)], now)
			alert.DoubtEnd(a, s == &w.post)
			for i := range s.records {
				if arrest, ok := FindArrest(&s.records[i]); ok && arrest.Entry == alert.ID {
					alert.Arrests = append(alert.Arrests, arrest)
				}
			}
			return alert, nil
		},
	}, w.now, sameAs)
	stop.Unite()
	stop.MakeReversible()
	return stop
}

func (s *site) store(stop Stop) {
	s.records = slices.Clone(s.records)
	for _, l := range stop {
		if i := s.findPlace(l.Record.ID); i >= 0 {
			s.records[i] = *l.Record
		} else {
			s.records = append(s.records, *l.Record)
		}
	}
}

// take applies a finding as the state machine does, or as a cut-off post does. It reports whether the finding counts.
func (w *world) take(s *site, f watchlist.Finding) bool {
	id := watchlist.AdjudicationID(string(f.Encounter.Query) + string(f.Encounter.Entry))
	a := watchlist.Adjudication{ID: id, Encounter: f.Encounter, Action: watchlist.ActionArrest, Status: watchlist.VerdictPossible}
	a.BorrowsPhotos = true
	if i := s.findPlace(id); i >= 0 {
		a = s.records[i]
	}
	if Knows(&a, &f) {
		return false
	}
	stop := w.readStop(s, a, f.SameAs)
	if s == &w.post {
		f.Basis = NewBasis(&a, stop[0].Alert)
		if f.Step != nil && !f.IsOtherLead && PrepareKeptVerdict(*stop[0].Record, stop[0].Alert, &f) != "" {
			return false
		}
		f.Basis.Compared = stop[0].Alert.Entry
		w.outbox = append(slices.Clip(w.outbox), f)
	}
	if stop.TakeInOrder(&f, w.now) != "" {
		return false
	}
	s.store(stop)
	steps := stop[0].Record.Steps
	return f.Step == nil || slices.ContainsFunc(steps, func(v watchlist.VerdictStep) bool { return v.ID == f.Step.ID && !v.Late })
}

func (w *world) makeStep(role int, verdict watchlist.Verdict) *watchlist.VerdictStep {
	return &watchlist.VerdictStep{
		ID: fmt.Sprint(w.now), Verdict: verdict, By: string(roles[role]), Role: roles[role], At: w.now,
		Grounds: []watchlist.Ground{watchlist.GroundFace},
	}
}

// refer refers a traveller's lead of a search. It joins his stop if he has one.
func (w *world) refer(s *site, traveller, alert int, search string, isOtherLead bool) {
	f := watchlist.Finding{Step: w.makeStep(0, watchlist.VerdictPossible), IsOtherLead: isOtherLead, Encounter: watchlist.Encounter{
		Query: watchlist.QueryID(posts[traveller] + search), Entry: entryIDs[alert], Revision: s.entries[alert].Revision,
		Post: posts[traveller], At: w.now,
	}}
	if first := s.findRecord(traveller, -1); first != nil {
		f.SameAs = first.ID
	}
	w.events.travellers[traveller].noteReturn()
	w.take(s, f)
}

func (w *world) giveVerdict(traveller, alert, role int, verdict watchlist.Verdict) bool {
	s := w.findSite(traveller)
	a := s.findRecord(traveller, alert)
	if a == nil || (verdict == watchlist.VerdictPossible && a.Status == verdict) {
		return false
	}
	f := watchlist.Finding{Encounter: a.Encounter, Step: w.makeStep(role, verdict)}
	f.Encounter.Revision = s.entries[alert].Revision
	return w.take(s, f)
}

func (w *world) takeMeasure(traveller, alert int, m watchlist.FollowUp) bool {
	s := w.findSite(traveller)
	a := s.findRecord(traveller, alert)
	if a == nil || (m.OrderedBy != "" && (s != &w.post || a.Status == watchlist.VerdictConfirmed)) {
		return false
	}
	isSecond := m.Recipient == secondRecipient
	if (FindMeasure(a) == m.Measure) != isSecond || (isSecond && watchlist.Last(a.FollowUps).Recipient == m.Recipient) {
		return false
	}
	m.OwnerAgreed = IsInDoubt(a) && IsCustody(m.Measure)
	return w.recordMeasure(s, a, m)
}

// retractMeasure marks the traveller's last measure as an error, if the record has it.
func (w *world) retractMeasure(traveller, alert int) bool {
	s := w.findSite(traveller)
	a := s.findRecord(traveller, alert)
	if a == nil {
		return false
	}
	last := watchlist.Last(a.FollowUps)
	isOvertaken := w.readStop(s, *a, "").Has(func(other *watchlist.Adjudication) bool { return watchlist.Last(other.FollowUps).At > last.At })
	m := watchlist.FollowUp{Measure: last.Measure}
	m.Review = watchlist.MeasureReview{ID: last.ID, At: last.At, Error: "a slip"}
	return !isOvertaken && w.recordMeasure(s, a, m)
}

func (w *world) recordMeasure(s *site, a *watchlist.Adjudication, m watchlist.FollowUp) bool {
	stop := w.readStop(s, *a, "")
	m.At = w.now
	if CheckMeasure(a, stop[0].Alert, m) != "" {
		return false
	}
	if s == &w.post {
		m.ID = fmt.Sprint(w.now)
		return w.take(s, watchlist.Finding{Encounter: a.Encounter, Measure: &m})
	}
	stop.TakeMeasure(m)
	s.store(stop)
	return true
}

// refreshStop stores a traveller's stop as the alerts are now, and returns it. It returns nil if he was never referred.
func (w *world) refreshStop(s *site, traveller int) Stop {
	a := s.findRecord(traveller, -1)
	if a == nil {
		return nil
	}
	stop := w.readStop(s, *a, "")
	stop.Refresh(w.now)
	if slices.ContainsFunc(stop, (*Lead).HasChanged) {
		s.store(stop)
	}
	return stop
}

// searchAgain searches a traveller's papers if his stop asks for that, and reports whether it does.
func (w *world) searchAgain(traveller int, stop Stop) bool {
	s := w.findSite(traveller)
	if !stop.Has(func(a *watchlist.Adjudication) bool { return IsSearchedAgain(a, w.now) }) {
		return false
	}
	for alert, e := range s.entries {
		if e.Matchable(w.now) && stop.LacksLead(e) {
			w.refer(s, traveller, alert, " before the release", true)
			w.events.travellers[traveller].leads[alert].wasShown = true
		}
	}
	if stop.Has(AwaitsSearch) {
		w.take(s, watchlist.Finding{Encounter: stop[0].Record.Encounter, Search: &watchlist.ReleaseSearch{At: w.now}})
	}
	return true
}
