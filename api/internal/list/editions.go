package list

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"vigie/api/gen"
	"vigie/api/internal/edition"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/docnum"
	"vigie/watchlist/listfile"
)

// RecognisePersons finds the entries of the persons of a list that the caller has read itself.
func (h *Importer) RecognisePersons(
	ctx context.Context, req gen.RecognisePersonsRequestObject,
) (gen.RecognisePersonsResponseObject, error) {
	persons := wire.Map(req.Body.Persons, func(p gen.ListedPerson) listfile.Identity { return listfile.Identity(p) })
	if req.Body.Format != "" {
		out, err := h.recogniseForeign(ctx, persons, req.Body.Format)
		return gen.RecognisePersons200JSONResponse(out), err
	}
	out, err := h.recognise(ctx, persons, req.Body.Source, req.Body.Excerpt)
	return gen.RecognisePersons200JSONResponse(out), err
}

// recognise compares persons with the caller's own entries.
func (h *Importer) recognise(ctx context.Context, persons []listfile.Identity, name string, isExcerpt bool) (out gen.Recognition, _ error) {
	c := request.CallOf(ctx)
	// A node that is cut off still shows a plan, as a dry run does, and says that it may be out of date.
	out.Stale = h.CatchUp(ctx) != nil
	name = listfile.NameList(name)
	own, err := h.loadOwnList(ctx, watchlist.Source{Format: watchlist.SourceOffice, ID: name})
	if err != nil {
		return out, err
	}
	names := map[string]bool{}
	for _, s := range own.live {
		if s.Source.Format == watchlist.SourceOffice {
			names[s.Source.ID] = true
		}
	}
	matches, gone := edition.Recognise(persons, own.live, own.takenOff, name, isExcerpt)
	out.Sources = slices.Sorted(maps.Keys(names))
	out.Gone = wire.Map(gone, func(g edition.Gone) gen.GoneEntry {
		c.RecordDisclosed(g.ID)
		return goneOut(g)
	})
	out.Matches = wire.Map(matches, func(m listfile.Match) gen.ListMatch {
		c.RecordDisclosed(watchlist.EntryID(m.Entry))
		return gen.ListMatch(m)
	})
	return out, nil
}

// applyUpdate returns a stored entry with the fields that a line of a newer edition sets.
func applyUpdate(old *watchlist.Entry, newer *gen.EntryInput, update *gen.LineUpdate) (gen.EntryInput, error) {
	in := wire.EditableOut(old)
	setters := map[string]func(){
		"names":          func() { in.Names = newer.Names },
		"births":         func() { in.Births = newer.Births },
		"sex":            func() { in.Sex = newer.Sex },
		"nationalities":  func() { in.Nationalities = newer.Nationalities },
		"documents":      func() { in.Documents = mergeDocuments(in.Documents, newer.Documents, update.AddDocuments) },
		"parents":        func() { in.Parents = newer.Parents },
		"objects":        func() { in.Objects = append([]gen.LinkedObject{}, newer.Objects...) },
		"facts":          func() { in.Facts = newer.Facts },
		"assessments":    func() { in.Assessments = newer.Assessments },
		"category":       func() { in.Category = newer.Category },
		"action":         func() { in.Action = newer.Action },
		"legal_basis":    func() { in.LegalBasis = newer.LegalBasis },
		"offence":        func() { in.Offence = newer.Offence },
		"case_reference": func() { in.CaseReference = newer.CaseReference },
		"issued":         func() { in.Issued = newer.Issued },
		"review_by":      func() { in.ReviewBy = newer.ReviewBy },
		"expires_at":     func() { in.ExpiresAt = newer.ExpiresAt },
		"contact":        func() { in.Contact = newer.Contact },
		"releasable_to":  func() { in.ReleasableTo = newer.ReleasableTo },
		"caveats":        func() { in.Caveats = newer.Caveats },
		"warnings":       func() { in.Warnings = newer.Warnings },
		// A list does not lift a suspension, which a person has decided, and it makes no active entry a draft again.
		"status": func() {
			if old.Status != watchlist.StatusSuspended && watchlist.Status(newer.Status) != watchlist.StatusDraft {
				in.Status = newer.Status
			}
		},
	}
	for _, field := range update.Fields {
		if setters[field] == nil {
			return in, request.FailField("invalid", "/update/fields", "malformed", "name only fields of an entry that a list can hold")
		}
		setters[field]()
	}
	if in.ReviewBy.After(in.ExpiresAt) {
		in.ReviewBy = in.ExpiresAt
	}
	if in.ExtensionAssessment = newer.ExtensionAssessment; old.CountEncodedFaces() == 0 {
		in.Faces = newer.Faces
	}
	return in, nil
}

// mergeDocuments returns the newer documents, each completed by the stored one of its number. With keepOthers, the other stored
// documents stay too.
func mergeDocuments(stored, newer []gen.Document, keepOthers bool) (merged []gen.Document) {
	if keepOthers {
		merged = slices.Clone(stored)
	}
	for _, d := range newer {
		at := slices.IndexFunc(stored, func(have gen.Document) bool { return docnum.Normalise(have.Number) == docnum.Normalise(d.Number) })
		if at >= 0 {
			have := stored[at]
			d.Issuer, d.Expiry, d.Status = cmp.Or(d.Issuer, have.Issuer), cmp.Or(d.Expiry, have.Expiry), cmp.Or(d.Status, have.Status)
		}
		if at >= 0 && keepOthers {
			merged[at] = d
		} else {
			merged = append(merged, d)
		}
	}
	return merged
}

// endNotice is how soon an entry must end for an edition to warn that it does not extend it.
const endNotice = 90 * 24 * time.Hour

// warnOfKept says where an update leaves an entry otherwise than its line would have made it.
func warnOfKept(kept, line *gen.EntryInput, now time.Time) (out []gen.Warning) {
	warn := func(pointer string, differs bool) {
		if differs {
			out = append(out, gen.Warning{
				Pointer: pointer, Code: "stored_value_kept", Detail: "the entry keeps what it has: to change that, edit the entry itself",
			})
		}
	}
	warn("/category", kept.Category != line.Category)
	warn("/action", kept.Action != line.Action)
	warn("/status", kept.Status != line.Status && watchlist.Status(line.Status) == watchlist.StatusActive)
	warn("/expires_at", kept.ExpiresAt.Before(line.ExpiresAt) && kept.ExpiresAt.Before(now.Add(endNotice)))
	warn("/faces", len(kept.Faces) < len(line.Faces))
	return out
}

// refuseUpdate refuses a change that the plan does not cover.
func refuseUpdate(update *gen.LineUpdate, old *watchlist.Entry) error {
	switch {
	case update == nil:
	case update.CompareOnly:
		return request.FailField("duplicate_person", "", "already_listed", "entry "+string(old.ID)+
			" has this person with other details: import the file as an edition of that entry's list, or edit the entry")
	case update.Revision > 0 && uint64(update.Revision) != old.Revision:
		return request.FailField("revision_conflict", "", "changed_since_plan", "the entry was changed meanwhile: check the file again")
	}
	return nil
}
