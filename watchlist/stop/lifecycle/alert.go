package lifecycle

import (
	"cmp"
	"slices"

	"vigie/watchlist"
)

// maxMerges bounds a chain of merges, so that a partner's list can't send a lookup round in a circle.
const maxMerges = 32

// Alert is what a node knows now of an entry or a reported document.
type Alert struct {
	ID watchlist.EntryID
	// Entry is nil for a reported document, and for an entry that the node lacks. Only the owner's cluster has its History.
	Entry   *watchlist.Entry
	History []watchlist.EntryChange
	// Report is set for a reported document that the node has.
	Report *watchlist.ReportedDocument
	// Ended is "" while the alert is in force. End says how it ended, as far as the owner has told.
	Ended watchlist.Ending
	End   watchlist.AlertEnd
	// Unknown tells that the node can't say whether the alert holds, because it may be a provisional entry of another node.
	Unknown bool
	// MayHaveExpired tells that the alert has ended by a clock in doubt. Ended goes first.
	MayHaveExpired bool
	// IsEndInDoubt tells that the alert has ended on this node alone, and may go on at its owner's.
	IsEndInDoubt bool
	// IsEndUnconfirmed tells that a partner's alert has ended by its date, and that this node has not heard so from the owner.
	IsEndUnconfirmed bool
	// Arrests are those that are known on an alert that was closed as executed.
	Arrests []watchlist.Arrest
	// Holds are those that are known on its person, under any warrant.
	Holds []watchlist.Hold
}

// DoubtEnd notes whether a node can't rely on the end of a record's alert. The owner may have extended an alert that has expired
// during an outage, and may have replaced a provisional entry by one of the list. An edge post may have heard of a resumed alert by its
// record, and still lack the entry.
func (alert *Alert) DoubtEnd(a *watchlist.Adjudication, isCutOff bool) {
	hasExpired := alert.Ended == watchlist.EndingExpired || alert.End.Kind == watchlist.EndExpired
	isListed := alert.Entry != nil && alert.Entry.Revision > 0
	isProvisional := a.Encounter.Revision == 0 && !isListed && alert.End.Kind == ""
	isResumed := a.Local.IsNewerInForce && alert.Entry == nil && alert.End.Kind == ""
	alert.IsEndInDoubt = alert.Ended != "" && (isProvisional || isResumed || (hasExpired && isCutOff) || alert.IsEndUnconfirmed)
}

// DoubtExpiry notes that the owner may have extended an expired alert, if isUnconfirmed says so of its id.
func (alert *Alert) DoubtExpiry(isUnconfirmed func(watchlist.EntryID) (bool, error)) (err error) {
	if alert.Ended != "" && alert.End.Kind == watchlist.EndExpired {
		alert.IsEndUnconfirmed, err = isUnconfirmed(alert.ID)
		alert.IsEndInDoubt = alert.IsEndUnconfirmed
	}
	return err
}

// resumeDoubt marks a stored record that its cluster has left open to wait for the owner. The mark itself is never stored.
func resumeDoubt(a *watchlist.Adjudication, alert Alert) {
	if alert.IsEndUnconfirmed && a.Ended != "" && a.Status == watchlist.VerdictPossible {
		a.Local.EndInDoubt = true
	}
}

// AlertOf returns the alert of an entry at now, without its history.
func AlertOf(e *watchlist.Entry, now int64) Alert {
	alert := Alert{ID: e.ID, Entry: e, Ended: e.Ending(now), End: e.End}
	if alert.Ended == watchlist.EndingExpired {
		alert.End.Kind = watchlist.EndExpired
	}
	return alert
}

// FindAlert looks a record's entry up and follows its merges. If nothing is known of the entry into which it was merged, as when a
// partner does not share that entry, the result has ended with the kind merged.
func FindAlert(a *watchlist.Adjudication, lookUp func(watchlist.EntryID) (Alert, error)) (Alert, error) {
	alert, err := lookUp(a.Encounter.Entry)
	if err != nil {
		return alert, err
	}
	if a.MergedInto != "" {
		present, err := followMerges(alert, "", lookUp)
		if err != nil || present.isUnmergedFor(a) {
			return present, err
		}
	}
	return followMerges(alert, a.MergedInto, lookUp)
}

// isUnmergedFor reports whether a record goes back to this alert, because a merge that it has followed was taken back.
func (alert *Alert) isUnmergedFor(a *watchlist.Adjudication) bool {
	if alert.ID == a.MergedInto || alert.End.Kind == watchlist.EndMerged {
		return false
	}
	if alert.Entry == nil {
		return a.Reversible && alert.End.Kind != ""
	}
	// An edge post may have its home's record before its list has the merge.
	return alert.Entry.Corrected.IsKnown() && (a.Compared == nil || alert.Entry.Revision > a.Compared.Revision)
}

// followMerges follows an alert to the end of its merges. followed is the entry that its record has reached before, or "".
func followMerges(alert Alert, followed watchlist.EntryID, lookUp func(watchlist.EntryID) (Alert, error)) (Alert, error) {
	into := cmp.Or(followed, alert.End.Into)
	for merges := 0; into != "" && merges < maxMerges; merges++ {
		next, err := lookUp(into)
		if err != nil {
			return alert, err
		}
		if next.Entry == nil && next.End.Kind == "" && into != followed {
			break
		}
		// A merge gives both entries one new revision. For a record on the duplicate, lower revisions are the duplicate's.
		next.History = slices.Concat(alert.History, listChangesAfter(next.History, alert.History))
		alert, into = next, next.End.Into
	}
	return alert, nil
}

// listChangesAfter returns the changes whose revision is above all of earlier.
func listChangesAfter(changes, earlier []watchlist.EntryChange) []watchlist.EntryChange {
	if len(earlier) == 0 {
		return changes
	}
	last := earlier[len(earlier)-1].Revision
	return slices.DeleteFunc(slices.Clone(changes), func(c watchlist.EntryChange) bool { return c.Revision <= last })
}

// FindRevision returns the entry as it was at a revision, or nil if that is not known here.
func (alert *Alert) FindRevision(revision uint64) *watchlist.Entry {
	e := alert.Entry
	if e == nil || revision > e.Revision {
		return nil
	}
	for _, c := range alert.History {
		if c.Revision > revision && c.Before != nil {
			return c.Before
		}
	}
	// A write that changes nothing leaves no history.
	if revision == e.Revision || len(alert.History) > 0 {
		return e
	}
	return nil
}

// findStandingVersion is FindRevision, except that the entry stands for each earlier revision that its owner has not corrected.
func (alert *Alert) findStandingVersion(revision uint64) *watchlist.Entry {
	e, version := alert.Entry, alert.FindRevision(revision)
	if version == nil && e != nil && revision > 0 && revision < e.Revision && e.Corrected.IsKnown() && !e.Corrected.Voids(revision) {
		return e
	}
	return version
}

// FindVersionAt returns the entry as it was at a time. Without a history it returns the entry as it is.
func (alert *Alert) FindVersionAt(at int64) *watchlist.Entry {
	for _, c := range alert.History {
		if c.At > at && c.Before != nil {
			return c.Before
		}
	}
	return alert.Entry
}

// Contradicts reports whether the entry has changed since a version, so that it no longer describes that identity.
func (alert *Alert) Contradicts(version *watchlist.Entry) bool {
	return alert.Entry != nil && version != nil && Contradicts(alert.Entry, version)
}

// correctsUnseen reports whether the ending of an entry says that its identity was corrected after a version.
func (alert *Alert) correctsUnseen(version *watchlist.Entry) bool {
	corrected := watchlist.Corrected{From: alert.End.CorrectedFrom, Revision: alert.End.Corrected, Spared: alert.End.Spared}
	return version != nil && version.ID == alert.ID && corrected.Voids(version.Revision)
}

// Extract returns what a record keeps of a version of the entry: the identity, and what a court needs to know of the alert.
func (alert *Alert) Extract(version *watchlist.Entry) *watchlist.Entry {
	v := version.Clone()
	out := &watchlist.Entry{
		ID: v.ID, Origin: v.Origin, Revision: v.Revision, Status: watchlist.StatusActive, Category: v.Category, Action: v.Action,
		Names: v.Names, Births: v.Births, Sex: v.Sex, Nationalities: v.Nationalities, Parents: v.Parents, Documents: v.Documents,
		LegalBasis: v.LegalBasis, Offence: v.Offence, CaseReference: v.CaseReference, Issued: v.Issued, ExpiresAt: v.ExpiresAt,
		Contact: v.Contact, Warnings: v.Warnings, Caveats: v.Caveats, Specimen: v.Specimen, Person: v.Person, Description: v.Description,
	}
	for _, f := range v.Faces {
		// The history keeps only the ids of faces.
		i := slices.IndexFunc(alert.Entry.Faces, func(now watchlist.Face) bool { return now.ID == f.ID })
		if f.Photo == "" && i >= 0 {
			f = alert.Entry.Faces[i]
		}
		face := watchlist.Face{ID: f.ID, Photo: f.Photo}
		if f.IsPictureOnly() {
			face.Model = f.Model // The handover prefers a portrait.
		}
		out.Faces = append(out.Faces, face)
	}
	return out
}
