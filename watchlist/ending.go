package watchlist

import "vigie/internal/texts"

// Ending says why an entry or a reported document no longer supports a measure. It is "" while it does.
type Ending string

// The endings.
const (
	EndingWithdrawn Ending = "withdrawn"
	EndingSuspended Ending = "suspended"
	EndingExpired   Ending = "expired"
	EndingErased    Ending = "erased"
	// EndingRemoved means that a copy or a provisional entry has left this list. A feed does not say why.
	EndingRemoved Ending = "removed"
)

// WatchHit is how long after its last change a hit's post is told that the entry has ended, in milliseconds.
const WatchHit int64 = 30 * 24 * 3600 * 1000

// Ending returns why the entry supports no measure at now, in Unix milliseconds.
func (e *Entry) Ending(now int64) Ending {
	switch e.EffectiveStatus(now) {
	case StatusActive:
		return ""
	case StatusWithdrawn:
		return EndingWithdrawn
	case StatusExpired:
		return EndingExpired
	}
	return EndingSuspended
}

// Ending returns why the report supports no measure at now, in Unix milliseconds.
func (r *ReportedDocument) Ending(now int64) Ending {
	switch {
	case r.Counts(now):
		return ""
	case r.Withdrawn:
		return EndingWithdrawn
	}
	return EndingExpired
}

// MayHold reports whether somebody may be waiting or held on this record, and has not been told that its entry has ended.
// It is the rule of feature level 9, by which older commands are still applied.
func (a *Adjudication) MayHold(now int64) bool {
	left := a.LastMeasure() == MeasureReleased || a.LastMeasure() == MeasureRefused
	return a.Ended == "" && (a.Status == VerdictPossible || a.Status == VerdictConfirmed && !left && now < a.ChangedAt+WatchHit)
}

// End notes that the record's entry has ended. An open record closes as inconclusive. A hit stays a hit, since it did happen.
func (a *Adjudication) End(why Ending, now int64) {
	if why == "" || a.Ended != "" {
		return
	}
	a.Ended, a.EndedAt = why, now
	if a.DecidedAt == 0 {
		a.Status, a.DecidedAt, a.Awaits = VerdictInconclusive, now, false
	}
}

// TakeAfterEnd is Take for a record whose entry has ended. The verdict is noted as late, except that the second line can still
// put on record that it was another person.
func (a *Adjudication) TakeAfterEnd(s VerdictStep, now int64) VerdictRefusal {
	if len(a.Steps) >= MaxVerdicts {
		return VerdictTooMany
	}
	s.Late = s.Kept || s.Verdict != VerdictNotSamePerson || !s.Role.SecondLine()
	if a.Steps = append(a.Steps, s); !s.Late {
		a.Status, a.DecidedAt = s.Verdict, now
	}
	return ""
}

// Notice says in one sentence that an alert has ended, and nothing about what to do.
func (why Ending) Notice() Advice { return texts.Find("ending", why) }

// ReleaseAdvice orders the release of a traveller. Not every ending calls for that.
func ReleaseAdvice(why Ending) Advice {
	return texts.Join(why.Notice(), texts.Get("stop.release"))
}
