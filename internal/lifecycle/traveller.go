package lifecycle

import (
	"errors"
	"slices"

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

// KeepAttachmentUntil returns when a record must drop its traveller's attachment. An ending may be a mistake, so a traveller who was
// waiting keeps his papers until he has left, though never longer than if he still waited. sharing is from ListSharingTraveller.
func KeepAttachmentUntil(a *watchlist.Adjudication, sharing []*watchlist.Adjudication) int64 {
	if StateOf(a) != Ended || !isUndecided(a) || a.HadCustody() || slices.ContainsFunc(sharing, dismissesAfter(a)) {
		return a.AttachmentUntil()
	}
	waiting := *a
	waiting.Status = watchlist.VerdictPossible
	leftAt := max(a.EndedAt, a.ChangedAt) + findReleaseTerm(a)
	return max(a.AttachmentUntil(), min(leftAt, waiting.AttachmentUntil()))
}

// dismissesAfter returns a test for the records of a later search, on which the traveller of an undecided record was dismissed.
func dismissesAfter(a *watchlist.Adjudication) func(*watchlist.Adjudication) bool {
	return func(later *watchlist.Adjudication) bool {
		return isUndecided(a) && isDismissed(later) && later.Encounter.At > a.Encounter.At
	}
}

// FindLastKeeper returns the record that keeps a shared attachment longest.
func FindLastKeeper(sharing []*watchlist.Adjudication) *watchlist.Adjudication {
	last := sharing[0]
	for _, a := range sharing {
		if KeepAttachmentUntil(a, sharing) > KeepAttachmentUntil(last, sharing) {
			last = a
		}
	}
	return last
}
