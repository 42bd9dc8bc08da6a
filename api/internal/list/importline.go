package list

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/list/edition"
	"vigie/watchlist/list/listfile"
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
	// returned has the withdrawn entries whose persons the lines so far have brought back.
	returned []watchlist.EntryID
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
	old := t.Old
	if old == nil && line.Update != nil {
		return it, watchlist.ErrNotFound
	}
	built, err := w.buildEntry(ctx, line, &t)
	if err != nil {
		return it, err
	}
	e, kept := built.Entry, built.warnings
	it.sent = t.FindUntold(e)
	if text := line.Entry.ExtensionAssessment; old != nil && line.Revision > 0 && text != "" && !e.Extends(old) && !hasAssessment(old, text) {
		const detail = "an assessment without a later date keeps nobody: move review_by, and expires_at if need be"
		kept = append(kept, client.Warning{Pointer: "/extension_assessment", Code: "assessment_unused", Detail: detail})
	}
	if old != nil && edition.IsSameEntry(old, e) {
		it.result = unchangedResult(string(e.ID), old.Revision)
		it.result.Warnings, it.result.Instruction = kept, describeInstruction(line, e)
		return it, nil
	}
	changes, err := checkChange(line, old, e)
	if it.result.Changes = changes; built.refusal != nil || err != nil {
		return it, cmp.Or(built.refusal, err)
	}
	if w.isDry {
		if err := w.refuseDuplicate(request.CallOf(ctx), e, old); err != nil {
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
	if it.result.Changes = changes; old != nil {
		it.result.Instruction = describeInstruction(line, e)
	}
	it.result.Warnings, err = w.warnOfLine(ctx, line, e, old, append(kept, w.Editor.Stopped.warn(e, old)...), w.isDry)
	return it, err
}

// describeInstruction returns what officers read of an entry that a row updates. A program, which has references, shows no plan.
func describeInstruction(line *client.ImportLine, e *watchlist.Entry) *client.LineInstruction {
	if line.Reference != "" {
		return nil
	}
	return &client.LineInstruction{
		Action: client.Action(e.Action), ExpiresAt: wire.TimeAt(e.ExpiresAt), Caveats: e.Caveats,
		Warnings: wire.CastAll[client.SafetyWarning](e.Warnings),
	}
}

var errStaleSheet = request.FailField("revision_conflict", "/revision", "changed_since_export",
	"the entry was changed after this export: export it again, and correct that file")

// lineIn converts a line, but for its photos and its link.
func lineIn(line *client.ImportLine) *edition.Line {
	return &edition.Line{
		Statement: wire.StatementIn(&line.Entry), Reference: line.Reference, Revision: uint64(line.Revision),
		Source: watchlist.Source{Format: string(line.Source.Format), List: line.Source.List, ID: line.Source.Id},
		Update: (*listfile.PartialUpdate)(line.Update), HasPhotos: len(line.Entry.Faces) > 0,
	}
}

// builtEntry is an entry as a line leaves it.
type builtEntry struct {
	*watchlist.Entry
	// warnings tell what the line does not change.
	warnings []client.Warning
	// refusal is that of a sheet's row that collides with a later change. It holds only if the row changes anything.
	refusal error
}

// buildEntry converts a line, has it merged with its target, and adds its link and its faces.
func (w *lineWriter) buildEntry(ctx context.Context, line *client.ImportLine, t *edition.Target) (built builtEntry, _ error) {
	c, in := request.CallOf(ctx), &line.Entry
	if err := cmp.Or(request.CheckTexts("/source", &line.Source, t.Old), request.CheckTexts("", in, t.Old)); err != nil {
		return built, err
	}
	sent := lineIn(line)
	e, outcome, err := t.ApplyLine(sent, w.origin, w.Now())
	if err != nil {
		return built, err
	}
	if outcome.IsStale {
		built.refusal = errStaleSheet
	}
	if t.Old != nil && sent.IsPartial() {
		in.SamePersonAs = "" // An edition keeps the link, and the faces that there are.
		if t.Old.CountEncodedFaces() > 0 {
			in.Faces = nil
		}
	}
	w.Editor.Warrants.restoreLink(c, e, line)
	if err := w.Editor.linkAndCheck(c, e, in); err != nil {
		return built, err
	}
	if t.Old == nil && e.Person == "" && in.SamePersonAs == "" {
		if err := w.linkEarlierListing(e); err != nil {
			return built, err
		}
	}
	keptFaces, err := w.setFaces(ctx, e, sent, in.Faces, t)
	if err != nil {
		return built, err
	}
	e, kept, held, err := w.Node.Imports.KeepMerged(sent, t.Old, e)
	built.Entry, built.warnings = e, slices.Concat(warnOfOutcome(outcome), keptFaces, warnOfMergedRows(kept, held))
	return built, err
}

// linkEarlierListing makes a new entry the person of the withdrawn entry that it repeats, so that he keeps one row and one history.
func (w *lineWriter) linkEarlierListing(e *watchlist.Entry) error {
	earlier, err := w.Node.Imports.FindEarlierListing(e)
	if earlier != nil && !slices.Contains(w.returned, earlier.ID) {
		e.LinkTo(earlier.PersonID())
		w.returned = append(w.returned, earlier.ID)
	}
	return err
}

// warnOfMergedRows warns of the fields that a merged entry keeps from its other rows, and of those that a row elsewhere may hold.
func warnOfMergedRows(kept, held []string) (warnings []client.Warning) {
	for _, name := range kept {
		const detail = "the entry was merged, and keeps what its other rows have brought: to remove that, edit the entry itself"
		warnings = append(warnings, client.Warning{Pointer: "/" + name, Code: codeUnreached, Detail: detail})
	}
	for _, name := range held {
		const detail = "the entry was merged, and a row outside this file may still state its value: edit the entry, or correct this row"
		warnings = append(warnings, client.Warning{Pointer: "/" + name, Code: listfile.CodeRowsDiffer, Detail: detail})
	}
	return warnings
}
