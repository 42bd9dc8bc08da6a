package fsm

import (
	"bytes"
	"slices"
	"strconv"

	"github.com/google/uuid"

	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
	"vigie/watchlist/sharing"
)

// feedsLost has the recipients of all feeds asked for what they hold beyond the epoch that
// was cut last.
func (s *step) feedsLost() (command.Result, error) {
	for _, f := range s.feeds {
		if s.reader >= command.RecoveryLevel && f.IsHeldBack() {
			lost := *f.Lost // The loss before this one is still open.
			lost.Size, lost.At = 0, 0
			f.Lost, f.changed = &lost, true
		} else if !f.Ended && f.Fork != nil {
			f.Lost, f.changed = &registry.FeedLoss{Policy: f.Policy}, true
		}
	}
	return command.Result{Code: command.OK}, nil
}

// takeBack takes records back that this country signed and lost. Items of the result are
// those of entries, reports and ended records, in this order: Exists for what is here
// already, Conflict for what was changed here since the loss.
func (s *step) takeBack(c *command.TakeBack) (command.Result, error) {
	f := s.findFeed(c.Feed)
	if f == nil || f.Lost == nil {
		return refused(command.NotFound)
	}
	lost := *f.Lost
	out := command.Result{Code: command.OK}
	note := func(r command.Result, err error, count *uint64) error {
		switch r.Code {
		case command.OK:
			*count++
		case command.Conflict:
			lost.Newer++
		}
		out.Items = append(out.Items, r)
		return err
	}
	entryBack, reportBack, endedBack := s.entryBack, s.reportBack, s.endedBack
	if s.reader >= command.RecoveryLevel {
		entryBack, reportBack, endedBack = s.mergeEntry, s.mergeReport, s.mergeEnding
	}
	for i := range c.Entries {
		r, err := entryBack(f, &c.Entries[i], c.Photos)
		if err := note(r, err, &lost.Back); err != nil {
			return command.Result{}, err
		}
	}
	for i := range c.Reports {
		r, err := reportBack(f, &c.Reports[i])
		if err := note(r, err, &lost.Back); err != nil {
			return command.Result{}, err
		}
	}
	for _, id := range c.Ended {
		r, err := endedBack(f, id)
		if err := note(r, err, &lost.Ended); err != nil {
			return command.Result{}, err
		}
	}
	for i := range c.Hits {
		if err := s.hitBack(f, &c.Hits[i]); err != nil {
			return command.Result{}, err
		}
	}
	if err := s.noteAbsences(f, c); err != nil {
		return command.Result{}, err
	}
	if err := s.noteHeld(f, c.Held); err != nil {
		return command.Result{}, err
	}
	lost.Leaving = f.Lost.Leaving
	lost.Unread, lost.PolicyLost = listUnread(lost.Unread, c), lost.PolicyLost || c.PolicyLost
	if lost.Unclear += c.Unclear; c.Size > 0 {
		lost.Size, lost.At, lost.AsOf = c.Size, s.now, max(lost.AsOf, c.AsOf)
	}
	if f.UnconfirmedAt != 0 && lost.AsOf > f.Lost.AsOf {
		s.open(f) // The post keeps the partners' records that it held by then.
	}
	f.Lost, f.changed = &lost, true
	_, err := s.repeatReturned()
	return out, err
}

// entryBack takes one entry back, as it was signed. Groups that the recipient never saw
// stay as they were in the state that is left, or empty, until another recipient has them.
// photos is command.TakeBack.Photos. From command.RecoveryLevel on, mergeEntry takes its place.
func (s *step) entryBack(f *outFeed, b *command.ReturnedEntry, photos bool) (command.Result, error) {
	id := b.Entry.ID
	r := command.Result{Code: command.OK, Entry: id, Revision: b.Entry.Revision}
	old, found, err := optional(s.tx.Entry(id))
	if err != nil {
		return r, err
	}
	mark, marked, err := optional(registry.ReturnedItems.Get(s.tx, id))
	if err != nil {
		return r, err
	}
	marked = marked && found && mark.Revision == old.Revision
	carried := feed.ExtrasFor(f.ID, f.BodyVersion())
	if f.ID.Post() == "" {
		carried &^= feed.ExtraObjects // The policy may have kept them from a partner.
	}
	switch {
	case id.Origin() != s.setup.origin.Country:
		r.Code = command.ForeignOrigin
	case !found:
		old = nil
		r.Code, err = s.refuseErased(string(id))
	case !marked && old.UpdatedAt > b.Entry.UpdatedAt:
		r.Code = command.Conflict // somebody has decided since, and revisions count on from the backup's
	case b.Entry.Revision > old.Revision:
	case marked && (b.Entry.Revision < old.Revision || mark.Groups.Has(b.Groups) && !extrasBack(old.Clone(), b, carried)):
		r.Code = command.Exists
	case !marked:
		r.Code = command.Conflict
	}
	if r.Code != command.OK || err != nil {
		return r, err
	}
	if !marked || mark.Revision < b.Entry.Revision {
		mark = registry.Returned{Entry: id, Revision: b.Entry.Revision}
	}
	if found && s.reader >= command.ReencodeLevel {
		old = withReturnedTemplates(old, b.Entry.Faces)
	}
	e := merged(old, b, mark.Groups)
	e.InheritOverride(old)
	extrasBack(e, b, carried)
	if c := f.Country; c != "" && !slices.Contains(e.ReleasableTo, c) {
		e.ReleasableTo = append(e.ReleasableTo, c)
	}
	mark.Groups |= b.Groups
	if photos {
		mark.Lacks = lacking(e, b.Entry.Faces, mark.Lacks)
	}
	if err := s.write(record{entry: e, anew: photos && found && old.Revision == e.Revision}); err != nil {
		return r, err
	}
	return r, s.putMark(f, mark)
}

func (s *step) putMark(f *outFeed, m registry.Returned) error {
	m.At = s.now
	if to := f.ID.To(); !slices.Contains(m.From, to) {
		m.From = append(m.From, to)
	}
	return s.tx.PutReturned(m)
}

// merged puts the groups of a returned entry over what is left of it here, nil for nothing.
// Those of have came back before, of the same revision.
func merged(old *watchlist.Entry, b *command.ReturnedEntry, have sharing.Groups) *watchlist.Entry {
	got := b.Entry.Clone()
	e := &watchlist.Entry{ID: got.ID, CreatedAt: got.CreatedAt}
	if old != nil {
		e = old.Clone()
	}
	e.Status, e.WithdrawnReason, e.Revision, e.UpdatedAt, e.ExpiresAt = watchlist.StatusActive, "", got.Revision, got.UpdatedAt, got.ExpiresAt
	e.End = watchlist.AlertEnd{}
	fresh := func(g sharing.Groups) bool { return b.Groups.Has(g) && !have.Has(g) }
	if fresh(sharing.Core) {
		e.Origin, e.Category, e.Action, e.Issued, e.ReviewBy, e.Caveats, e.Specimen = got.Origin, got.Category, got.Action, got.Issued, got.ReviewBy, got.Caveats, got.Specimen
	}
	if fresh(sharing.Identity) {
		e.Names, e.Births, e.Sex, e.Nationalities = got.Names, got.Births, got.Sex, got.Nationalities
	}
	if fresh(sharing.Documents) {
		e.Documents = got.Documents
	}
	if fresh(sharing.Case) {
		sharing.Case.CopyDetails(watchlist.FixedDetails, e, got)
	}
	if fresh(sharing.Templates) {
		e.Faces = facesBack(e, got.Faces)
	}
	return e
}

// extrasBack puts the feed.Extras of a returned entry into e, and reports whether that changed e.
// carried are the extras that the recipient's feed had. Where it lacked one, an empty field
// does not say that the entry had none, and e keeps what it has.
func extrasBack(e *watchlist.Entry, b *command.ReturnedEntry, carried feed.Extras) (changed bool) {
	got, was := b.Entry.Clone(), *e
	carried |= feed.ExtrasOf(got)
	if carried.Has(feed.ExtraDetails) {
		e.Warnings, e.Contact = got.Warnings, got.Contact
		if b.Groups.Has(sharing.Identity) {
			e.Parents = got.Parents
		}
	}
	if carried.Has(feed.ExtraObjects) {
		e.Objects = got.Objects
	}
	if carried.Has(feed.ExtraOverride) && e.AlertsAnyway() != got.AlertsAnyway() {
		e.AlertOverride = got.AlertOverride
	}
	return e.Parents != was.Parents || !slices.Equal(e.Warnings, was.Warnings) || e.Contact != was.Contact ||
		e.AlertOverride != was.AlertOverride || !slices.Equal(e.Objects, was.Objects)
}

// facesBack gives the faces of a returned entry. One that is here already keeps its id and
// its photo; the photos of others come by photosBack, if anybody has them.
func facesBack(e *watchlist.Entry, got []watchlist.Face) []watchlist.Face {
	out := make([]watchlist.Face, 0, len(got))
	for i, f := range got {
		at := slices.IndexFunc(e.Faces, func(x watchlist.Face) bool { return x.Model == f.Model && bytes.Equal(x.Template, f.Template) })
		if at >= 0 {
			out = append(out, e.Faces[at])
			continue
		}
		f.ID = uuid.NewSHA1(uuid.NameSpaceOID, []byte(string(e.ID)+"/"+strconv.FormatUint(e.Revision, 10)+"/"+strconv.Itoa(i))).String()
		f.Photo = ""
		out = append(out, f)
	}
	return out
}

// lacking adds the photos that the faces of got name, and that an entry has no more, to those
// that are known to be missing.
func lacking(e *watchlist.Entry, got []watchlist.Face, known []registry.LackedPhoto) []registry.LackedPhoto {
	out := slices.Clone(known)
	for _, g := range got {
		for _, f := range e.Faces {
			l := registry.LackedPhoto{Face: f.ID, Photo: g.Photo}
			if g.Photo != "" && f.Photo == "" && f.Model == g.Model && bytes.Equal(f.Template, g.Template) && !slices.Contains(out, l) {
				out = append(out, l)
				break
			}
		}
	}
	return out
}

// photosBack gives entries that came back their photos. Items of the result are Exists for a
// photo that is not missing, or no more.
func (s *step) photosBack(c *command.PhotosBack) (command.Result, error) {
	f := s.findFeed(c.Feed)
	if f == nil || f.Lost == nil {
		return refused(command.NotFound)
	}
	lost := *f.Lost
	out := command.Result{Code: command.OK}
	for _, p := range c.Photos {
		r, err := s.photoBack(p)
		if err != nil {
			return command.Result{}, err
		}
		if r.Code == command.OK {
			lost.Photos++
		}
		out.Items = append(out.Items, r)
	}
	f.Lost, f.changed = &lost, true
	return out, nil
}

func (s *step) photoBack(p command.PhotoBack) (command.Result, error) {
	r := command.Result{Code: command.Exists, Entry: p.Entry}
	mark, marked, err := optional(registry.ReturnedItems.Get(s.tx, p.Entry))
	if err != nil || !marked {
		return r, err
	}
	e, err := s.tx.Entry(p.Entry)
	if found, err := exists(err); err != nil || !found || e.Status == watchlist.StatusWithdrawn {
		return r, err
	}
	e = e.Clone()
	mark.Lacks = slices.DeleteFunc(slices.Clone(mark.Lacks), func(l registry.LackedPhoto) bool {
		if l.Photo != p.Photo {
			return false
		}
		for i := range e.Faces {
			if f := &e.Faces[i]; f.ID == l.Face && f.Photo == "" {
				f.Photo, r.Code = p.Photo, command.OK
			}
		}
		return true
	})
	if r.Code != command.OK {
		return r, nil
	}
	r.Revision = e.Revision
	if err := s.write(record{entry: e, anew: true}); err != nil {
		return r, err
	}
	return r, s.tx.PutReturned(mark)
}

// reportBack takes a reported document back.
func (s *step) reportBack(f *outFeed, b *watchlist.ReportedDocument) (command.Result, error) {
	r := command.Result{Code: command.OK, Report: b.ID, Revision: b.Revision}
	old, found, err := optional(s.tx.Report(b.ID))
	if err != nil {
		return r, err
	}
	mark, marked, err := optional(registry.ReturnedItems.Get(s.tx, watchlist.EntryID(b.ID)))
	switch {
	case err != nil:
		return r, err
	case b.ID.Origin() != s.setup.origin.Country:
		r.Code = command.ForeignOrigin
	case !found:
		r.Code, err = s.refuseErased(string(b.ID))
	case old.Revision == b.Revision && !old.Withdrawn:
		r.Code = command.Exists
	case old.Revision == b.Revision && marked && mark.Revision == b.Revision:
		// It is off the list for another recipient alone.
	case !(marked && mark.Revision == old.Revision) && old.UpdatedAt > b.UpdatedAt:
		r.Code = command.Conflict // as for entries
	case old.Revision >= b.Revision:
		r.Code = command.Conflict
	}
	if r.Code != command.OK || err != nil {
		return r, err
	}
	d := b.Clone()
	if found {
		d.CreatedAt, d.ReleasableTo = old.CreatedAt, slices.Clone(old.ReleasableTo)
	}
	if c := f.Country; c != "" && !slices.Contains(d.ReleasableTo, c) {
		d.ReleasableTo = append(d.ReleasableTo, c)
	}
	if err := s.writeReport(d); err != nil {
		return r, err
	}
	return r, s.putMark(f, registry.Returned{Entry: watchlist.EntryID(b.ID), Revision: b.Revision, Groups: sharing.Core | sharing.Documents, Report: true})
}

// endedBack takes a record off the list that the recipient was shown no more before the
// loss. An entry is suspended, and its owner decides; a report is withdrawn.
func (s *step) endedBack(f *outFeed, id watchlist.EntryID) (command.Result, error) {
	last, at, known, err := s.lastLeaf(f, string(id))
	if err != nil {
		return command.Result{}, err
	}
	if !known || !last.Live() || at >= f.Fork.Size || id.Origin() != s.setup.origin.Country {
		return command.Result{Code: command.Exists, Entry: id}, nil // it was published again since
	}
	if last.Leaf.Kind == feed.KindReport {
		return s.reportEnded(f, watchlist.ReportID(id), last.Leaf.Revision)
	}
	r := command.Result{Code: command.OK, Entry: id}
	e, found, err := optional(s.tx.Entry(id))
	if err != nil {
		return r, err
	}
	mark, marked, err := optional(registry.ReturnedItems.Get(s.tx, id))
	switch {
	case err != nil:
		return r, err
	case !found || e.Status != watchlist.StatusActive, marked && mark.Revision == e.Revision && !s.isLeftOver(&mark, last):
		r.Code = command.Exists // off the list, or another recipient has a later version
		return r, nil
	case e.Revision != last.Leaf.Revision:
		r.Code, r.Revision = command.Conflict, e.Revision
		return r, nil
	}
	e = e.Clone()
	e.Status, e.Revision, e.UpdatedAt = watchlist.StatusSuspended, e.Revision+1, s.now
	r.Revision = e.Revision
	if err := s.writeEntry(e); err != nil {
		return r, err
	}
	return r, s.putMark(f, registry.Returned{Entry: id, Revision: e.Revision})
}

func (s *step) reportEnded(f *outFeed, id watchlist.ReportID, revision uint64) (command.Result, error) {
	r := command.Result{Code: command.OK, Report: id}
	d, found, err := optional(s.tx.Report(id))
	switch {
	case err != nil:
		return r, err
	case !found || d.Withdrawn:
		r.Code = command.Exists
		return r, nil
	case d.Revision != revision: // changed here, or come back from another recipient
		r.Code, r.Revision = command.Conflict, d.Revision
		return r, nil
	}
	d = d.Clone()
	d.Withdrawn, d.WithdrawnReason, d.Revision, d.UpdatedAt = true, "no longer shown to a recipient when the end of the log was lost", d.Revision+1, s.now
	r.Revision = d.Revision
	if err := s.writeReport(d); err != nil {
		return r, err
	}
	return r, s.putMark(f, registry.Returned{Entry: watchlist.EntryID(id), Revision: d.Revision, Report: true})
}

// hitBack takes a report to the owner of an entry back, or an acknowledgment.
func (s *step) hitBack(f *outFeed, h *watchlist.HitReport) error {
	old, found, err := optional(registry.HitReports.Get(s.tx, h.ID))
	if err != nil || found && old.Revision >= h.Revision || h.ID.Origin() != s.setup.origin.Country || f.Country == "" {
		return err
	}
	again := *h
	again.To = f.Country
	if found {
		again.CreatedAt, again.AnsweredAt, again.AnsweredBy = old.CreatedAt, old.AnsweredAt, old.AnsweredBy
	}
	return s.putHit(again)
}
