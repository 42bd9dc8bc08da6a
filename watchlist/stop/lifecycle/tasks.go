package lifecycle

import (
	"slices"

	"vigie/watchlist"
)

// closeAfterCall is how long after a post's "we have him" an owner may still close the alert on that word, in milliseconds.
const closeAfterCall int64 = 72 * 3600 * 1000

// RuledOut notes that a traveller whom the owner may take for the wanted person was another, could not be identified, or is free again.
// It holds nothing of the traveller.
type RuledOut struct {
	Entry watchlist.EntryID `cbor:"1,keyasint"`
	// Record is the record or the partner's hit report.
	Record watchlist.AdjudicationID `cbor:"2,keyasint"`
	Post   string                   `cbor:"3,keyasint,omitempty"`
	Ticket string                   `cbor:"4,keyasint,omitempty"`
	// At is when the owner's cluster learned it, in Unix milliseconds.
	At         int64 `cbor:"5,keyasint"`
	HadCustody bool  `cbor:"6,keyasint,omitempty"`
	// IsFree tells that he was confirmed, and has been released or has Escaped.
	IsFree  bool `cbor:"7,keyasint,omitempty"`
	Escaped bool `cbor:"8,keyasint,omitempty"`
}

// IsFreeAgain reports whether the person of a hit was released or has escaped.
func IsFreeAgain(a *watchlist.Adjudication) bool {
	return a.Status == watchlist.VerdictConfirmed && FindMeasure(a) == watchlist.MeasureReleased
}

// IsRuledOut reports whether a person has closed a referral without a hit. A lead that its officer dismissed at once stopped nobody.
func IsRuledOut(a *watchlist.Adjudication) bool {
	isReleasedUndecided := isUndecided(a) && hasLeft(a) && a.EndKind == watchlist.EndExecuted
	wasReferred := len(a.Steps) > 1
	return !a.Document && (isReleasedUndecided || (wasReferred && isDismissed(a)))
}

// IsNoHit reports whether a verdict closes a record without a hit.
func IsNoHit(v watchlist.Verdict) bool {
	return v == watchlist.VerdictNotSamePerson || v == watchlist.VerdictInconclusive
}

// NeedsRelisting reports whether the alert may have been closed as executed on this traveller. arrests are those that stand on it.
func (r *RuledOut) NeedsRelisting(alert Alert, arrests []watchlist.Arrest, now int64) bool {
	// An arrest of long ago says nothing of whom the owner meant.
	hasPrisoner := slices.ContainsFunc(arrests, func(x watchlist.Arrest) bool {
		if r.Escaped {
			return x.At > r.At
		}
		return (!r.HadCustody && !r.IsFree) || x.At > r.At-watchlist.WatchHit
	})
	return alert.End.Kind == watchlist.EndExecuted && !hasPrisoner && !r.IsObsolete(alert, now)
}

// IsObsolete reports whether the note can give no task any more. Nobody can settle the task of an erased entry, so that one lapses.
func (r *RuledOut) IsObsolete(alert Alert, now int64) bool {
	switch {
	case alert.Entry == nil:
		return now > r.At+watchlist.WatchHit
	case r.HadCustody:
		return false
	case alert.End.Kind == watchlist.EndExecuted:
		return alert.Entry.UpdatedAt > r.At+closeAfterCall
	}
	return now > r.At+closeAfterCall
}

// DeriveRelistedID returns the id under which the person of an ended entry is listed again. Two administrators who act on one task
// thus make one entry.
func DeriveRelistedID(ended watchlist.EntryID) watchlist.EntryID {
	return watchlist.EntryID(watchlist.NewAdjudicationID(ended.Origin(), "relisted", ended)) // No search has that id.
}

// ListsAgain reports whether a new entry has the person and the case of an ended one. Another warrant does not take its place.
func ListsAgain(e, ended *watchlist.Entry) bool {
	sharesDocument := slices.ContainsFunc(e.Documents, func(d watchlist.Document) bool { return slices.ContainsFunc(ended.Documents, d.Same) })
	sharesName := len(ended.Names) > 0 && keepsAll(e.Names, ended.Names[:1], keepsName)
	sharesBirth := keepsAll(e.Births, ended.Births, keepsBirth)
	isSamePerson := e.PersonID() == ended.PersonID() || sharesDocument || (sharesName && sharesBirth)
	return isSamePerson && e.HasSameCase(ended) && !e.DistinctFrom(ended)
}

// FindOwnersMeasure returns where the owner is told that a record's traveller is. own is the record's last measure. One on another
// record of the stop counts too, unless this record is about somebody else.
func FindOwnersMeasure(a *watchlist.Adjudication, own watchlist.Measure) watchlist.Measure {
	if a.Stop.ID == "" || (IsNoHit(a.Status) && !a.HadCustody()) {
		return own
	}
	return a.Stop.Measure
}

// CallsOwner reports whether the traveller of a refreshed record waits for the owner's word.
func CallsOwner(a *watchlist.Adjudication) bool { return StateOf(a) == Unsettled && KeepsTraveller(a) }

// ReportCallsOwner reports whether the traveller whom a partner keeps waits for the owner's word. An older partner does not
// say so: then this goes by the alert, and by the arrests that stand on it.
func ReportCallsOwner(r *watchlist.HitReport, alert Alert, arrests []watchlist.Arrest) bool {
	switch {
	case r.Stop.Ticket != "":
		return r.Stop.CallsOwner
	case r.Measure == watchlist.MeasureHandedOver, IsNoHit(r.Verdict), freesEverybody(alert.End.Kind):
		return false
	case alert.Ended == "":
		return IsCustody(r.Measure) && alert.Entry != nil && alert.Entry.Action != watchlist.ActionArrest
	}
	isOnlyArrest := len(arrests) == 1 && arrests[0].Record == r.ID
	cameFirst := alert.Entry == nil || r.CreatedAt <= alert.Entry.UpdatedAt
	return alert.End.Kind != watchlist.EndExecuted || !isOnlyArrest || !cameFirst
}

// CorrectsEnding reports whether a withdrawal gives a withdrawn entry another kind or reason. A merge is neither.
func CorrectsEnding(e, old *watchlist.Entry) bool {
	isMerge := old.End.Kind == watchlist.EndMerged || e.End.Kind == watchlist.EndMerged
	differs := e.End != old.End || e.WithdrawnReason != old.WithdrawnReason
	return old.Status == watchlist.StatusWithdrawn && e.End.Kind != "" && !isMerge && differs
}

// FindHandover returns the first handover on a record. ok is false if there was none.
func FindHandover(a *watchlist.Adjudication) (handover watchlist.FollowUp, ok bool) {
	return watchlist.Find(a.FollowUps, func(f watchlist.FollowUp) bool { return f.Measure == watchlist.MeasureHandedOver })
}

// NoteLastWord puts the owner's last word on a copy of a record. A paper must tell of it even if the record no longer follows its alert.
func NoteLastWord(a *watchlist.Adjudication, alert Alert, now int64) {
	if _, wasHandedOver := FindHandover(a); wasHandedOver && a.NoticeAt == 0 && alert.Contradicts(a.Compared) {
		a.NoticeAt = now
	}
	isNewKind := alert.End.Kind != "" && alert.End.Kind != a.EndKind
	if alert.Ended != "" && (a.Ended == "" || isNewKind) {
		a.Ended, a.EndKind, a.EndedAt = alert.Ended, alert.End.Kind, now
	}
}

// IsWarrantOfStop reports whether a handover page may name the alert of a refreshed record. It never names a discreet one, a mere
// namesake's, or one that was ruled out.
func IsWarrantOfStop(a *watchlist.Adjudication) bool {
	isMinor := a.Compared != nil && a.Compared.Minor(a.Encounter.At)
	isDiscreet := (a.Encounter.Discreet && !isMinor) || findAction(a) == watchlist.ActionDiscreetCheck
	return !isDiscreet && !a.Document && !a.IsConcealed() && !isDismissed(a)
}
