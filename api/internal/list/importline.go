package list

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/stop/lifecycle"
)

// lineWriter prepares the lines of one request of an import.
type lineWriter struct {
	*Importer
	origin watchlist.Origin
	batch  watchlist.BatchID
	isDry  bool
	// references has those of the lines so far.
	references map[string]bool
	// persons has, by line, the stored person of each line with an entry's code.
	persons map[int]*client.NamedPerson
}

// prepareEntry makes the write of one line, or only its result if there is nothing to write.
func (w *lineWriter) prepareEntry(ctx context.Context, line *client.ImportLine) (it entryItem, _ error) {
	if line.Review != nil {
		return w.prepareReview(ctx, line)
	}
	if line.Entry.Category == "" {
		return it, request.FailField("invalid_request", "", "required", "give the line an entry, or a review")
	}
	line.Entry.Facts = strings.ReplaceAll(line.Entry.Facts, "\r\n", "\n")
	line.Entry.Assessments = strings.ReplaceAll(line.Entry.Assessments, "\r\n", "\n")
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
	it.sent = t.findUntold(e)
	if text := line.Entry.ExtensionAssessment; old != nil && line.Revision > 0 && text != "" && !e.Extends(old) && !hasAssessment(old, text) {
		const detail = "an assessment without a later date keeps nobody: move review_by, and expires_at if need be"
		kept = append(kept, client.Warning{Pointer: "/extension_assessment", Code: "assessment_unused", Detail: detail})
	}
	if old != nil && isSameEntry(old, e) {
		it.result = unchangedResult(string(e.ID), old.Revision)
		it.result.Warnings = kept
		return it, nil
	}
	changes, err := checkChange(line, old, e)
	if it.result.Changes = changes; t.stale != nil || err != nil {
		return it, cmp.Or(t.stale, err)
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
	it.result = previewResult(string(e.ID), put.IfRevision)
	it.put, it.size, it.named = put, size, line.Id+line.Reference != ""
	it.result.Changes = changes
	it.result.Warnings, err = w.warnOfLine(ctx, line, e, old, append(kept, w.Editor.Stopped.warn(e, old)...), w.isDry)
	return it, err
}

// buildEntry returns the entry as a line leaves it, and warns of what the line does not change.
func (w *lineWriter) buildEntry(ctx context.Context, line *client.ImportLine, t *lineTarget) (*watchlist.Entry, []client.Warning, error) {
	c := request.CallOf(ctx)
	if err := request.CheckTexts("/source", &line.Source, t.old); err != nil {
		return nil, nil, err
	}
	kept, err := t.mergeLine(line, w.Now())
	if err != nil {
		return nil, nil, err
	}
	e := &watchlist.Entry{ID: t.id, Origin: w.origin, Status: watchlist.StatusActive}
	if t.undone != nil {
		e.ID, e.Person = lifecycle.DeriveRelistedID(t.undone.ID), t.undone.PersonID()
	}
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
	return e, slices.Concat(kept, keptFaces, keptByMerge), nil
}
