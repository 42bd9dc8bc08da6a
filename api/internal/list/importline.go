package list

import (
	"context"
	"maps"
	"slices"

	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/resend"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/listfile"
)

// lineWriter prepares the lines of one request of an import.
type lineWriter struct {
	*Importer
	origin  watchlist.Origin
	isDry   bool
	stopped stoppedEntries
	// references has those of the lines so far.
	references map[string]bool
}

// lineTarget is the entry that a line is about.
type lineTarget struct {
	// id is the line's own. A line with a reference goes on to its successors, so old may have another.
	id watchlist.EntryID
	// old is nil for a new entry.
	old     *watchlist.Entry
	history resend.History
}

// resolveLine returns the id that a line has, that its reference stands for, or a new one.
func (w *lineWriter) resolveLine(line *gen.ImportLine) (watchlist.EntryID, error) {
	switch {
	case line.Reference == "":
		return resolveID(w.Env, line.Id, w.origin)
	case line.Id != "" || line.Revision > 0 || line.Update != nil || line.Source.Id != "":
		return "", request.FailField("invalid", "/reference", "conflict", "leave out id, revision, update and source, or the reference")
	case w.references[line.Reference]:
		return "", request.FailField("invalid", "/reference", "duplicate", "an earlier line has it: give each person and warrant its own")
	}
	w.references[line.Reference] = true
	return resend.DeriveEntryID(w.origin, line.Reference), request.CheckTexts("/reference", line.Reference, nil)
}

// findTarget reads the entry of a line, and refuses one that the line cannot change.
func (w *lineWriter) findTarget(ctx context.Context, line *gen.ImportLine, result *gen.ImportResult) (t lineTarget, err error) {
	if t.id, err = w.resolveLine(line); err != nil || line.Id+line.Reference == "" {
		return t, err
	}
	l, err := w.Editor.Warrants.traceLineage(t.id)
	if err != nil || (len(l.entries) == 0 && !l.isErased) {
		return t, err
	}
	if line.Reference == "" {
		l = l.keepOnly(t.id)
	}
	if t.old = l.last; t.old != nil {
		if err := w.Access.CheckOwner(request.CallOf(ctx), t.old.Origin); err != nil {
			return t, err
		}
	}
	if l.isErased || t.old.Status == watchlist.StatusWithdrawn { // not "unchanged": nobody is found by it
		return t, w.Editor.refuseEnded(ctx, t.id, l.isErased, result)
	}
	for _, e := range slices.Backward(l.entries) {
		changes, err := w.Entries.EntryChanges(e.ID)
		if err != nil {
			return t, err
		}
		t.history.AddEarlier(e, changes)
	}
	return t, nil
}

// prepareEntry makes the write of one line, or only its result if there is nothing to write.
func (w *lineWriter) prepareEntry(ctx context.Context, line *gen.ImportLine) (it entryItem, _ error) {
	t, err := w.findTarget(ctx, line, &it.result)
	if err != nil {
		return it, err
	}
	old := t.old
	if old == nil && line.Update != nil {
		return it, watchlist.ErrNotFound
	}
	e, kept, err := w.buildEntry(ctx, line, &t)
	if err != nil {
		return it, err
	}
	if old != nil && isSameEntry(old, e) {
		it.result = unchangedResult(string(e.ID), old.Revision)
		it.result.Warnings = kept
		return it, nil
	}
	changes, err := checkChange(line, old, e)
	if it.result.Changes = changes; err != nil {
		return it, err
	}
	if w.isDry {
		if err := w.findDuplicate(request.CallOf(ctx), e, old); err != nil {
			return it, err
		}
	}
	put := command.EntryPut{Op: command.OpCreate, Entry: *e, Assessment: pickAssessment(e, old, &line.Entry)}
	put.Entry.Extensions, put.Entry.Creation = nil, nil // the state machine keeps them
	if old != nil {
		put.Op, put.IfRevision = command.OpReplace, old.Revision
	}
	if old != nil && line.Revision > 0 {
		put.Op = command.OpPatch // The history tells a person's corrected export from a publisher's line.
	}
	size, err := measurePut(&put, old)
	if err != nil {
		return it, err
	}
	it = entryItem{result: previewResult(string(e.ID), put.IfRevision), put: put, size: size, named: line.Id+line.Reference != ""}
	it.result.Changes = changes
	it.result.Warnings, err = w.warnOfLine(ctx, line, e, old, append(kept, w.stopped.warn(e, old)...), w.isDry)
	return it, err
}

// buildEntry returns the entry as a line leaves it, and warns of what the line does not change.
func (w *lineWriter) buildEntry(ctx context.Context, line *gen.ImportLine, t *lineTarget) (*watchlist.Entry, []gen.Warning, error) {
	c := request.CallOf(ctx)
	if err := request.CheckTexts("/source", &line.Source, t.old); err != nil {
		return nil, nil, err
	}
	decided, err := keepDecided(line, t)
	if err != nil {
		return nil, nil, err
	}
	kept, err := mergeLine(line, t.old, w.Now())
	if err != nil {
		return nil, nil, err
	}
	e := &watchlist.Entry{ID: t.id, Origin: w.origin, Status: watchlist.StatusActive}
	if t.old != nil {
		e = t.old.Clone()
	}
	if line.Source.Id != "" || line.Revision > 0 {
		e.Source = watchlist.Source{Format: string(line.Source.Format), List: line.Source.List, ID: line.Source.Id}
	}
	if err := w.Editor.Warrants.restoreLink(c, e, line); err != nil {
		return nil, nil, err
	}
	if err := w.Editor.fillFields(c, e, &line.Entry); err != nil {
		return nil, nil, err
	}
	keptFaces, err := w.setFaces(ctx, e, line, t)
	if err != nil {
		return nil, nil, err
	}
	e, keptByMerge, err := w.keepMerged(line, t.old, e)
	if err != nil {
		return nil, nil, err
	}
	if line.Reference != "" && !slices.Contains(e.References, line.Reference) {
		e.References = append(e.References, line.Reference)
	}
	return e, slices.Concat(decided, kept, keptFaces, keptByMerge), nil
}

// keepDecided takes out of a line the values that it only repeats and that a person has replaced. A list's row leaves the terms of
// a review alone in this way, and a program's line every field. A corrected export is a person's decision itself.
func keepDecided(line *gen.ImportLine, t *lineTarget) ([]gen.Warning, error) {
	if t.old == nil || line.Revision > 0 {
		return nil, nil
	}
	row := t.old.Clone()
	if line.Reference != "" {
		row.Names = nil // A program states whole names, and corrects none of the stored ones.
	}
	if err := applyInput(row, &line.Entry); err != nil {
		return nil, err
	}
	kept := t.history.KeepDecided(row, t.old, listStatedTerms(line))
	if slices.Contains(kept, "review_by") || slices.Contains(kept, "expires_at") {
		row.ReviewBy = min(row.ReviewBy, row.ExpiresAt)
	}
	in := &line.Entry
	if line.Reference != "" {
		kept = append(kept, t.history.KeepDecided(row, t.old, resend.Details)...)
		whole := wire.EditableOut(row)
		whole.Objects = append([]gen.LinkedObject{}, whole.Objects...) // Nil would keep the stored objects.
		whole.Faces, whole.ExtensionAssessment, whole.SamePersonAs = in.Faces, in.ExtensionAssessment, in.SamePersonAs
		*in = whole
	} else if len(kept) > 0 {
		terms := wire.EditableOut(row)
		in.Status, in.ReviewBy, in.ExpiresAt, in.ReleasableTo = terms.Status, terms.ReviewBy, terms.ExpiresAt, terms.ReleasableTo
	}
	return wire.Map(kept, warnOfDecision), nil
}

// listStatedTerms returns the terms that a line would set.
func listStatedTerms(line *gen.ImportLine) resend.Fields {
	terms := maps.Clone(resend.Terms)
	maps.DeleteFunc(terms, func(name, _ string) bool {
		if line.Update != nil {
			return !slices.Contains((*listfile.PartialUpdate)(line.Update).ListWholeFields(), name)
		}
		return isFromPublishedList(line) && name != "status"
	})
	return terms
}

func warnOfDecision(field string) gen.Warning {
	const detail = "a person has changed this value, and the line only repeats the old one: to go back to that, edit the entry itself"
	return gen.Warning{Pointer: "/" + field, Code: "decision_kept", Detail: detail}
}
