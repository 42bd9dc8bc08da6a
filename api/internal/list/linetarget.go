package list

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/list/edition"
)

// lineTarget is the entry that a line is about.
type lineTarget struct {
	// id is the line's own. A line with a reference goes on to its successors, so old may have another.
	id watchlist.EntryID
	// old is nil for a new entry. That takes the place of undone, if an undo has withdrawn the reference's entry.
	old, undone *watchlist.Entry
	// changes are those of old, and history also follows its predecessors.
	changes []watchlist.EntryChange
	history edition.History
	// sent is what the sender has now stated, or nil if that is not to be remembered.
	sent *watchlist.Entry
	// stale is the refusal of a sheet's row that collides with a later change.
	stale error
}

// resolveReference returns the id of the first entry of a service's reference. It passes over an id that another service has taken.
func (h *Importer) resolveReference(owner watchlist.Origin, reference string) (watchlist.EntryID, error) {
	// No reference holds a line break, so the further ids are no other reference's.
	derive := func(n int) watchlist.EntryID {
		return edition.DeriveEntryID(owner, strings.TrimSuffix(fmt.Sprint(reference, "\n", n), "\n0"))
	}
	for n := 0; ; n++ {
		l, err := h.Editor.Warrants.traceLineage(derive(n))
		isTaken := len(l.entries) > 0 && !h.Access.SameOwner(l.entries[0].Origin, owner)
		if err == nil && len(l.entries) == 0 && l.isErased {
			l, err = h.Editor.Warrants.traceLineage(derive(n + 1))
			isTaken = len(l.entries) > 0 || l.isErased
		}
		if err != nil || !isTaken {
			return derive(n), err
		}
	}
}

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
	return w.resolveReference(w.origin, line.Reference)
}

// findTarget reads the entry of a line, and refuses one that the line cannot change.
func (w *lineWriter) findTarget(ctx context.Context, line *client.ImportLine, result *client.ImportResult) (t lineTarget, err error) {
	if t.id, err = w.resolveLine(line); err != nil || line.Id+line.Reference == "" {
		return t, err
	}
	l, err := w.Editor.Warrants.traceLineage(t.id)
	if err != nil || (len(l.entries) == 0 && !l.isErased) {
		return t, err
	}
	if line.Reference == "" {
		l = l.keepOnly(t.id)
	} else {
		t.history.Sender = t.id
	}
	if t.old = l.last; t.old != nil {
		if err := w.Access.CheckOwner(request.CallOf(ctx), t.old.Origin); err != nil {
			return t, err
		}
		if err := w.followHistory(&t, l); err != nil {
			return t, err
		}
	}
	if t.old != nil && line.Revision > 0 {
		if err := w.checkCodedPerson(ctx, line, t.old, t.changes); err != nil {
			return t, err
		}
	}
	if !l.isErased && t.old.Status != watchlist.StatusWithdrawn {
		return t, nil
	}
	refusal := w.Editor.refuseEnded(ctx, t.id, l.isErased, result) // not "unchanged": nobody is found by it
	// Another run lists anew what an undo has withdrawn. The undone run itself, sent again, does not.
	isReferred := line.Reference != "" && !l.isErased && result.Successor == ""
	if isReferred && edition.IsUndone(t.old, t.changes) && t.changes[0].Batch != w.batch {
		return lineTarget{id: t.id, undone: t.old}, nil
	}
	return t, refusal
}

// followHistory reads what has become of a target's entries, and what was sent of them.
func (h *Importer) followHistory(t *lineTarget, l lineage) error {
	// A list knows a person who was listed again by the new id alone.
	if t.history.Sender == "" && t.old.Person != "" {
		whole, err := h.Editor.Warrants.traceLineage(t.old.Person)
		if err != nil {
			return err
		}
		isMerged := slices.ContainsFunc(whole.entries, func(e *watchlist.Entry) bool { return e.End.Into != "" })
		if whole.last != nil && whole.last.ID == t.old.ID && !isMerged {
			l = whole
		}
	}
	for _, e := range l.entries {
		sent, err := registry.SentVersions.ListOf(h.Senders.Node.Registry, e.ID)
		if err != nil {
			return err
		}
		if t.changes, err = h.Node.Registry.EntryChanges(e.ID); err != nil {
			return err
		}
		t.history.Add(e, t.changes, sent)
	}
	return nil
}

// findUntold returns what the sender has stated, if the history will not tell it once the entry is written so.
func (t *lineTarget) findUntold(written *watchlist.Entry) *watchlist.SentVersion {
	if t.sent == nil {
		return nil
	}
	told, _ := edition.Merge(t.old, written, t.history.Last, edition.EntryFields)
	if len(edition.Diff(told, t.sent, edition.EntryFields)) == 0 {
		return nil
	}
	var empty watchlist.Entry
	stated, _ := edition.Merge(&empty, t.sent, &empty, edition.EntryFields)
	return &watchlist.SentVersion{Sender: t.history.Sender, Entry: stated}
}
