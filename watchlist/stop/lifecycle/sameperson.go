package lifecycle

import (
	"cmp"
	"slices"

	"vigie/watchlist"
)

// The second line compares a listed person once. A verdict on one lead also counts on the stop's other leads on that person: his
// linked warrants, and the same entry in another search. It counts there only as long as it stands where it was given.

// speaksFor reports whether a comparison with a lead's entry says anything of another lead.
func (l *Lead) speaksFor(other *Lead) bool {
	return l != other && len(other.Record.Steps) > 0 && l.DescribesPersonOf(other)
}

// DescribesPersonOf reports whether a lead's entry describes the listed person of another lead. A mistaken entry may describe anybody.
func (l *Lead) DescribesPersonOf(other *Lead) bool {
	if l.Record.EntryID() == other.Record.EntryID() {
		return true
	}
	e := cmp.Or(l.Alert.Entry, l.Record.Compared)
	otherEntry := cmp.Or(other.Alert.Entry, other.Record.Compared)
	if e == nil || otherEntry == nil || l.Alert.End.Kind == watchlist.EndMistaken {
		return false
	}
	return e.ID.Origin() == otherEntry.ID.Origin() && e.PersonID() == otherEntry.PersonID()
}

// isOutdated reports whether a lead's entry has come to describe another identity than the one that was compared.
func (l *Lead) isOutdated() bool {
	a := l.Record
	return l.Alert.Contradicts(a.Compared) || (a.Reversible && l.Alert.correctsUnseen(a.Compared))
}

// takeShared adds a verdict that was given on another lead. A refused one changes nothing.
func (l *Lead) takeShared(v watchlist.VerdictStep, from *Lead, now int64) {
	v.GivenOn, v.Revision = from.Record.ID, FindShownRevision(l.Record, l.Alert)
	if l.Record.Reversible && l.Alert.Entry != nil {
		KeepCompared(l.Record, l.Alert) // A record that is not stored yet has no extract.
	}
	if a := l.Record; a.Reversible && v.At < a.Encounter.At && a.Compared != nil && !l.isOutdated() {
		v.Revision = a.Compared.Revision // A verdict from before the lead was found has seen no later revision.
	}
	next := *l.Record
	wasKept := v.Kept
	if next.Reversible && next.Ended != "" {
		v.Kept = false // After an ending, a verdict from an outbox would count for nothing.
	}
	if takeVerdict(&next, l.Alert, v, now) == "" {
		next.Steps[len(next.Steps)-1].Kept = wasKept
		*l.Record = next
	}
}

// shareConfirmations gives each open lead the confirmations that stand on the same person.
func (s Stop) shareConfirmations(now int64) {
	for _, from := range s {
		if isDismissed(from.Record) || from.isOutdated() || hasDissent(from.Record) {
			continue
		}
		for _, v := range from.Record.Confirmations() {
			for _, to := range s {
				if v.GivenOn != "" || !from.speaksFor(to) {
					continue
				}
				isRegained := s.regainsConfirmation(to, v)
				if isRegained {
					to.Record.VoidedAt = 0 // Confirmations that arrived while the link was gone count too.
				}
				if isRegained || lacksConfirmation(to.Record, v) {
					to.takeShared(v, from, now)
				}
			}
		}
	}
}

// lacksConfirmation reports whether a confirmation is of use to an open record. One from before the record was voided or reopened is not.
func lacksConfirmation(a *watchlist.Adjudication, v watchlist.VerdictStep) bool {
	isFresh := !a.Knows(v.ID) && v.At >= a.VoidedAt && !isOvertaken(a, v)
	mayConfirm := v.Role.SecondLine() || !NeedsSecondLine(a)
	return a.Status == watchlist.VerdictPossible && isFresh && mayConfirm
}

// regainsConfirmation reports whether an open lead has lost a confirmation only because its link was gone for a while.
func (s Stop) regainsConfirmation(l *Lead, v watchlist.VerdictStep) bool {
	a := l.Record
	isCorrectedSince := s.Has(func(other *watchlist.Adjudication) bool {
		return slices.ContainsFunc(other.Steps, func(x watchlist.VerdictStep) bool { return x.Corrected && x.At >= v.At })
	})
	if !a.Reversible || a.Status != watchlist.VerdictPossible || a.Disputes > 0 || l.isOutdated() || isCorrectedSince {
		return false
	}
	for _, x := range slices.Backward(a.Steps[a.Round:]) {
		if x.ID == v.ID {
			return x.Void && !x.Late && x.Revision >= a.ComparedSince
		}
		if x.GivenOn == "" && changesCourse(x) {
			break
		}
	}
	return false
}

// voidShared asks for a new comparison on each lead that rests on a confirmation which no longer speaks for it.
func (s Stop) voidShared(now int64) {
	for range s { // Voiding one lead can take a confirmation from another.
		for _, l := range s {
			if !isDismissed(l.Record) && findGround(l.Record) != Ended {
				s.checkShared(l, now)
			}
			if isDismissed(l.Record) && l.Record.Reversible && s.IsAtPost(now) {
				s.checkSharedDismissal(l, now)
			}
		}
	}
}

// checkSharedDismissal opens a lead again whose dismissal was taken back where it was given, or came over a link that is gone.
func (s Stop) checkSharedDismissal(l *Lead, now int64) {
	dropVerdicts(l.Record, func(v watchlist.VerdictStep) bool {
		from := s.find(v.GivenOn)
		if from == nil || v.Late || !IsNoHit(v.Verdict) {
			return false
		}
		isUnlinked := from.Alert.Entry != nil && l.Alert.Entry != nil && from.FindPerson() != l.FindPerson() && !v.DidNotCome
		return isUnlinked || !isDismissed(from.Record)
	})
	refresh(l.Record, l.Alert, now)
}

func (s Stop) checkShared(l *Lead, now int64) {
	for _, v := range l.Record.Confirmations() {
		if s.restsOnLostPhoto(l, v) {
			doubtIdentity(l.Record, now)
		}
		from := s.find(v.GivenOn)
		if v.GivenOn == "" || from == nil {
			continue
		}
		i := slices.IndexFunc(from.Record.Steps, func(x watchlist.VerdictStep) bool { return x.ID == v.ID })
		isTakenBack := i < from.Record.Round || isDismissed(from.Record)
		if isTakenBack {
			voidConfirmations(l.Record, now)
		} else if from.Record.Steps[i].Void || !from.speaksFor(l) || from.isOutdated() {
			doubtIdentity(l.Record, now)
		}
	}
	refresh(l.Record, l.Alert, now)
}

// restsOnLostPhoto reports whether faces were compared on a lead without a photo, with that of a warrant which no longer speaks for it.
func (s Stop) restsOnLostPhoto(l *Lead, v watchlist.VerdictStep) bool {
	if !l.Record.BorrowsPhotos || hasPhoto(l.Record.Compared) || !slices.Contains(v.Grounds, watchlist.GroundFace) {
		return false
	}
	return slices.ContainsFunc(s, func(lender *Lead) bool {
		a := lender.Record
		i := slices.IndexFunc(a.Steps, func(x watchlist.VerdictStep) bool { return x.ID == v.ID && x.GivenOn == l.Record.ID })
		return i >= 0 && hasPhoto(a.Compared) && (a.Steps[i].Void || !lender.speaksFor(l) || lender.isOutdated())
	})
}

func hasPhoto(e *watchlist.Entry) bool {
	return e != nil && slices.ContainsFunc(e.Faces, func(f watchlist.Face) bool { return f.Photo != "" })
}

// shareDismissal rules the traveller out on the undecided leads on the same person, once the second line has on the first lead.
// It reaches no earlier search that an officer has joined, because he may have taken two travellers for one.
func (s Stop) shareDismissal(v watchlist.VerdictStep, now int64) {
	from := s[0]
	if from.Record.Status != watchlist.VerdictNotSamePerson || !v.Role.SecondLine() {
		return
	}
	for _, to := range s {
		a := to.Record
		isSurelySame := a.Reversible && IsFoundByNode(from.Record) && !s.Has(IsJoined)
		if !from.speaksFor(to) || (a.Encounter.At < from.Record.Encounter.At && !isSurelySame) {
			continue
		}
		if a.Status == watchlist.VerdictConfirmed && a.EntryID() == from.Record.EntryID() {
			voidConfirmations(a, now)
		}
		if a.Status == watchlist.VerdictPossible || (isUndecided(a) && a.Ended != "") {
			to.takeShared(v, from, now)
		}
	}
}

// isSharedAlready reports whether a person repeats on a record what came there from another lead. Programs that know nothing of
// stops give a verdict on each.
func isSharedAlready(a *watchlist.Adjudication, v watchlist.VerdictStep) bool {
	return slices.ContainsFunc(a.Steps[a.Round:], func(x watchlist.VerdictStep) bool {
		return x.GivenOn != "" && x.By == v.By && x.Verdict == v.Verdict && !x.Late && !x.Void
	})
}
