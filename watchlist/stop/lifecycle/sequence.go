package lifecycle

import (
	"cmp"

	"vigie/watchlist"
)

// moment says when a verdict was given or a measure was taken.
type moment struct {
	at int64
	watchlist.Sequence
}

func dateVerdict(v watchlist.VerdictStep) moment { return moment{v.At, v.Sequence} }

func dateMeasure(m watchlist.FollowUp) moment { return moment{m.At, m.Sequence} }

func (m moment) isOnNodeOf(other moment) bool { return m.Node != "" && m.Node == other.Node }

// compare orders the moments of one node by their sequence, and all others by their clocks.
func (m moment) compare(other moment) int {
	if m.isOnNodeOf(other) {
		return cmp.Compare(m.Number, other.Number)
	}
	return cmp.Compare(m.at, other.at)
}

func (m moment) isAfter(other moment) bool { return m.compare(other) > 0 }

func (s Stop) listMoments() (moments []moment) {
	for _, l := range s {
		moments = append(moments, watchlist.Map(l.Record.Steps, dateVerdict)...)
		moments = append(moments, watchlist.Map(l.Record.FollowUps, dateMeasure)...)
	}
	return moments
}

// NumberNext returns the sequence of a verdict or measure that a node keeps now. The numbers start from the time, so that they also
// rise across two stops that are joined later, and after the node has lost some.
func (s Stop) NumberNext(node watchlist.NodeID, now int64) watchlist.Sequence {
	next := watchlist.Sequence{Node: node, Number: now}
	for _, m := range s.listMoments() {
		if m.Node == node {
			next.Number = max(next.Number, m.Number+1)
		}
	}
	return next
}

// backdateFinding returns a verdict or measure with a time no later than those that its node has kept after it.
func (s Stop) backdateFinding(f watchlist.Finding) *watchlist.Finding {
	backdate := func(own moment) int64 {
		for _, m := range s.listMoments() {
			if m.isOnNodeOf(own) && m.isAfter(own) {
				own.at = min(own.at, m.at)
			}
		}
		return own.at
	}
	if f.Step != nil {
		f.Step = new(*f.Step)
		f.Step.At = backdate(dateVerdict(*f.Step))
	} else {
		f.Measure = new(*f.Measure)
		f.Measure.At = backdate(dateMeasure(*f.Measure))
	}
	return &f
}

// isOvertaken reports whether a verdict was given before its record was opened again.
func isOvertaken(a *watchlist.Adjudication, v watchlist.VerdictStep) bool {
	return a.Round > 0 && dateVerdict(a.Steps[a.Round]).isAfter(dateVerdict(v))
}
