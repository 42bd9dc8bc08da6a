package watchlist

import "slices"

// Attention says why the second line must look at a record on which no referral is waiting. It is "" if there is no such reason.
type Attention string

// The reasons for attention.
const (
	// AttentionRelease means that the entry ended lately, while somebody may have been waiting or held.
	AttentionRelease Attention = "release"
	// AttentionSkipped means that the officer went on without a verdict.
	AttentionSkipped Attention = "skipped"
	// AttentionDismissed means that officers alone closed a strong lead, or that one person has overruled another.
	AttentionDismissed Attention = "dismissed"
	// AttentionCallOwner means that somebody is held, and that only the owner of the alert can say what is to happen.
	AttentionCallOwner Attention = "call_owner"
	// AttentionHandOver means that the alert was executed, and that the handover is not recorded yet.
	AttentionHandOver Attention = "hand_over"
	// AttentionConflict means that a post has closed a case alone, and did not know all that the cluster knew.
	AttentionConflict Attention = "conflict"
	// AttentionRaised means that the entry has come to ask for more than one person's confirmation allows.
	AttentionRaised Attention = "raised"
	// AttentionHeldTwice means that another traveller is held as the same person.
	AttentionHeldTwice Attention = "held_twice"
)

// How long a release calls for attention, in milliseconds: for a traveller who was waiting, and after a hit.
const (
	releaseOpenFor int64 = 3600 * 1000
	releaseHitFor        = 72 * releaseOpenFor
)

// Attention returns why the second line must look at the record at now, in Unix milliseconds. It does not know the kinds of
// ending, and remains for programs that use it. A node goes by the package lifecycle.
func (a *Adjudication) Attention(now int64) Attention {
	switch {
	case a.Ended == "" && a.Skipped():
		return AttentionSkipped
	case a.DismissedAlone():
		return AttentionDismissed
	case a.Ended == "" || len(a.Steps) == 0: // Nobody is stopped on a skipped lead or a discreet alert.
	case a.Status == VerdictInconclusive && now < a.EndedAt+releaseOpenFor,
		a.Status == VerdictConfirmed && now < a.EndedAt+releaseHitFor && a.LastMeasure() != MeasureReleased:
		return AttentionRelease
	}
	return ""
}

// Skipped reports whether the lead was shown to an officer, and nobody has given a verdict.
func (a *Adjudication) Skipped() bool { return len(a.Steps) == 0 && !a.Encounter.Discreet }

// DismissedAlone reports whether a strong lead was closed without a hit, and nobody of the second line has agreed.
func (a *Adjudication) DismissedAlone() bool {
	agrees := func(s VerdictStep) bool { return s.Role.SecondLine() && s.Verdict == a.Status }
	dismissed := a.Status == VerdictNotSamePerson || a.Status == VerdictInconclusive
	return dismissed && a.Ended == "" && a.Encounter.Band == BandStrong && !slices.ContainsFunc(a.Steps[a.Round:], agrees)
}
