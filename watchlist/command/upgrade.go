package command

import (
	"slices"

	"vigie/watchlist"
)

// LevelPut says that every member reads commands up to a feature level, so that
// they may be written from now on. The version never falls, and a binary that does
// not reach it refuses the data. The command itself needs that version: a member that
// can't read it stops here and not at some later command.
type LevelPut struct {
	Version uint16 `cbor:"1,keyasint"`
}

// minLevel returns the feature level at which a body may be written. A new field of a released command gets a case here.
func minLevel(b Body) uint16 {
	isNew := false
	switch v := b.(type) {
	case LevelPut:
		return v.Version
	case StateRestored:
		isNew = v.HoldsAccess
	case RestoreConfirm:
		isNew = v.Access
	case UserPut:
		isNew = v.User.Unconfirmed || v.User.LostRoles != ""
	case FollowUpAdd:
		isNew = v.Details.Call != "" || v.OwnersWord != ""
	case Adjudicate:
		isNew = slices.ContainsFunc(v.Findings, func(f watchlist.Finding) bool { return f.NeedsFacts() })
	case HomePut:
		isNew = len(v.Home.Settings) > 0 || len(v.Home.Vouchers) > 0
	case APIKeyPut:
		isNew = v.Key.Unconfirmed || v.Key.FromHome
	case TokenPut:
		isNew = len(v.Sealed) > 0
	case EdgePostUpdate:
		isNew = len(v.Hosts) > 0 || v.WantedBy != ""
	case HomeStaff:
		isNew = len(v.Keys) > 0
	case EditionUndo:
		isNew = len(v.Only) > 0
	case EntryPut:
		isNew = isNewEntry(&v.Entry)
	case EntryBatch:
		isNew = slices.ContainsFunc(v.Items, func(p EntryPut) bool { return isNewEntry(&p.Entry) })
	case TakeBack:
		isNew = slices.ContainsFunc(v.Entries, func(r ReturnedEntry) bool { return isNewEntry(&r.Entry) })
	case SentPut:
		isNew = slices.ContainsFunc(v.Versions, func(s watchlist.SentVersion) bool { return s.Entry != nil && s.Entry.IsDescribed() })
	case FeedTick:
		isNew = v.Contacts != nil && slices.ContainsFunc(*v.Contacts, func(c watchlist.PostContact) bool { return c.BrokenAt != 0 })
	case Checkpoint:
		isNew = slices.ContainsFunc(v.Tallies, func(t watchlist.Tally) bool { return t.Service != "" })
	}
	if isNew {
		return DismissalsLevel
	}
	return kinds[KindOf(b)].level
}

// isNewEntry reports whether a member of the release before could not read an entry, or would refuse it.
func isNewEntry(e *watchlist.Entry) bool { return e.IsDescribed() || e.IsOwnerUnknown() }
