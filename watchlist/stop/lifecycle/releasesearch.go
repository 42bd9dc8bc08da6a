package lifecycle

import (
	"cmp"
	"slices"

	"vigie/watchlist"
)

// A held person may be wanted on an alert that his search did not show, because it was listed later or under his true name. So his
// papers are searched again while the post has him and before his release is ordered, and each alert for an arrest that this finds
// becomes a lead of his stop.

// AwaitsSearch reports whether a held person's release waits for his papers to be searched again.
func AwaitsSearch(a *watchlist.Adjudication) bool {
	return a.Stop.ID != "" && !a.Stop.Searched && StateOf(a) == Ended
}

// IsSearchedAgain reports whether a record's traveller is searched again whenever the list changes: he is held at the post, or his
// ground is in question.
func IsSearchedAgain(a *watchlist.Adjudication, now int64) bool {
	isPrisoner := a.Stop.ID != "" && IsHeld(a) && !isHandedOver(a) && now < a.ChangedAt+findReleaseTerm(a)
	return isPrisoner || IsGroundInQuestion(a, now)
}

// IsGroundInQuestion reports whether a record's traveller waits or is held on a ground that has fallen away, his post must call the
// owner, or his entry has come to describe somebody else.
func IsGroundInQuestion(a *watchlist.Adjudication, now int64) bool {
	isStopped := IsHeld(a) || (IsPresent(a, now) && len(a.Steps) > 0)
	isStoppedForNothing := isStopped && findGround(a) == Ended && !a.Stop.OtherArrest
	isRecent := now < a.ChangedAt+watchlist.WatchHit && IsWatched(a, now)
	return a.Stop.ID != "" && isRecent && (isStoppedForNothing || StateOf(a) == Unsettled || StateOf(a) == Voided)
}

// ListIdentities returns the identities as which the traveller stands confirmed. His papers may be false, so these are searched too.
func (s Stop) ListIdentities() (identities []*watchlist.Entry) {
	for _, l := range s {
		if a := l.Record; a.Status == watchlist.VerdictConfirmed && a.Compared != nil {
			identities = append(identities, a.Compared)
		}
	}
	return identities
}

// LacksLead reports whether an entry that such a search has found must become a lead of the stop. An arrest warrant always does.
// Another alert does if it would stop the same listed person, or asks for what a lead of the stop asked for. carriedBy are the
// kinds of evidence by which the search found the entry.
func (s Stop) LacksLead(e *watchlist.Entry, carriedBy ...watchlist.EvidenceKind) bool {
	if s.Has(IsFreed) {
		return false
	}
	// Once an authority was told that its ground is gone, nobody here knows whether it still has him. Only that ground can come back,
	// or an entry that is older than his last search, which a cut-off post may have made without it.
	isOutOfSight := s.Has(isHandedOver) && !s.Has(AwaitsSearch)
	listedAt := e.CreatedAt
	if e.Revision > 1 && e.CreatedAt == e.UpdatedAt {
		// A copy from a feed bears only the date of its last change, so it may be as old as its warrant.
		listedAt = min(listedAt, e.Issued)
	}
	stillReaches := func(a *watchlist.Adjudication) bool {
		return e.ID == DeriveRelistedID(a.EntryID()) || listedAt < a.Stop.SearchedAt
	}
	if isOutOfSight && !s.Has(stillReaches) {
		return false
	}
	isPrisoner := s.Has(func(a *watchlist.Adjudication) bool { return IsHeld(a) && KeepsTraveller(a) })
	isOnEntry := func(l *Lead) bool {
		a := l.Record
		if a.EntryID() == e.ID || l.Alert.ID == e.ID {
			if isDismissed(a) { // Somebody who is ruled out for an entry is not kept for that entry again, unless he stays anyway.
				return !isPrisoner || !hasNewEvidence(a, e, carriedBy)
			}
			return KeepsTraveller(a) || e.Action != watchlist.ActionArrest || isBehindHome(a, l.Alert)
		}
		// Listing the wanted man again must not keep the prisoner who turned out to be another.
		return a.Status == watchlist.VerdictNotSamePerson && e.ID == DeriveRelistedID(a.EntryID())
	}
	asksSame := func(l *Lead) bool {
		isOfPerson := e.Action.NeedsTwo() && l.FindPerson() == e.PersonID()
		return !isDismissed(l.Record) && (isOfPerson || findAction(l.Record) == e.Action)
	}
	concernsStop := e.Action == watchlist.ActionArrest || (e.Action != watchlist.ActionDiscreetCheck && slices.ContainsFunc(s, asksSame))
	return concernsStop && !slices.ContainsFunc(s, isOnEntry)
}

// hasNewEvidence reports whether an entry has changed since a record's last verdict, and now fits its traveller in a further way.
func hasNewEvidence(a *watchlist.Adjudication, e *watchlist.Entry, carriedBy []watchlist.EvidenceKind) bool {
	hasSeen := func(v watchlist.VerdictStep) bool { return v.Revision >= e.Revision }
	isNew := func(kind watchlist.EvidenceKind) bool { return !slices.Contains(a.Encounter.Kinds(), kind) }
	return !slices.ContainsFunc(a.Steps, hasSeen) && slices.ContainsFunc(carriedBy, isNew)
}

// isNewLead reports whether such a search has found a record's warrant, and the prisoner is still to be compared with it.
func isNewLead(a *watchlist.Adjudication) bool {
	state := StateOf(a)
	return IsFoundByNode(a) && FindMeasure(a) == watchlist.MeasureArrested && allowsArrest(a) && (state == Referred || state == Awaiting)
}

// FindCheck returns the first search that a person made of the traveller, or nil if none of its records is left.
func (s Stop) FindCheck() *watchlist.Encounter {
	for _, l := range s.SortByAge() {
		if !IsFoundByNode(l.Record) {
			return &l.Record.Encounter
		}
	}
	return nil
}

// LacksReport is LacksLead for a reported document, which concerns a stop that has lost another report.
func (s Stop) LacksReport(f watchlist.DocumentFinding) bool {
	isThatNumber := f.Kind == watchlist.ReportSame || f.Kind == watchlist.ReportInRange
	hasLostOne := s.Has(func(a *watchlist.Adjudication) bool {
		return findAction(a) == watchlist.ActionSeizeDocument && a.Ended != "" && !isDismissed(a)
	})
	hasLead := s.Has(func(a *watchlist.Adjudication) bool { return a.EntryID() == watchlist.EntryID(f.Report.ID) })
	return isThatNumber && hasLostOne && !hasLead
}

func (s Stop) noteSearch(search watchlist.ReleaseSearch) {
	for _, l := range s {
		if facts := &l.Record.Stop; facts.ID != "" {
			facts.Searched, facts.SearchedAt, facts.LacksPapers = true, search.At, search.LacksPapers
		}
	}
}

// IsConfirmedAs reports whether the traveller stands confirmed as the person of whom an entry is another warrant.
func (s Stop) IsConfirmedAs(e *watchlist.Entry) bool {
	return slices.ContainsFunc(s.ListIdentities(), func(confirmed *watchlist.Entry) bool { return confirmed.PersonID() == e.PersonID() })
}

// ListPursued returns the leads on the listed persons who the traveller is, or may still be. He is sought on all their warrants,
// whatever names those bear. It leaves out a person for whom he was ruled out, or whose comparison is void, on any lead.
func (s Stop) ListPursued() Stop {
	isDoubted := map[watchlist.EntryID]bool{}
	for _, l := range s {
		a := l.Record
		isVoid := a.VoidedAt != 0 && a.Status != watchlist.VerdictConfirmed
		if isVoid || l.isOutdated() || a.Status == watchlist.VerdictNotSamePerson {
			isDoubted[l.FindPerson()] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(s), func(l *Lead) bool {
		return l.Record.Compared == nil || isDismissed(l.Record) || isDoubted[l.FindPerson()]
	})
}

// FindPerson returns the id that the warrants of a lead's listed person share.
func (l *Lead) FindPerson() watchlist.EntryID {
	if e := cmp.Or(l.Alert.Entry, l.Record.Compared); e != nil {
		return e.PersonID()
	}
	return l.Record.EntryID()
}

// ExtendsTo reports whether a lead of ListPursued is a ground to compare its traveller with another entry too. A mistaken entry may
// describe anybody, so it extends only to a warrant that says the same of him.
func (l *Lead) ExtendsTo(e *watchlist.Entry) bool {
	if l.Record.EndKind == watchlist.EndMistaken && Contradicts(e, l.Record.Compared) {
		return false
	}
	return e.PersonID() == l.FindPerson() && e.ID.Origin() == l.Record.EntryID().Origin()
}
