package access

import (
	"cmp"
	"errors"
	"slices"

	"vigie/api/auth"
	"vigie/api/gen"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
)

// fieldsOfLead are the fields of an entry of whose changes an officer is told.
var fieldsOfLead = []string{"action", "births", "category", "caveats", "contact", "documents", "faces", "names", "parents", "warnings"}

var unknownEntryAdvice = gen.Advice{
	Fr: "Cette machine n'a pas la fiche et ne peut dire si elle vaut encore. Vérifiez auprès du poste avant toute mesure.",
	En: "This node does not have the entry and cannot tell whether it still holds. Check with the post before any measure.",
	Pt: "Esta máquina não tem o registo e não sabe se ainda vale. Verifique junto do posto antes de qualquer medida.",
}

// Listing is what this node knows now of the entry or reported document of an encounter.
type Listing struct {
	// Entry is nil for a reported document, and for an entry that this node lacks.
	Entry *watchlist.Entry
	Ended watchlist.Ending
	// Unknown tells that this node can't say whether the entry holds.
	Unknown bool
	// MayHaveExpired tells that it has ended by a clock in doubt. Ended goes first.
	MayHaveExpired bool
}

// FindListing looks an encounter's entry up on this node, so it also works while the node is cut off, at an edge post, and during
// an upgrade. An ending that the record already has goes first, even if the entry is in force again.
func (rs *Records) FindListing(e *watchlist.Encounter, recorded watchlist.Ending) Listing {
	l, err := rs.readListing(e.Entry)
	if errors.Is(err, watchlist.ErrNotFound) {
		// An own entry that another node showed may be a provisional one there.
		own, failed := rs.Access.Cluster.Origin()
		if failed == nil && (e.Entry.Origin() != own.Country || e.Node == rs.Consistency.Stamp().Node) {
			l.Ended = watchlist.EndingRemoved
		}
	}
	l.Ended = cmp.Or(recorded, l.Ended)
	l.Unknown = err != nil && l.Ended == ""
	return l
}

func (rs *Records) readListing(id watchlist.EntryID) (Listing, error) {
	now, doubt := rs.Now().UnixMilli(), rs.Consistency.Stamp().Clock
	if e, err := rs.Access.Entries.Entry(id); err == nil {
		return Listing{Entry: e, Ended: e.Ending(now), MayHaveExpired: doubt.MayHaveEnded(e.ExpiresAt)}, nil
	} else if !errors.Is(err, watchlist.ErrNotFound) {
		return Listing{}, err
	}
	for _, p := range rs.Access.Provisional.All() {
		if p.Entry.ID == id && p.Matchable(now) {
			return Listing{Entry: p.Entry, MayHaveExpired: doubt.MayHaveEnded(p.EndsAt)}, nil
		} else if p.Entry.ID == id {
			return Listing{Entry: p.Entry, Ended: watchlist.EndingExpired}, nil
		}
	}
	r, err := rs.Reports.Report(watchlist.ReportID(id))
	if err != nil {
		return Listing{}, err
	}
	return Listing{Ended: r.Ending(now), MayHaveExpired: doubt.MayHaveEnded(r.KeepUntil)}, nil
}

// ForCaller hides an entry that has become a discreet check from an officer, for whom it has left the list.
func (l Listing) ForCaller(c *request.Call) Listing {
	if c.Caller.Role == watchlist.RoleOfficer && l.Entry != nil && l.Entry.Action == watchlist.ActionDiscreetCheck {
		return Listing{Ended: watchlist.EndingRemoved}
	}
	return l
}

// DescribeListing converts a listing for a reader. searched is the revision that the lead showed, or 0 if that is not known.
func (rs *Records) DescribeListing(c *request.Call, v Visibility, l Listing, searched uint64) *gen.EntryNow {
	out := &gen.EntryNow{Ended: gen.EntryNowEnded(l.Ended), Unknown: l.Unknown, Stamp: wire.StampOut(rs.Consistency.Stamp())}
	switch e := l.Entry; {
	case l.Ended != "":
		out.Advice = wire.AdviceOut(watchlist.ReleaseAdvice(l.Ended))
	case l.Unknown:
		out.Advice = unknownEntryAdvice
	case e != nil && auth.Allowed(c.Caller.Principal, auth.VerdictsGive):
		out.Action, out.Warnings, out.Contact = gen.Action(e.Action), wire.CastAll[gen.SafetyWarning](e.Warnings), e.Contact
		out.Caveats = e.Caveats
		if v.GroupsOf(e).Has(sharing.Photo) {
			out.Faces = wire.MapOrNil(e.Faces, func(f watchlist.Face) string { return f.ID })
		}
		if out.Changed = searched != 0 && e.Revision != searched; out.Changed {
			out.Changes = rs.listChanges(c, v, e, searched)
		}
	}
	if l.MayHaveExpired && l.Ended == "" {
		out.MayHaveExpired, out.Action, out.Advice = true, "", wire.AdviceOut(watchlist.MayHaveExpiredAdvice())
	}
	return out
}

// listChanges compares an entry with an earlier revision. It returns nil if the history is not here or the reader may not see it.
// The reader is then told only that something changed.
func (rs *Records) listChanges(c *request.Call, v Visibility, e *watchlist.Entry, since uint64) []gen.FieldChange {
	history, err := rs.Access.Entries.EntryChanges(e.ID)
	i := slices.IndexFunc(history, func(x watchlist.EntryChange) bool { return x.Revision == since+1 && x.Before != nil })
	if err != nil || i < 0 || !v.GroupsOf(e).Has(sharing.Whole) || !v.GroupsOf(history[i].Before).Has(sharing.Whole) {
		return nil
	}
	changes, err := wire.DiffEntries(history[i].Before, e)
	if err != nil || auth.Allowed(c.Caller.Principal, auth.EntriesRead) {
		return changes
	}
	changes = slices.DeleteFunc(changes, func(f gen.FieldChange) bool { return !slices.Contains(fieldsOfLead, f.Field) })
	return wire.MapOrNil(changes, func(f gen.FieldChange) gen.FieldChange { return gen.FieldChange{Field: f.Field} })
}
