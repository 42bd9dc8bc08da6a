package fsm

import (
	"slices"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// returning is an own record while recipients give their copies of it back. The record is a copy that may be changed.
type returning struct {
	record
	mark registry.Returned
	// cameBack means that the present revision is the work of recipients, and that no person has changed it since.
	cameBack bool
}

func (r record) isZero() bool { return r.entry == nil && r.report == nil }

// version returns the revision of an entry or a reported document, and when it was created and last changed.
func (r record) version() (revision uint64, created, updated int64) {
	if r.entry != nil {
		return r.entry.Revision, r.entry.CreatedAt, r.entry.UpdatedAt
	} else if r.report != nil {
		return r.report.Revision, r.report.CreatedAt, r.report.UpdatedAt
	}
	return 0, 0, 0
}

// loadReturning reads the entry or the reported document with that id. The record is zero if there is neither.
func (s *step) loadReturning(id watchlist.EntryID) (*returning, error) {
	x := &returning{}
	if e, found, err := optional(s.tx.Entry(id)); err != nil {
		return nil, err
	} else if found {
		x.entry = e.Clone()
	} else if d, found, err := optional(s.tx.Report(watchlist.ReportID(id))); err != nil {
		return nil, err
	} else if found {
		x.report = d.Clone()
	}
	mark, marked, err := optional(registry.ReturnedItems.Get(s.tx, id))
	if revision, _, _ := x.version(); !marked || mark.Revision != revision {
		mark = registry.Returned{Entry: id, From: []string{}, Lacks: mark.Lacks, Own: true}
	}
	x.mark, x.cameBack = mark, !mark.Own
	return x, err
}

// storeReturning writes the record and lists it for a person to look at.
func (s *step) storeReturning(x *returning) (err error) {
	if x.entry != nil {
		err = s.write(x.record)
	} else {
		err = s.writeReport(x.report)
	}
	if err != nil {
		return err
	}
	x.mark.Revision, _, _ = x.version()
	x.mark.At, x.mark.Report = s.now, x.report != nil
	return s.tx.PutReturned(x.mark)
}

// mergeCopy takes back got, a recipient's copy. fill puts the content of got into the record, and reports whether any was new.
// The outcome does not depend on the order in which the recipients answer.
func (s *step) mergeCopy(f *outFeed, got record, fill func(*returning) bool) (command.Code, error) {
	id := watchlist.EntryID(got.id())
	if id.Origin() != s.setup.origin.Country {
		return command.ForeignOrigin, nil
	}
	x, err := s.loadReturning(id)
	if err != nil {
		return "", err
	}
	if x.isZero() {
		if code, err := s.refuseErased(got.id()); code != command.OK || err != nil {
			return code, err
		}
	} else if (x.entry == nil) != (got.entry == nil) {
		return command.Conflict, nil
	}
	ours, _, changed := x.version()
	theirs, _, signed := got.version()
	offList := x.cameBack && x.mark.Groups == 0
	code, before := command.Exists, x.record
	switch {
	case !x.cameBack && changed > signed:
		// A person has decided since, and revisions count on from the backup's.
		code, x.mark.Conflict = command.Conflict, true
	case theirs > ours || offList && theirs == ours:
		if offList {
			x.mark.From = []string{} // It named who had lost the record.
			s.cancelLeaving(x)
		}
		fill(x)
		code, x.mark.Own = command.OK, false
		s.limitRelease(f, x, before, offList)
	case offList:
		x.noteLeaving(f)
		return code, s.storeReturning(x)
	case x.cameBack && fill(x):
		code = command.OK
	}
	released, err := s.noteHolder(f, x)
	if err != nil {
		return "", err
	}
	if code == command.Exists && released {
		code = command.OK
	}
	if code == command.Exists && x.mark.Own && f.Country == "" && f.UnconfirmedAt == 0 {
		return code, nil
	}
	if err := s.storeReturning(x); err != nil || f.UnconfirmedAt == 0 {
		return code, err
	}
	// The record was withheld from the post until its mark was stored.
	_, err = s.publishTo(f, record{entry: x.entry, report: x.report})
	return code, err
}

// mergeReport takes a recipient's copy of a reported document back.
func (s *step) mergeReport(f *outFeed, b *watchlist.ReportedDocument) (command.Result, error) {
	code, err := s.mergeCopy(f, record{report: b}, func(x *returning) bool {
		old := x.report
		if old != nil && !old.Withdrawn && old.Revision >= b.Revision {
			return false
		}
		x.report, x.mark.Groups = b.Clone(), sharing.Core|sharing.Documents
		if old != nil {
			x.report.CreatedAt, x.report.ReleasableTo = old.CreatedAt, slices.Clone(old.ReleasableTo)
		}
		return true
	})
	return command.Result{Code: code, Report: b.ID, Revision: b.Revision}, err
}

// mergeEntry takes a recipient's copy of an entry back. photos is command.TakeBack.Photos.
func (s *step) mergeEntry(f *outFeed, b *command.ReturnedEntry, photos bool) (command.Result, error) {
	carried := feed.ExtrasFor(f.ID, f.BodyVersion())
	if f.ID.Post() == "" {
		carried &^= feed.ExtraObjects | feed.ExtraPerson // The policy may have kept them from a partner.
	}
	code, err := s.mergeCopy(f, record{entry: &b.Entry}, func(x *returning) bool {
		x.anew = x.fillEntry(b, carried|feed.ExtrasOf(&b.Entry))
		if photos {
			x.mark.Lacks = lacking(x.entry, b.Entry.Faces, x.mark.Lacks)
		}
		x.mark.Lacks = slices.DeleteFunc(x.mark.Lacks, func(l registry.LackedPhoto) bool {
			return !slices.ContainsFunc(x.entry.Faces, func(f watchlist.Face) bool { return f.ID == l.Face })
		})
		return x.anew
	})
	return command.Result{Code: code, Entry: b.Entry.ID, Revision: b.Entry.Revision}, err
}

// The places in registry.Returned.Parts that follow those of the six groups.
const (
	partDetails = 6 + iota
	partParents
	partObjects
	partOverride
	partCount
)

// fillEntry takes each part of the entry from b, unless a copy of the same or a later revision has given that part. carried are
// the extras that b can have. It reports whether it took any part.
func (x *returning) fillEntry(b *command.ReturnedEntry, carried feed.Extras) (took bool) {
	got, old := b.Entry.Clone(), x.entry
	ours, _, _ := x.version()
	if len(x.mark.Parts) != partCount {
		left := ours
		if x.cameBack {
			left-- // A suspension has raised the revision, or an earlier release took it back in part.
		}
		x.mark.Parts = slices.Repeat([]uint64{left}, partCount)
	}
	take := func(part int, has bool) bool {
		if !has || x.mark.Parts[part] >= got.Revision {
			return false
		}
		x.mark.Parts[part], took = got.Revision, true
		return true
	}
	var keep sharing.Groups
	x.mark.Groups = 0
	for i, g := range sharing.Each() {
		if !take(i, b.Groups.Has(g)) {
			keep |= g
		}
		if x.mark.Parts[i] == max(ours, got.Revision) {
			x.mark.Groups |= g
		}
	}
	if old != nil && !keep.Has(sharing.Templates) {
		old = withReturnedTemplates(old, got.Faces)
	}
	e := merged(old, b, keep)
	if got.Revision < ours {
		e.Revision, e.UpdatedAt, e.ExpiresAt = old.Revision, old.UpdatedAt, old.ExpiresAt
	}
	if got.Revision > ours || (got.Revision == ours && got.Corrected.IsKnown()) {
		e.Corrected = got.Corrected
	}
	e.CreatedAt = min(e.CreatedAt, got.CreatedAt)
	e.InheritOverride(old)
	if take(partDetails, carried.Has(feed.ExtraDetails)) {
		e.Warnings, e.Contact = got.Warnings, got.Contact
	}
	if take(partParents, carried.Has(feed.ExtraDetails) && b.Groups.Has(sharing.Identity)) {
		e.Parents = got.Parents
	}
	if take(partObjects, carried.Has(feed.ExtraObjects)) {
		e.Objects = got.Objects
	}
	// The description and the link have no place of their own in Parts, so only a copy of the newest revision gives them.
	if was := e.Description; carried.Has(feed.ExtraDescription) && got.Revision >= ours {
		b.Groups.CopyDetails(watchlist.DescriptionDetails, e, got)
		took = took || e.Description != was
	}
	if carried.Has(feed.ExtraPerson) && got.Revision >= ours && e.Person != got.Person {
		e.Person, took = got.Person, true
	}
	if take(partOverride, carried.Has(feed.ExtraOverride) && got.Revision >= ours) && e.AlertsAnyway() != got.AlertsAnyway() {
		e.AlertOverride = got.AlertOverride
	}
	x.entry = e
	return took
}
