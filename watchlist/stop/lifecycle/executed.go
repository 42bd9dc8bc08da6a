package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// An owner who closes an alert as executed has one arrest in mind. Only that one goes on to its handover without a call.

// FindMeantArrest returns the AlertEnd.Arrest of an entry that its owner closes as executed now. arrests are those on the entry, and
// holds those on its person.
func FindMeantArrest(arrests []watchlist.Arrest, holds []watchlist.Hold) watchlist.AdjudicationID {
	if len(arrests) == 0 {
		return watchlist.ArrestUnclear
	}
	findHold := func(x watchlist.Arrest) watchlist.Hold {
		if i := slices.IndexFunc(holds, func(h watchlist.Hold) bool { return h.Record == x.Record }); i >= 0 {
			return holds[i]
		}
		return watchlist.Hold{Record: x.Record, Since: x.At}
	}
	meant := findHold(arrests[0])
	isOfOtherStop := func(x watchlist.Arrest) bool { return !findHold(x).IsSameStop(meant) }
	if slices.ContainsFunc(arrests, isOfOtherStop) || len(ListOthersHeld(meant, holds)) > 0 {
		return watchlist.ArrestUnclear
	}
	return meant.Record
}

// isArrestUnclear reports whether the owner of an executed alert may have meant another arrest than that of a record's stop.
func isArrestUnclear(a *watchlist.Adjudication, alert Alert) bool {
	isOfStop := func(id watchlist.AdjudicationID) bool { return id == a.ID || slices.Contains(a.Siblings, id) }
	hasOtherArrest := slices.ContainsFunc(alert.Arrests, func(x watchlist.Arrest) bool { return !isOfStop(x.Record) })
	// Without the entry, a new comparison sees only the record's extract, which may be of the identity that the owner has corrected.
	isOutdated := alert.Entry == nil && a.Status == watchlist.VerdictPossible && findOpenState(a) == Voided
	if a.FollowsCase && alert.End.Arrest != "" {
		sawEntry := func(v watchlist.VerdictStep) bool { return v.At <= a.EndedAt }
		isOnExtractAlone := a.DecidedAt >= a.EndedAt && !slices.ContainsFunc(a.Confirmations(), sawEntry)
		wasOutdated := alert.Entry == nil && a.VoidedAt != 0 && isOnExtractAlone
		return !isOfStop(alert.End.Arrest) || hasOtherArrest || isOutdated || wasOutdated
	}

	// An owner of an earlier release names no arrest. A doubt then stays, since nothing can settle it.
	isLateHit := a.Status == watchlist.VerdictConfirmed && len(a.FollowUps) == 0 // It joined the stop after the arrest.
	isArrested := isInCustody(a) || (isLateHit && IsCustody(FindMeasure(a)))
	return a.EndUnclear || !isArrested || isOutdated || hasOtherArrest
}

// ReadExecuted adds to an executed alert the arrests on it, and the one that its owner meant.
func (alert *Alert) ReadExecuted(
	readArrests func(watchlist.EntryID) ([]watchlist.Arrest, error), readEnd func(watchlist.EntryID) (watchlist.AlertEnd, error),
) (err error) {
	if alert.Arrests, err = readArrests(alert.ID); err != nil {
		return err
	}
	noted, err := readEnd(alert.ID)
	alert.End.Arrest = noted.Arrest
	return err
}
