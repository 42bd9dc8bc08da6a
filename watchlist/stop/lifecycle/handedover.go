package lifecycle

import (
	"cmp"
	"slices"

	"vigie/internal/texts"
	"vigie/watchlist"
)

// Vigie's knowledge of custody ends at the handover. The authority may keep the person for years or free him that day. So a later stop
// may be his next one, and it may be an innocent's. The owner, or the post that meets him again, can say that he is free.

// FindHandoverTime returns a time by which a record's traveller had been handed over, or 0 if he has not been.
func FindHandoverTime(a *watchlist.Adjudication) (at int64) {
	if !isHandedOver(a) {
		return 0
	}
	for _, f := range a.FollowUps {
		if f.Measure == watchlist.MeasureHandedOver {
			at = cmp.Or(at, f.At)
		} else if !IsCustody(f.Measure) {
			at = 0
		}
	}
	return cmp.Or(at, a.DecidedAt) // A hit without the handover was confirmed after it.
}

// FindReportedHandoverTime is FindHandoverTime for a partner's report. An older partner gives only the time of its last act.
func FindReportedHandoverTime(r *watchlist.HitReport) int64 {
	if r.Measure != watchlist.MeasureHandedOver {
		return 0
	}
	return cmp.Or(r.Stop.HandedOverAt, r.At)
}

// IsFreed reports whether a record's traveller was handed over, and is known to be free again.
func IsFreed(a *watchlist.Adjudication) bool { return a.Stop.Freed.At != 0 && isHandedOver(a) }

// FindReportedFreedom returns what the owner knows of the freedom of a person whom a partner has handed over. It may be zero.
func FindReportedFreedom(r *watchlist.HitReport) watchlist.Freedom {
	if r.Measure != watchlist.MeasureHandedOver {
		return watchlist.Freedom{}
	}
	if r.Freed.At == 0 && r.Stop.FreedAt != 0 {
		return watchlist.Freedom{At: r.Stop.FreedAt, MetIn: r.ID} // The partner does not name its later stop.
	}
	return r.Freed
}

// NoteFreedom notes on all records that their traveller is free again. The zero value takes that back.
func (s Stop) NoteFreedom(freed watchlist.Freedom) {
	for _, l := range s {
		l.Record.Stop.Freed = freed
	}
}

// shareFreedom gives all records the word that one of them has, for as long as the handover stands.
func (s Stop) shareFreedom() {
	var freed watchlist.Freedom
	for _, l := range s.SortByAge() {
		if IsFreed(l.Record) {
			freed = cmp.Or(freed, l.Record.Stop.Freed)
		}
	}
	s.NoteFreedom(freed)
}

// CountMeetings returns how often the second line has said of a hit that its traveller is the one of an earlier handover.
func CountMeetings(a *watchlist.Adjudication) (count int) {
	if a.Status != watchlist.VerdictConfirmed {
		return 0
	}
	return watchlist.Count(a.Steps[a.Round:], func(v watchlist.VerdictStep) bool { return v.FreeAgain && !v.Void })
}

// FollowsHandover reports whether somebody was handed over as a hit's person before this stop, and is not known to be free.
func FollowsHandover(a *watchlist.Adjudication) bool {
	own, _ := FindHold(a)
	return MayBeHeldTwice(a) && slices.ContainsFunc(a.OthersHeld, func(h watchlist.Hold) bool { return h.Precedes(own) })
}

// takeMeeting adds the verdict FreeAgain to each hit of the stop on the first lead's person.
func (s Stop) takeMeeting(f *watchlist.Finding, now int64) watchlist.VerdictRefusal {
	a, v := s[0].Record, *f.Step
	v.At = min(v.At, now)
	v.Void = !v.Role.SecondLine() || v.Late || a.Status != watchlist.VerdictConfirmed
	if v.Void && f.Basis == nil {
		return watchlist.VerdictDecided
	}
	if f.Basis != nil && f.Basis.Unauthorised {
		a.Conflict, a.ConflictAt = watchlist.ConflictAccount, now
	}
	noteLate(a, v)
	v.GivenOn = a.ID
	for _, l := range s[1:] {
		if other := l.Record; other.Status == watchlist.VerdictConfirmed && s[0].speaksFor(l) && len(other.Steps) < watchlist.MaxVerdicts {
			noteLate(other, v)
		}
	}
	return ""
}

// DescribeFreedom says who has said that a person is free again, and when.
func DescribeFreedom(freed watchlist.Freedom) watchlist.Advice {
	if freed.MetIn != "" {
		return texts.Get("stop.freed_by_post", FormatMoment(freed.At))
	}
	return texts.Get("stop.freed_by_owner", FormatMoment(freed.At))
}
