package matcher

import "vigie/watchlist"

// rules are the search rules in force; without Config.Rules the node's own target alone.
func (m *Matcher) rules() watchlist.SearchRules {
	if m.c.Rules == nil {
		return watchlist.SearchRules{TargetFPIR: m.c.TargetFPIR}
	}
	return m.c.Rules()
}

// ForecastAlertsUnder is ForecastAlerts as if other search rules were in force.
func (m *Matcher) ForecastAlertsUnder(rules watchlist.SearchRules) func(*watchlist.Entry) watchlist.AlertForecast {
	other := *m
	other.c.Rules = func() watchlist.SearchRules { return rules }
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

// heedAge drops what a face says for an entry about a minor, unless the cluster has decided
// that minors are searched by face and the score reaches their stricter threshold (L18): faces
// of children are confused more often, and change. What speaks against the entry stays,
// unless it reaches the threshold, as it may on a list of a few faces.
func (q *query) heedAge(s *suspect) {
	if s.face == nil || !s.entry.Minor(q.load.now) || q.llr(*s.face) <= 0 && !q.meets(*s.face) {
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

// hidden reports whether whoever asks must not learn that an entry matches: Probe.Hidden says
// so, or it is the first line, and the owner asks for a discreet check, or the entry is about
// a minor, whom the second line looks after. Of a minor it hears through the cluster: without
// a link, only the officer can take the child there.
func (q *query) hidden(e *watchlist.Entry) bool {
	if q.probe.Hidden != nil && q.probe.Hidden(e) {
		return true
	}
	return q.probe.FirstLine && (e.Action == watchlist.ActionDiscreetCheck || q.lead.Stamp.Connected && e.Minor(q.load.now))
}

// accompany tells the first line what to do about a minor whom it is shown.
func (q *query) accompany() {
	for _, c := range q.lead.Candidates {
		if q.probe.FirstLine && c.Entry.Minor(q.load.now) {
			q.cue(watchlist.Cue{Code: CueMinorCutOff, Reason: "Cette piste concerne un mineur, et la liaison est coupée : accompagnez l'enfant à la deuxième ligne, sans le traiter en suspect."})
		}
	}
}
