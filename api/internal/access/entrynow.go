package access

import (
	"cmp"
	"slices"

	"vigie/api/client"
	"vigie/api/internal/request"
	"vigie/api/internal/wire"
	"vigie/node/account"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/lifecycle"
)

// fieldsOfLead are the fields of an entry of whose changes an officer is told.
var fieldsOfLead = []string{"action", "births", "category", "caveats", "contact", "documents", "faces", "names", "parents", "warnings"}

// HideDiscreet hides an entry that has become a discreet check from an officer, for whom it has left the list.
func HideDiscreet(c *request.Call, alert lifecycle.Alert) lifecycle.Alert {
	if c.Caller.Role == watchlist.RoleOfficer && alert.Entry != nil && alert.Entry.Action == watchlist.ActionDiscreetCheck {
		return lifecycle.Alert{ID: alert.ID, Ended: watchlist.EndingRemoved}
	}
	return alert
}

// DescribeAlert converts an alert for a reader. compared is the record's extract of the entry, or nil. searched is the revision that
// the lead showed, or 0 if that is not known.
func (rs *Records) DescribeAlert(
	c *request.Call, v Visibility, alert lifecycle.Alert, next lifecycle.Instruction, compared *watchlist.Entry, searched uint64,
) *client.EntryNow {
	ended := cmp.Or(next.Ended, alert.Ended)
	out := &client.EntryNow{
		Ended: client.EntryNowEnded(ended), EndKind: client.EndKind(cmp.Or(next.EndKind, alert.End.Kind)),
		Unknown: alert.Unknown && ended == "", MayHaveExpired: alert.MayHaveExpired && ended == "",
		Stamp: wire.StampOut(rs.Node.Consensus.Stamp()),
	}
	if ended != "" || out.Unknown || out.MayHaveExpired {
		out.Advice = wire.AdviceOut(next.Advice)
	}
	if next.IsExecuted() {
		out.Ended = "" // Programs that were written against a release take this field for an order to release.
	}
	isStillHeld := next.State == lifecycle.Unsettled || next.State == lifecycle.HandedOver || next.IsExecuted()
	e := cmp.Or(alert.Entry, compared)
	if e == nil || !account.Allowed(c.Caller.Principal, account.VerdictsGive) || (ended != "" && !isStillHeld && !next.HasEscaped) {
		return out
	}
	out.Warnings, out.Contact, out.Caveats = wire.CastAll[client.SafetyWarning](e.Warnings), e.Contact, e.Caveats
	out.Owner = e.Origin.Authority + " (" + string(e.Origin.Country) + ")"
	if (ended != "" && next.State != lifecycle.Unsettled) || alert.Entry == nil { // An unsettled case may still be compared.
		return out
	}
	if !out.MayHaveExpired && ended == "" {
		out.Action = client.Action(e.Action)
	}
	if v.GroupsOf(e).Has(sharing.Photo) {
		out.Faces = watchlist.Map(wire.OrderFaces(e), func(f watchlist.Face) string { return f.ID })
	}
	out.Revision = int64(e.Revision)
	out.Changed = searched != 0 && e.Revision != searched
	if v.GroupsOf(e).Has(sharing.Identity) {
		out.Births = wire.EditableOut(e).Births
	}
	if out.Changed {
		out.Changes = listChanges(c, v, alert.FindRevision(searched), e)
	}
	return out
}

// listChanges compares an entry with an earlier version. It returns nil if that version is not here or the reader may not see it.
// The reader is then told only that something changed.
func listChanges(c *request.Call, v Visibility, was, e *watchlist.Entry) []client.FieldChange {
	if was == nil || !v.GroupsOf(e).Has(sharing.Whole) || !v.GroupsOf(was).Has(sharing.Whole) {
		return nil
	}
	changes, err := wire.DiffEntries(was, e)
	if err != nil || account.Allowed(c.Caller.Principal, account.EntriesRead) {
		return changes
	}
	changes = slices.DeleteFunc(changes, func(f client.FieldChange) bool {
		isDescription := slices.ContainsFunc(watchlist.DescriptionDetails, func(d watchlist.Detail) bool {
			return d.Key == f.Field && (sharing.Core | sharing.Identity).Shows(&d)
		})
		return !isDescription && !slices.Contains(fieldsOfLead, f.Field)
	})
	return watchlist.Map(changes, func(f client.FieldChange) client.FieldChange { return client.FieldChange{Field: f.Field} })
}
