package matcher

import (
	"slices"

	"vigie/watchlist"
)

// rules are the search rules in force; without Config.Rules the node's own target alone.
func (m *Matcher) rules() watchlist.SearchRules {
	if m.c.Rules == nil {
		return watchlist.SearchRules{TargetFPIR: m.c.TargetFPIR}
	}
	return m.c.Rules()
}

// ForecastAlertsUnder is ForecastAlerts as if other search rules or rates were in force, which change sets.
func (m *Matcher) ForecastAlertsUnder(change func(*Config)) func(*watchlist.Entry) watchlist.AlertForecast {
	other := *m
	if m.c.Tune != nil {
		m.c.Tune(&other.c)
	}
	other.c.Tune = nil
	change(&other.c)
	other.thresholds = &thresholdCache{}
	return other.ForecastAlerts()
}

// target is the share of searches for people who are not on the list that may show
// anybody: the node's own setting, up to what the cluster has decided.
func (m *Matcher) target() float64 { return m.rules().Target(m.c.TargetFPIR) }

// targetFor is target for the faces of an entry: 0 for a minor who is never shown by face.
func (m *Matcher) targetFor(e *watchlist.Entry) float64 {
	if e.Minor(m.c.Clock()) {
		return min(m.target(), m.rules().MinorsFPIR)
	}
	return m.target()
}

// hasMinorsFace reports whether an entry's photos come under the rules for minors. An adult's document alone does not lift them,
// or every adult would be compared with every listed child.
func (q *query) hasMinorsFace(e *watchlist.Entry) bool {
	return e.Minor(q.load.now) && !q.fitsAsAdult(e)
}

// heedAge drops what a face says for an entry about a minor, unless the cluster has decided
// that minors are searched by face and the score reaches their stricter threshold (L18): faces
// of children are confused more often, and change. What speaks against the entry stays,
// unless it reaches the threshold, as it may on a list of a few faces.
func (q *query) heedAge(s *suspect) {
	if s.face == nil || !q.hasMinorsFace(s.entry) || q.llr(*s.face) <= 0 && !q.meets(*s.face) {
		return
	}
	if target := min(q.m.rules().MinorsFPIR, q.m.target()); target > 0 {
		if q.minors == nil {
			// No child was measured, so the neighbours never lower this threshold.
			q.minors = q.pointsAt(target, 0)
		}
		if bounds(q.minors[s.face.space]).Meets(s.face.Score, s.face.LowQuality) {
			return
		}
	}
	s.face = nil
}

// showsAdult reports whether the traveller's date of birth is an adult's, on every day that it may mean.
func (q *query) showsAdult() bool {
	return !q.probe.Birth.From.IsZero() && !q.probe.Birth.MayBeMinor(q.load.now)
}

// fitsAsAdult reports whether the traveller's date of birth is an adult's, and one of those that an entry allows.
func (q *query) fitsAsAdult(e *watchlist.Entry) bool {
	return q.showsAdult() && slices.ContainsFunc(e.Births, q.probe.Birth.Overlaps)
}

// hasAdultPapers reports whether the traveller is an adult to an entry, whatever age that gives. A date that is typed without a
// document has to fit the entry, or any date would open a child's entry to the first line.
func (q *query) hasAdultPapers(e *watchlist.Entry) bool {
	return q.fitsAsAdult(e) || q.showsAdult() && slices.ContainsFunc(q.probe.Documents, identifies)
}

// isMinor reports whether a lead on an entry is about a minor.
func (q *query) isMinor(e *watchlist.Entry) bool { return e.Minor(q.load.now) && !q.hasAdultPapers(e) }

// isDiscreet reports whether whoever asks must not notice that an entry matches: Probe.Hidden says so, or it is the first line
// and the owner asks for a discreet check.
func (q *query) isDiscreet(e *watchlist.Entry) bool {
	return q.probe.Hidden != nil && q.probe.Hidden(e) || q.probe.FirstLine && e.Action == watchlist.ActionDiscreetCheck
}

// hidden reports whether whoever asks is shown nothing of an entry: it is discreet, or about a minor, whom the second line looks
// after. The second line hears of a minor through the cluster. Without a link, only the officer can take the child there.
func (q *query) hidden(e *watchlist.Entry) bool {
	return q.isDiscreet(e) || q.probe.FirstLine && q.lead.Stamp.Connected && q.isMinor(e)
}

// callSupervisor tells the first line what to do about a minor's entry that it is not shown.
func (q *query) callSupervisor() {
	q.cue(watchlist.Cue{Code: watchlist.CueFetchSupervisor, Reason: "Faites attendre le voyageur et allez chercher le superviseur, " +
		"qui a les détails. Ne traitez pas le voyageur en suspect."})
}

// accompany tells the first line what to do about a minor whom it is shown.
func (q *query) accompany() {
	for _, c := range q.lead.Candidates {
		if q.probe.FirstLine && q.isMinor(c.Entry) {
			q.cue(watchlist.Cue{Code: CueMinorCutOff, Reason: "Cette piste concerne un mineur, et la liaison est coupée : accompagnez l'enfant à la deuxième ligne, sans le traiter en suspect."})
		}
	}
}
