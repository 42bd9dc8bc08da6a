package list

import (
	"context"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
)

// resolveLine returns the id that a line has, that its reference stands for, or a new one.
func (w *lineWriter) resolveLine(line *client.ImportLine) (watchlist.EntryID, error) {
	switch line.Reference = strings.TrimSpace(line.Reference); {
	case line.Reference == "":
		return resolveID(w.Env, line.Id, w.origin)
	case line.Id != "" || line.Revision > 0 || line.Update != nil || line.Source.Id != "":
		return "", request.FailField("invalid", "/reference", "conflict", "leave out id, revision, update and source, or the reference")
	case w.references[line.Reference]:
		return "", request.FailField("invalid", "/reference", "duplicate", "an earlier line has it: give each person and warrant its own")
	}
	w.references[line.Reference] = true
	if err := request.CheckTexts("/reference", line.Reference, nil); err != nil {
		return "", err
	}
	return w.Node.Imports.ResolveReference(w.origin, line.Reference)
}

// findTarget reads the entry of a line, and refuses one that the line cannot change.
func (w *lineWriter) findTarget(ctx context.Context, line *client.ImportLine, result *client.ImportResult) (t edition.Target, err error) {
	if t.ID, err = w.resolveLine(line); err != nil || line.Id+line.Reference == "" {
		return t, err
	}
	l, err := w.Node.Imports.TraceLineage(t.ID)
	if err != nil || (len(l.Entries) == 0 && !l.IsErased) {
		return t, err
	}
	if line.Reference == "" {
		l = l.KeepOnly(t.ID)
	} else {
		t.History.Sender = t.ID
	}
	if t.Old = l.Last; t.Old != nil {
		if err := w.Access.CheckOwner(request.CallOf(ctx), t.Old.Origin); err != nil {
			return t, err
		}
		if err := w.Node.Imports.FollowHistory(&t, l); err != nil {
			return t, err
		}
	}
	if t.Old != nil && line.Revision > 0 {
		if err := w.checkCodedPerson(ctx, line, t.Old, t.Changes); err != nil {
			return t, err
		}
	}
	if !l.IsErased && t.Old.Status != watchlist.StatusWithdrawn {
		return t, nil
	}
	refusal := w.Editor.refuseEnded(ctx, t.ID, l.IsErased, result) // not "unchanged": nobody is found by it
	// Another run lists anew what an undo has withdrawn. The undone run itself, sent again, does not.
	isReferred := line.Reference != "" && !l.IsErased && result.Successor == ""
	if isReferred && edition.IsUndone(t.Old, t.Changes) && t.Changes[0].Batch != w.batch {
		return edition.Target{ID: t.ID, Undone: t.Old}, nil
	}
	return t, refusal
}
