package resend

import (
	"reflect"
	"slices"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// step is one change of an entry.
type step struct {
	before, after *watchlist.Entry
	isPublishers  bool
}

// History has the changes of an entry and of those whose place it has taken, the newest first.
type History struct {
	steps  []step
	oldest *watchlist.Entry
}

// AddEarlier adds an entry with its changes, the first change first. Call it with the present entry, and then with each predecessor.
func (h *History) AddEarlier(e *watchlist.Entry, changes []watchlist.EntryChange) {
	after := e.Clone() // A copy has nil for every empty list.
	if h.oldest != nil {
		successor := h.oldest.Clone()
		successor.Faces = after.Faces // A merge or a relisting removes no face.
		h.steps = append(h.steps, step{before: after, after: successor})
	}
	isUndone := map[watchlist.BatchID]bool{}
	for _, c := range slices.Backward(changes) {
		if c.Before == nil {
			break
		}
		if c.Op == watchlist.ChangeUndo {
			isUndone[c.Batch] = true
		}
		// People write in batches too: a change of several entries has a reason, and a corrected export is a patch.
		isPublishers := c.Batch != "" && c.Op == string(command.OpReplace) && c.Reason == ""
		before := c.Before.Clone()
		if !isUndone[c.Batch] {
			h.steps = append(h.steps, step{before, after, isPublishers})
		}
		after = before
	}
	h.oldest = after
}

// Fields maps names in the API to fields of watchlist.Entry.
type Fields map[string]string

// Terms are the fields that a review decides, and Details all others that a line states.
var (
	Terms   = Fields{"status": "Status", "review_by": "ReviewBy", "expires_at": "ExpiresAt", "releasable_to": "ReleasableTo"}
	Details = Fields{
		"category": "Category", "action": "Action", "names": "Names", "births": "Births", "sex": "Sex", "nationalities": "Nationalities",
		"documents": "Documents", "facts": "Facts", "assessments": "Assessments", "legal_basis": "LegalBasis", "offence": "Offence",
		"case_reference": "CaseReference", "issued": "Issued", "caveats": "Caveats", "specimen": "Specimen", "distinct_from": "Distinct",
		"parents": "Parents", "warnings": "Warnings", "contact": "Contact", "objects": "Objects",
	}
)

// KeepDecided gives a row the stored value of each field in which it only repeats what a person has replaced, and names those fields.
func (h *History) KeepDecided(row, stored *watchlist.Entry, fields Fields) (kept []string) {
	sent, present := row.Clone(), stored.Clone()
	for name, field := range fields {
		if !agree(sent, present, field) && h.hasReplaced(sent, field) {
			getField(row, field).Set(getField(present, field))
			kept = append(kept, name)
		}
	}
	slices.Sort(kept)
	return kept
}

// hasReplaced reports whether a person has replaced a row's value since the publisher last changed that field.
func (h *History) hasReplaced(row *watchlist.Entry, field string) bool {
	for _, s := range h.steps {
		// An earlier end pulls the review forward with it, although the publisher has not changed that cell.
		isPulled := s.isPublishers && field == "ReviewBy" && s.after.ReviewBy == s.after.ExpiresAt && s.before.ReviewBy > s.after.ReviewBy
		switch {
		case isPulled || agree(s.before, s.after, field):
		case s.isPublishers:
			return false
		case agree(s.before, row, field):
			return true
		}
	}
	return false
}

// HasRemoved reports whether a person has removed a face.
func (h *History) HasRemoved(face string) bool {
	has := func(e *watchlist.Entry) bool {
		return slices.ContainsFunc(e.Faces, func(f watchlist.Face) bool { return f.ID == face })
	}
	return slices.ContainsFunc(h.steps, func(s step) bool { return !s.isPublishers && has(s.before) && !has(s.after) })
}

func getField(e *watchlist.Entry, field string) reflect.Value {
	return reflect.ValueOf(e).Elem().FieldByName(field)
}

func agree(a, b *watchlist.Entry, field string) bool {
	return reflect.DeepEqual(getField(a, field).Interface(), getField(b, field).Interface())
}
