package command

import (
	"slices"

	"vigie/watchlist"
)

// ReaderPut says that every member reads commands up to a reader version, so that
// they may be written from now on. The version never falls, and a binary that does
// not reach it refuses the data. The command itself needs that version: a member that
// can't read it stops here and not at some later command.
type ReaderPut struct {
	Version uint16 `cbor:"1,keyasint"`
}

// minReader is the oldest reader version that can apply a body.
func minReader(b Body) uint16 {
	return max(kinds[b.Kind()].reader, fieldsReader(b), since(needsReversals(b), ReversalsReader),
		since(needsRestores(b), RestoresReader), since(needsCases(b), CasesReader), since(needsDismissals(b), DismissalsReader))
}

// fieldsReader is the oldest reader version that knows every field that a body uses. It has a case
// for each kind that gained fields after it was introduced.
func fieldsReader(b Body) uint16 {
	least := uint16(1)
	switch v := b.(type) {
	case ReaderPut:
		return v.Version
	case HomePut:
		return max(since(len(v.Home.Between) > 0, ServicesReader), since(v.Home.FaceSearch != (watchlist.FaceSearch{}), OrdersReader),
			since(len(v.Home.TwoFactors) > 0 || v.Home.AccountsVersion != 0, StopsReader),
			since(v.Home.Stolen, TheftsReader), since(len(v.Home.Accounts) > 0 || v.Home.UnconfirmedAt != 0, LifecycleReader))
	case KeySwitch:
		return since(len(v.Replaces) > 0, AuthorityReader)
	case UserPut:
		return max(
			since(v.User.Authority != "", ServicesReader), since(v.User.Provider != "", AccessReader),
			since(v.User.Revision != 0 || v.User.DisabledAt != 0, GuardsReader), since(v.User.StopLiftedAt != 0, LiftReader),
			since(v.User.LastSignInAt != 0 || v.User.Posting != watchlist.Posting{}, StopsReader),
			since(v.User.RenewedBySheet != "", StopsReader), since(v.User.Role == watchlist.RoleKeeper, KeepersReader),
			since(v.User.PasswordExposed, TheftsReader), since(v.User.FullName != "", StopsReader),
		)
	case SessionPut:
		return max(since(v.Account != 0, GuardsReader), sessionReader(&v.Session))
	case PasskeyUse:
		return sessionReader(&v.Session)
	case SessionDrop:
		return since(v.ProviderSignIn != "", SignOutsReader)
	case APIKeyPut:
		return max(since(v.Key.Authority != "", ServicesReader), since(v.Key.Role == watchlist.RoleKeeper, KeepersReader),
			since(v.Key.By != "" || v.Key.RevokedAt != 0 || v.Key.Templates, GuardsReader))
	case CaseOpen:
		return max(since(v.Case.Export != nil, ExportsReader), since(v.Case.Theft != nil, TheftsReader),
			since(v.Case.EdgePost != "", LifecycleReader))
	case SharingPut:
		return max(since(v.limits(), ServicesReader), since(v.Policy.NamesObjects(), ListsReader))
	case FeedBodies:
		return max(since(v.Version > 2, ListsReader), since(v.Version > 3, LifecycleReader), since(v.IsNew, StopsReader),
			since(v.Version > 5, RoutesReader))
	case FeedCosigned:
		return since(v.Epoch != 0, RoutesReader)
	case BorderPut:
		return since(v.KeysLost, RoutesReader)
	case PartnerPut:
		return since(v.Phone != "" || v.Anew, RoutesReader)
	case PartnerDrop:
		return since(v.TakesBack, RoutesReader)
	case FeedRekey:
		return since(v.MoveAt > 0, StopsReader)
	case Adjudicate:
		for _, f := range v.Findings {
			least = max(least, since(f.Basis != nil || f.Measure != nil, LifecycleReader), since(f.NeedsStops(), StopsReader))
			least = max(least, since(f.Measure != nil && f.Measure.HasDetails(), CustodyReader))
		}
	case FeedTick:
		return contactsReader(v.Contacts)
	case EdgePostPut:
		return since(v.Replace || v.Post.Successor != nil || v.Post.Phone != "", StopsReader)
	case Checkpoint:
		return since(v.Post != "", LifecycleReader)
	case Recheck:
		return max(since(v.CorrectedAt != 0, StopsReader), since(v.AttachedSteps != 0, ReversalsReader))
	case PostAccountsReport:
		for _, a := range v.Accounts {
			hasHomesFields := a.Staff || a.Left || a.Renewed || a.ChangedAt != 0 || a.GrantedAt != 0
			least = max(least, since(a.Service != "" || a.FullName != "" || hasHomesFields, StopsReader))
			least = max(least, since(a.AppointedAt != 0, ChronologyReader))
		}
	case StaffReport:
		for _, h := range v.Held {
			least = max(least, since(h.DisabledAt != 0 || h.Account.AppointedAt != 0, ChronologyReader))
		}
	case TheftReport:
		return since(v.Posts != nil, LifecycleReader)
	case FollowUpAdd:
		return max(since(v.OwnerAgreed, LifecycleReader), since(v.Details.HasDetails(), CustodyReader))
	case Acknowledge:
		return since(v.RevokesClearance, LifecycleReader)
	case WebhooksTaken:
		return v.reader()
	case BorderEpoch:
		return since(v.To > 0, EpochsReader)
	case TakeBack:
		least = max(since(v.Photos, PhotosReader), since(v.hasRecoveryFields(), RecoveryReader))
		for i := range v.Entries {
			least = max(least, entryReader(&v.Entries[i].Entry))
		}
	case EntryPut:
		return v.reader()
	case EntryBatch:
		for i := range v.Items {
			least = max(least, v.Items[i].reader())
		}
	}
	return least
}

// needsReversals reports whether a body has a field of ReversalsReader. entryReader sees to those of entries.
func needsReversals(b Body) bool {
	switch v := b.(type) {
	case FeedBodies:
		return v.Version > 6
	case Adjudicate:
		return slices.ContainsFunc(v.Findings, func(f watchlist.Finding) bool { return f.NeedsReversals() })
	case EntryMerge:
		return v.Undo != MergeUndo{}
	case SharingPut:
		return len(v.Policy.Terms) > 0 || v.Policy.Limits != watchlist.CustodyLimits{}
	case HomeNotes:
		return slices.ContainsFunc(slices.Concat(v.Drop, v.Put), func(n watchlist.PostNote) bool { return n.Terms != nil })
	case CaseAdd:
		return v.Step.InError
	case ReportPut:
		return slices.ContainsFunc(v.Items, func(x ReportItem) bool { return x.Report.Corrected != 0 })
	case TakeBack:
		return slices.ContainsFunc(v.Reports, func(r watchlist.ReportedDocument) bool { return r.Corrected != 0 })
	}
	return false
}

// needsDismissals reports whether a body has a field of DismissalsReader.
func needsDismissals(b Body) bool {
	switch v := b.(type) {
	case StateRestored:
		return v.HoldsAccess
	case RestoreConfirm:
		return v.Access
	case UserPut:
		return v.User.Unconfirmed || v.User.LostRoles != ""
	case APIKeyPut:
		return v.Key.Unconfirmed
	}
	return false
}

// needsRestores reports whether a body has a field of RestoresReader.
func needsRestores(b Body) bool {
	switch v := b.(type) {
	case StateRestored:
		return v.From != 0
	case RestoreConfirm:
		return v.Clearances
	case Clear:
		return v.Clearance.Unconfirmed
	case HomeNotes:
		return slices.ContainsFunc(slices.Concat(v.Drop, v.Put), func(n watchlist.PostNote) bool {
			hasNewField := (n.Terms != nil && n.Terms.RestoredTo != 0) || (n.Clearance != nil && n.Clearance.Unconfirmed)
			return hasNewField || n.Decision != nil || n.Unconfirmed != nil
		})
	}
	return false
}

// needsCases reports whether a body has a field of CasesReader.
func needsCases(b Body) bool {
	switch v := b.(type) {
	case FeedBodies:
		return v.Version > 7
	case Adjudicate:
		return slices.ContainsFunc(v.Findings, func(f watchlist.Finding) bool { return f.NeedsCases() })
	case Clear:
		return len(v.Clearance.Grounds) > 0
	case Reencode:
		return slices.ContainsFunc(v.Items, func(item ReencodeEntry) bool {
			return slices.ContainsFunc(item.Faces, func(f ReencodeFace) bool { return f.Quality != nil })
		})
	case HomeNotes:
		return slices.ContainsFunc(slices.Concat(v.Drop, v.Put), func(n watchlist.PostNote) bool {
			return n.Hold != nil || (n.Clearance != nil && len(n.Clearance.Grounds) > 0)
		})
	}
	return false
}

func contactsReader(contacts *[]watchlist.PostContact) uint16 {
	if contacts == nil {
		return 1
	}
	hasSetup := func(c watchlist.PostContact) bool { return c.State.Setup != watchlist.PostSetup{} }
	hasAddresses := func(c watchlist.PostContact) bool { return c.HomeAddresses != "" }
	return max(StopsReader, since(slices.ContainsFunc(*contacts, hasSetup), PostSetupReader),
		since(slices.ContainsFunc(*contacts, hasAddresses), RestoresReader))
}

func sessionReader(s *watchlist.Session) uint16 {
	return max(since(s.Node != "", TheftsReader), since(s.Terms != watchlist.SessionTerms{}, StopsReader),
		since(s.ProviderSignIn != "", SignOutsReader))
}

// since is the version that a body needs when it has something new in it.
func since(has bool, version uint16) uint16 {
	if has {
		return version
	}
	return 1
}

// entryReader is the oldest reader version that knows the newest fields that an entry uses.
func entryReader(e *watchlist.Entry) uint16 {
	if e.Corrected.IsKnown() {
		return ReversalsReader
	}
	if len(e.References) > 0 {
		return KeepersReader
	}
	if e.Person != "" {
		return StopsReader
	}
	if e.End != (watchlist.AlertEnd{}) {
		return LifecycleReader
	}
	if e.Source.Format == watchlist.SourceOffice || len(e.Objects) > 0 {
		return ListsReader
	}
	return since(e.HasDetails() || e.AlertOverride != nil || e.Source != watchlist.Source{}, DetailsReader)
}

func (p *EntryPut) reader() uint16 {
	if p.TermsOnly {
		return max(TermsReader, since(p.Entry.End != watchlist.AlertEnd{}, LifecycleReader))
	}
	if least := entryReader(&p.Entry); least > 1 {
		return least
	}
	if p.Reason != "" {
		return ChangesReader
	}
	if p.Assessment != "" || len(p.Entry.Extensions)+len(p.Entry.Distinct) > 0 {
		return RulesReader
	}
	return 1
}
