package list

import (
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/stop/lifecycle"
)

// codeIdentityConflict says that two entries which are taken for one person seem to describe two.
const codeIdentityConflict = "identity_conflict"

// checkNewLink is checkConflicts for an entry that a change links with other warrants. person is its PersonID before the change.
func (h *Editor) checkNewLink(c *request.Call, e *watchlist.Entry, person watchlist.EntryID) ([]client.Warning, error) {
	if e.PersonID() == person {
		return nil, nil
	}
	others, err := h.Warrants.loadOthers(c, e)
	if err != nil {
		return nil, err
	}
	return h.checkConflicts(c, e, others...)
}

// checkConflicts returns what speaks against taking entries for one person. It is a refusal if the caller has asked for that.
func (h *Editor) checkConflicts(c *request.Call, e *watchlist.Entry, others ...*watchlist.Entry) ([]client.Warning, error) {
	var conflicts watchlist.ValidationError
	check := func(pointer string, differ func(a, b *watchlist.Entry) bool) {
		if slices.ContainsFunc(others, func(other *watchlist.Entry) bool { return differ(e, other) }) {
			conflicts = append(conflicts, watchlist.FieldError{
				Pointer: pointer, Code: codeIdentityConflict,
				Detail: "the entries differ here, so they may be two people: make sure that they are one",
			})
		}
	}
	check("/births", lifecycle.HaveOtherBirths)
	check("/sex", haveOtherSexes)
	check("/faces", h.haveOtherFaces)
	if c.RefusesConflicts && len(conflicts) > 0 {
		return nil, conflicts
	}
	return watchlist.Map(conflicts, func(f watchlist.FieldError) client.Warning {
		return client.Warning{Pointer: f.Pointer, Code: f.Code, Detail: f.Detail}
	}), nil
}

func haveOtherSexes(a, b *watchlist.Entry) bool {
	stated := []watchlist.Sex{watchlist.SexMale, watchlist.SexFemale}
	return a.Sex != b.Sex && slices.Contains(stated, a.Sex) && slices.Contains(stated, b.Sex)
}

// haveOtherFaces reports whether two entries have faces that can be compared, and no two of them look alike.
func (h *Editor) haveOtherFaces(a, b *watchlist.Entry) (differ bool) {
	for _, x := range a.Faces {
		for _, y := range b.Faces {
			if x.IsPictureOnly() || y.IsPictureOnly() || len(y.Template) == 0 {
				continue
			}
			if differ = len(h.Node.Galleries.Apart([]watchlist.Face{x, y})) > 0; !differ {
				return false
			}
		}
	}
	return differ
}
