package edition

import (
	"cmp"
	"slices"
	"time"

	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/listfile"
	"vigie/watchlist/stop/lifecycle"
)

// Line is what a list, a program or a returned export says of one entry.
type Line struct {
	Statement
	// Reference is a program's own key of the entry, or "".
	Reference string
	Source    watchlist.Source
	// Revision is that of the entry when it was exported, or 0 for a line that is no export's.
	Revision uint64
	// Update is set for the row of an office's list that has an entry already.
	Update *listfile.PartialUpdate
	// HasPhotos tells that the line brings photos.
	HasPhotos bool
}

// IsPublished reports whether the line comes from neither an export nor an office's own file.
func (l *Line) IsPublished() bool {
	return l.Revision == 0 && l.Source.ID != "" && l.Source.Format != watchlist.SourceOffice
}

// IsPartial reports whether the line states only some fields.
func (l *Line) IsPartial() bool { return l.Update != nil || l.IsPublished() }

// Outcome names the fields in which a line does not leave its entry as it says.
type Outcome struct {
	// Damaged are those that a spreadsheet has damaged, Replaced those in which the line overrules a person, and Kept those in which
	// a person's value stays.
	Damaged, Replaced, Kept []string
	// Unreached are those that the row of an office's list cannot change.
	Unreached []string
	// IsFirst tells that a person has made the entry, and that this is the list's first line about it.
	IsFirst bool
	// IsStale tells that the row of an export collides with a later change, and must not be written.
	IsStale bool
}

// ApplyLine returns the entry as a line leaves it, but for its faces and its link. A new entry belongs to owner.
func (t *Target) ApplyLine(line *Line, owner watchlist.Origin, now time.Time) (e *watchlist.Entry, out Outcome, err error) {
	e = &watchlist.Entry{ID: t.ID, Origin: owner, Status: watchlist.StatusActive}
	stated := line.Statement
	if t.Undone != nil {
		e.ID, e.Person = lifecycle.DeriveRelistedID(t.Undone.ID), t.Undone.PersonID()
	}
	if t.Old != nil {
		e, stated = t.Old.Clone(), Statement{}
		if stated.Entry, out, err = t.mergeLine(line, now); err != nil {
			return nil, out, err
		}
	}
	if line.Source.ID != "" || line.Revision > 0 {
		e.Source = line.Source
	}
	if line.Reference != "" && !slices.Contains(e.References, line.Reference) {
		e.References = append(e.References, line.Reference)
	}
	return e, out, stated.WriteOver(e)
}

// mergeLine returns the stored entry with what the sender has changed since the last time.
func (t *Target) mergeLine(line *Line, now time.Time) (*watchlist.Entry, Outcome, error) {
	merge := t.mergeSent
	if line.Revision > 0 {
		merge = t.mergeSheet
	}
	merged, out, err := merge(line)
	if err != nil || line.Update == nil {
		return merged, out, err
	}
	if line.Source.ID == t.Old.Source.ID {
		line.Source.List = cmp.Or(line.Source.List, t.Old.Source.List) // a delta may not name the dataset
	}
	if line.Update.CompareOnly {
		line.Source, t.sent = watchlist.Source{}, nil
	}
	out.Unreached = listUnreached(merged, line, now)
	return merged, out, nil
}

// listUnreached names the fields in which an update leaves an entry otherwise than its row would have made it.
func listUnreached(kept *watchlist.Entry, line *Line, now time.Time) (names []string) {
	add := func(name string, differs bool) {
		if differs {
			names = append(names, name)
		}
	}
	row := line.Entry
	add("category", kept.Category != row.Category)
	add("action", kept.Action != row.Action)
	add("status", kept.Status != row.Status && row.Status == watchlist.StatusActive)
	add("expires_at", kept.ExpiresAt < min(row.ExpiresAt, now.Add(listfile.EndNotice).UnixMilli()))
	add("names", len(row.Names) > 0 && len(kept.Names) > len(row.Names))
	if len(kept.Documents) > len(row.Documents) && !line.Update.AddDocuments {
		add("documents", slices.Contains(line.Update.ListWholeFields(), "documents"))
	}
	add("faces", line.HasPhotos && kept.CountEncodedFaces() > 0)
	return names
}

// readLine returns a version of the entry with what a line states, and names the fields in which the line was damaged.
func (t *Target) readLine(line *Line, onto *watchlist.Entry) (_ *watchlist.Entry, damaged []string, _ error) {
	row := t.Old.Clone()
	row.Names, row.Objects, row.Status, row.Description = onto.Names, slices.Clone(onto.Objects), onto.Status, onto.Description
	if line.Reference != "" {
		row.Names = nil // A program states whole names, and corrects none of the stored ones.
	}
	if line.IsPartial() {
		row.Status, row.Objects, row.Description = "", nil, watchlist.Description{}
	}
	if err := line.WriteOver(row); err != nil {
		return nil, nil, err
	}
	isTable := line.Revision > 0 || line.Update != nil
	damaged = Repair(row, onto, EntryFields, isTable)
	if !line.IsPartial() {
		return row, damaged, nil
	}
	update := cmp.Or(line.Update, listfile.MakePublishedUpdate(row))
	stated, ok := update.Apply(onto, row)
	if !ok {
		const detail = "name only fields of an entry that a list can hold"
		return nil, nil, watchlist.FieldError{Pointer: "/update/fields", Code: "malformed", Detail: detail}
	}
	if onto != t.Old && slices.Contains(update.ListWholeFields(), "status") {
		stated.Status = cmp.Or(row.Status, stated.Status)
	}
	return stated, damaged, nil
}

// mergeSent merges the line of a list or a program. Where a person has changed the same value, the line's is the newer one.
func (t *Target) mergeSent(line *Line) (_ *watchlist.Entry, out Outcome, _ error) {
	stated, damaged, err := t.readLine(line, t.Old)
	if err != nil {
		return nil, out, err
	}
	out.Damaged = damaged
	out.IsFirst = line.Update != nil && !line.Update.CompareOnly && t.History.IsUnsent()
	last := t.History.GuessLast(stated, t.Old)
	if out.IsFirst {
		// The list has sent nothing yet. It needs only the terms against which its dates and its status are read.
		last = &watchlist.Entry{}
		Copy(last, t.Old, EntryFields, "status", "issued", "review_by", "expires_at")
	}
	if t.sent, _, err = t.readLine(line, last); err != nil {
		return nil, out, err
	}
	// An earlier end pulls the review forward with it, which must not pass for a change of that cell.
	if t.sent.ReviewBy == t.sent.ExpiresAt && t.sent.ReviewBy < last.ReviewBy && t.Old.ReviewBy != last.ReviewBy {
		t.sent.ReviewBy = last.ReviewBy
	}
	merged, conflicts := Merge(last, t.sent, t.Old, EntryFields)
	if out.IsFirst {
		merged, conflicts = Complete(t.History.Last, t.sent, t.Old, EntryFields), nil
		merged.Status = t.sent.Status
	}
	merged = merged.Clone()
	Repair(merged, t.Old, EntryFields, line.Update != nil)
	if merged.Status != t.Old.Status {
		merged.Status = stated.Status // An edition lifts no suspension.
	}
	if stated.ReviewBy <= stated.ExpiresAt {
		merged.ReviewBy = min(merged.ReviewBy, merged.ExpiresAt)
	}
	changed := Diff(merged, t.Old, EntryFields)
	out.Replaced = slices.DeleteFunc(conflicts, func(name string) bool { return !slices.Contains(changed, name) })
	out.Kept = Diff(merged, stated, EntryFields)
	return merged, out, nil
}

// mergeSheet merges the row of a returned export. Nobody knows whether it is newer than a change by hand, so it may change only the
// fields that nobody else has changed since.
func (t *Target) mergeSheet(line *Line) (_ *watchlist.Entry, out Outcome, _ error) {
	exported, changed := FindExported(t.Old, t.Changes, line.Revision)
	sent, damaged, err := t.readLine(line, exported)
	if err != nil {
		return nil, out, err
	}
	for _, name := range sent.Names {
		if cell.HasLostLetters(name.Full) && !slices.Contains(exported.Names, name) {
			const detail = "a name has lost letters: type it again, and save as xlsx"
			return nil, out, watchlist.FieldError{Pointer: "/names", Code: "letters_lost", Detail: detail}
		}
	}
	if restoreMonths(sent.Births, exported.Births) {
		damaged = append(damaged, "births")
	}
	merged, _ := Merge(exported, sent, t.Old, EntryFields)
	collides := slices.ContainsFunc(Diff(merged, t.Old, EntryFields), func(name string) bool { return slices.Contains(changed, name) })
	isSameFace := func(a, b watchlist.Face) bool { return a.ID == b.ID }
	hasOldPhotos := line.HasPhotos && !slices.EqualFunc(exported.Faces, t.Old.Faces, isSameFace)
	isRelinked := exported.Person != t.Old.Person || exported.Source != t.Old.Source
	out.IsStale = collides || hasOldPhotos || isRelinked || line.Revision > t.Old.Revision
	out.Damaged, out.Kept = damaged, Diff(merged, sent, EntryFields)
	return merged, out, nil
}

// restoreMonths takes back the first day that a spreadsheet adds to a birth that is known by its month, and reports whether it did.
func restoreMonths(sent, exported []watchlist.Birth) bool {
	if len(sent) != 1 || len(exported) != 1 || exported[0].From.Day != 0 {
		return false
	}
	first := exported[0].From
	first.Day = 1
	if sent[0].From != first {
		return false
	}
	sent[0].From.Day = 0
	return true
}
