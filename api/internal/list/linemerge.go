package list

import (
	"cmp"
	"slices"
	"time"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/cell"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
)

// mergeLine turns a line into the whole entry that it leaves: the stored one, with what the sender has changed since the last time.
// It warns wherever that is not what the line says.
func (t *lineTarget) mergeLine(line *client.ImportLine, now time.Time) (warnings []client.Warning, _ error) {
	if t.old == nil {
		return nil, nil
	}
	merge := t.mergeSent
	if line.Revision > 0 {
		merge = t.mergeSheet
	}
	merged, warnings, err := merge(line)
	if err != nil {
		return nil, err
	}
	in, whole := line.Entry, wire.EditableOut(merged)
	whole.Objects = append([]client.LinkedObject{}, whole.Objects...) // Nil would keep the stored objects.
	watchlist.StateDescription(&whole)
	whole.Faces, whole.ExtensionAssessment, whole.SamePersonAs = in.Faces, in.ExtensionAssessment, in.SamePersonAs
	if isPartial(line) {
		whole.SamePersonAs = "" // An edition keeps the link.
		if t.old.CountEncodedFaces() > 0 {
			whole.Faces = nil
		}
	}
	if line.Entry = whole; line.Update == nil {
		return warnings, nil
	}
	if line.Source.Id == t.old.Source.ID {
		line.Source.List = cmp.Or(line.Source.List, t.old.Source.List) // a delta may not name the dataset
	}
	if line.Update.CompareOnly {
		line.Source, t.sent = client.EntrySource{}, nil
	}
	for _, kept := range warnOfKept(&whole, &in, line.Update, now) {
		if !slices.ContainsFunc(warnings, func(w client.Warning) bool { return w.Pointer == kept.Pointer }) {
			warnings = append(warnings, kept)
		}
	}
	return warnings, nil
}

// isPartial reports whether a line states only some fields.
func isPartial(line *client.ImportLine) bool { return line.Update != nil || isFromPublishedList(line) }

// readLine returns a version of the entry with what a line states, and names the fields in which the line was damaged.
func (t *lineTarget) readLine(line *client.ImportLine, onto *watchlist.Entry) (_ *watchlist.Entry, damaged []string, _ error) {
	row := t.old.Clone()
	row.Names, row.Objects, row.Status, row.Description = onto.Names, slices.Clone(onto.Objects), onto.Status, onto.Description
	if line.Reference != "" {
		row.Names = nil // A program states whole names, and corrects none of the stored ones.
	}
	if isPartial(line) {
		row.Status, row.Objects, row.Description = "", nil, watchlist.Description{}
	}
	if err := applyInput(row, &line.Entry); err != nil {
		return nil, nil, err
	}
	isTable := line.Revision > 0 || line.Update != nil
	damaged = edition.Repair(row, onto, edition.EntryFields, isTable)
	if !isPartial(line) {
		return row, damaged, nil
	}
	update := cmp.Or((*listfile.PartialUpdate)(line.Update), listfile.MakePublishedUpdate(row))
	stated, ok := update.Apply(onto, row)
	if !ok {
		return nil, nil, request.FailField("invalid", "/update/fields", "malformed", "name only fields of an entry that a list can hold")
	}
	if onto != t.old && slices.Contains(update.ListWholeFields(), "status") {
		stated.Status = cmp.Or(row.Status, stated.Status)
	}
	return stated, damaged, nil
}

// mergeSent merges the line of a list or a program. Where a person has changed the same value, the line's is the newer one.
func (t *lineTarget) mergeSent(line *client.ImportLine) (*watchlist.Entry, []client.Warning, error) {
	stated, damaged, err := t.readLine(line, t.old)
	if err != nil {
		return nil, nil, err
	}
	isFirst := line.Update != nil && !line.Update.CompareOnly && t.history.IsUnsent()
	last := t.history.GuessLast(stated, t.old)
	if isFirst {
		// The list has sent nothing yet. It needs only the terms against which its dates and its status are read.
		last = &watchlist.Entry{}
		edition.Copy(last, t.old, edition.EntryFields, "status", "issued", "review_by", "expires_at")
	}
	if t.sent, _, err = t.readLine(line, last); err != nil {
		return nil, nil, err
	}
	// An earlier end pulls the review forward with it, which must not pass for a change of that cell.
	if t.sent.ReviewBy == t.sent.ExpiresAt && t.sent.ReviewBy < last.ReviewBy && t.old.ReviewBy != last.ReviewBy {
		t.sent.ReviewBy = last.ReviewBy
	}
	merged, conflicts := edition.Merge(last, t.sent, t.old, edition.EntryFields)
	if isFirst {
		merged, conflicts = edition.Complete(t.history.Last, t.sent, t.old, edition.EntryFields), nil
		merged.Status = t.sent.Status
	}
	merged = merged.Clone()
	edition.Repair(merged, t.old, edition.EntryFields, line.Update != nil)
	if merged.Status != t.old.Status {
		merged.Status = stated.Status // An edition lifts no suspension.
	}
	if stated.ReviewBy <= stated.ExpiresAt {
		merged.ReviewBy = min(merged.ReviewBy, merged.ExpiresAt)
	}
	changed, kept := edition.Diff(merged, t.old, edition.EntryFields), edition.Diff(merged, stated, edition.EntryFields)
	conflicts = slices.DeleteFunc(conflicts, func(name string) bool { return !slices.Contains(changed, name) })
	if isFirst {
		return merged, warnOfEntered(damaged, kept), nil
	}
	return merged, warnOfResent(damaged, conflicts, kept), nil
}

var errStaleSheet = request.FailField("revision_conflict", "/revision", "changed_since_export",
	"the entry was changed after this export: export it again, and correct that file")

// mergeSheet merges the row of a returned export. Nobody knows whether it is newer than a change by hand, so it may change only the
// fields that nobody else has changed since.
func (t *lineTarget) mergeSheet(line *client.ImportLine) (*watchlist.Entry, []client.Warning, error) {
	exported, changed := edition.FindExported(t.old, t.changes, uint64(line.Revision))
	sent, damaged, err := t.readLine(line, exported)
	if err != nil {
		return nil, nil, err
	}
	for _, name := range sent.Names {
		if cell.HasLostLetters(name.Full) && !slices.Contains(exported.Names, name) {
			return nil, nil, request.FailField("invalid", "/names", "letters_lost", "a name has lost letters: type it again, and save as xlsx")
		}
	}
	if restoreMonths(sent.Births, exported.Births) {
		damaged = append(damaged, "births")
	}
	merged, _ := edition.Merge(exported, sent, t.old, edition.EntryFields)
	collides := slices.ContainsFunc(edition.Diff(merged, t.old, edition.EntryFields), func(name string) bool {
		return slices.Contains(changed, name)
	})
	isSameFace := func(a, b watchlist.Face) bool { return a.ID == b.ID }
	hasOldPhotos := len(line.Entry.Faces) > 0 && !slices.EqualFunc(exported.Faces, t.old.Faces, isSameFace)
	isRelinked := exported.Person != t.old.Person || exported.Source != t.old.Source
	if collides || hasOldPhotos || isRelinked || uint64(line.Revision) > t.old.Revision {
		t.stale = errStaleSheet
	}
	kept := edition.Diff(merged, sent, edition.EntryFields)
	return merged, warnOfResent(damaged, nil, kept), nil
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
