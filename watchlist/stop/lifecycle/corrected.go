package lifecycle

import (
	"bytes"
	"slices"

	"vigie/watchlist"
)

// Posts and partners have no history, and a partner may see only a part of an entry. So the owner says with each revision which
// earlier ones described another identity, and every node voids comparisons by that.

// Corrects reports whether the owner's next version of an entry takes back anything of the identity.
func Corrects(next, old *watchlist.Entry) bool {
	isSameFace := func(now, was watchlist.Face) bool {
		hasSameTemplate := len(was.Template) > 0 && bytes.Equal(now.Template, was.Template)
		return now.ID == was.ID || hasSameTemplate || (was.Photo != "" && now.Photo == was.Photo)
	}
	bare := *next
	bare.Revision, bare.Corrected = old.Revision+1, watchlist.Corrected{}
	return Contradicts(&bare, old) || !keepsAll(next.Faces, old.Faces, isSameFace)
}

// StampCorrected sets Corrected in the version of an entry that replaces old. A detail that was added and then removed voids only the
// revisions that had it.
func StampCorrected(e, old *watchlist.Entry, readHistory func(watchlist.EntryID) ([]watchlist.EntryChange, error)) error {
	e.Corrected = old.Corrected
	if old.Revision == 1 {
		e.Corrected = watchlist.Corrected{From: 1, Revision: 1}
	}
	if e.Corrected.IsKnown() && !Corrects(e, old) {
		return nil
	}
	history, err := readHistory(e.ID)
	e.Corrected = watchlist.Corrected{From: 1, Revision: 1}
	since := uint64(1)
	for _, c := range append(history, watchlist.EntryChange{Revision: e.Revision, Before: old}) {
		if c.Before != nil && Corrects(e, c.Before) {
			e.Corrected.Add(min(since, c.Revision), c.Revision)
		}
		since = c.Revision
	}
	return err
}

// isCorrectedByOwner reports whether the owner's word voids a version of an entry, or of a duplicate that was merged into it.
func isCorrectedByOwner(now, was *watchlist.Entry) bool {
	if now.ID == was.ID {
		return now.Corrected.Voids(was.Revision)
	}
	// The merge came at some later revision, so any later correction may have removed a face that cannot be recognised here.
	hasUnseenFace := slices.ContainsFunc(was.Faces, func(f watchlist.Face) bool { return f.Photo == "" })
	return hasUnseenFace && max(was.Revision+1, now.Corrected.From) < now.Corrected.Revision
}

// CompleteEnd adds to an entry's ending what those who lose the entry may have missed: a correction, and a change of its person
// by a link or by a merge that was undone.
func CompleteEnd(end watchlist.AlertEnd, e *watchlist.Entry, history []watchlist.EntryChange) watchlist.AlertEnd {
	if c := e.Corrected; c.Revision > c.From {
		end.CorrectedFrom, end.Corrected, end.Spared = c.From, c.Revision, c.Spared
	}
	wasOtherPerson := func(c watchlist.EntryChange) bool {
		return c.Before != nil && (c.Before.Person != e.Person || c.Before.End.Kind == watchlist.EndMerged)
	}
	if slices.ContainsFunc(history, wasOtherPerson) {
		end.Person = e.PersonID()
	}
	return end
}

// followLink keeps the link in a record's extract up to date, since the extract stands for the entry once that has left the list.
func followLink(a *watchlist.Adjudication, alert Alert) {
	person := alert.End.Person
	if alert.Entry != nil {
		person = alert.Entry.PersonID()
	}
	if a.Compared != nil && person != "" && person != a.Compared.PersonID() {
		a.Compared = new(*a.Compared)
		a.Compared.LinkTo(person)
	}
}

// IsCorrectedSinceSearch reports whether the listed identity or the traveller's is known to be another than the lead's search compared.
func (l *Lead) IsCorrectedSinceSearch() bool {
	a, e := l.Record, l.Alert.Entry
	isVoided := e != nil && a.MergedInto == "" && e.Corrected.Voids(a.Encounter.Revision)
	return isVoided || l.isOutdated() || slices.ContainsFunc(a.Steps, func(v watchlist.VerdictStep) bool { return v.Corrected })
}
