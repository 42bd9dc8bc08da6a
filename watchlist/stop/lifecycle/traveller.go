package lifecycle

import (
	"errors"

	"vigie/watchlist"
)

// ListSharingTraveller returns a record, and after it the others that show the same attachment: the referred records of its stop.
// A discreet alert and a skipped lead share nothing, so they neither see a traveller's data nor prolong their life.
func ListSharingTraveller(a *watchlist.Adjudication, records RecordReader) ([]*watchlist.Adjudication, error) {
	list := []*watchlist.Adjudication{a}
	if !sharesTraveller(a) {
		return list, nil
	}
	for _, id := range a.Siblings {
		sibling, err := records.Adjudication(id)
		if err != nil && !errors.Is(err, watchlist.ErrNotFound) {
			return nil, err
		}
		if err == nil && sharesTraveller(&sibling) {
			list = append(list, &sibling)
		}
	}
	return list, nil
}

func sharesTraveller(a *watchlist.Adjudication) bool {
	// A minor is withheld from the first line too, but belongs to the stop.
	isDiscreet := a.Action == watchlist.ActionDiscreetCheck || (a.Encounter.Discreet && a.Stop.ID == "")
	return len(a.Steps) > 0 && !isDiscreet
}

// undoReleaseFor is how long the papers of an undecided traveller outlast his release, which may be an error. It is in milliseconds.
const undoReleaseFor int64 = 10 * 60 * 1000

// KeepAttachmentUntil returns when a record must drop its traveller's attachment. An ending may be a mistake, so a traveller who was
// waiting keeps his papers until he has left, though never longer than if he still waited.
func KeepAttachmentUntil(a *watchlist.Adjudication) int64 {
	if RestsOnPost(a) {
		return a.KeepUntil() // A post's word erases no evidence.
	}
	if !isUndecided(a) || a.HadCustody() {
		return a.AttachmentUntil()
	}
	var leftAt int64
	if StateOf(a) == Ended {
		leftAt = max(a.EndedAt, a.ChangedAt) + findReleaseTerm(a)
	} else if hasLeft(a) && len(a.FollowUps) > 0 {
		leftAt = watchlist.Last(a.FollowUps).At + undoReleaseFor
	}
	waiting := *a
	waiting.Status = watchlist.VerdictPossible
	return max(a.AttachmentUntil(), min(leftAt, waiting.AttachmentUntil()))
}

// FindLastKeeper returns the record that keeps a shared attachment longest.
func FindLastKeeper(sharing []*watchlist.Adjudication) *watchlist.Adjudication {
	last := sharing[0]
	for _, a := range sharing {
		if KeepAttachmentUntil(a) > KeepAttachmentUntil(last) {
			last = a
		}
	}
	return last
}
