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
	return max(kinds[b.Kind()].reader, fieldsReader(b), since(needsReversals(b), ReversalsReader))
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

func contactsReader(contacts *[]watchlist.PostContact) uint16 {
	if contacts == nil {
		return 1
	}
	hasSetup := func(c watchlist.PostContact) bool { return c.State.Setup != watchlist.PostSetup{} }
	return max(StopsReader, since(slices.ContainsFunc(*contacts, hasSetup), PostSetupReader))
}

func sessionReader(s *watchlist.Session) uint16 {
	return max(since(s.Node != "", TheftsReader), since(s.Terms != watchlist.SessionTerms{}, StopsReader))
}

// since is the version that a body needs when it has something new in it.
func since(has bool, version uint16) uint16 {
	if has {
		return version
	}
	return 1
}

// RulesReader is the reader version from which on entries are held to the rules on
// extensions and duplicates (L14, L27): before, some member would apply them otherwise.
const RulesReader uint16 = 3

// RecordsReader is the reader version from which on entries are kept as they stood when
// they came up, and verdicts stay counted when their records are deleted.
const RecordsReader uint16 = 3

// FeedsReader is the reader version from which on a feed is served once its whole list is
// in it, and what proves a partner's records is kept.
const FeedsReader uint16 = 4

// PhotosReader is the reader version from which on photos come back after a loss, and feeds
// forget what their recipients have.
const PhotosReader uint16 = 5

// GuardsReader is the reader version from which on the state machine itself holds changes of
// accounts, keys and their maker, calibrations and the action of a record to what people
// rely on: before, some member would apply them otherwise.
const GuardsReader uint16 = 4

const (
	// UndoReader is the reader version from which on undoing an import leaves nobody on an
	// owner's list twice.
	UndoReader uint16 = 4
	// WitnessReader is the one from which on a node's audit log counts again after it was
	// changed, also when its first events had been dropped for their age by then, and an
	// incident that a node opens although its clock is ahead.
	WitnessReader uint16 = 4
	// OrdersReader is the one from which on an edge post keeps what its home says of face
	// search apart from its own switch.
	OrdersReader uint16 = 4
	// ChangesReader is the one from which on changes of entries are kept with the values
	// before.
	ChangesReader uint16 = 4
)

// AccessReader is the reader version from which on accounts have passkeys, or come from an
// identity provider, and from which on the cluster key is replaced.
const AccessReader uint16 = 4

// RoundsReader is the reader version from which on a verdict that a cut-off post kept from
// before the record was opened again is late.
const RoundsReader uint16 = 5

// CreationsReader is the reader version from which on an entry tells itself who created it, and
// an import remembers what it created in one record for each of its commands.
const CreationsReader uint16 = 6

// DetailsReader is the reader version from which on entries have parents, warnings, a contact
// and an alert override, and feeds carry them.
const DetailsReader uint16 = 8

// LiftReader is the reader version from which on an administrator can lift the stop of an account.
const LiftReader uint16 = 8

// ReferralsReader is the reader version from which on referrals have attachments, hits record what
// followed, and a record tells that it is about a reported document.
const ReferralsReader uint16 = 8

// ExportsReader is the reader version from which on a case can be the notice of an export.
const ExportsReader uint16 = 8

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

// ListsReader is the feature level from which an entry can belong to an office's list, which older nodes would take for a public
// one, and from which entries, sharing policies and feeds have objects.
const ListsReader uint16 = 9

// TermsReader is the reader version from which on the terms of an entry can change without the rest of it, and short
// reasons are measured in characters, as the API does, and not in bytes.
const TermsReader uint16 = 8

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

// AuthorityReader is the reader version from which on nodes replace their TLS keys, and the
// cluster its authority.
const AuthorityReader uint16 = 5

// EpochsReader is the reader version from which on an epoch of the feeds may have any number
// that is higher than those before it.
const EpochsReader uint16 = 7

// ChronologyReader is the feature level from which measures and dismissals count in the order in which they happened, and from which
// the copies of an audit log carry and mend its gaps.
const ChronologyReader uint16 = 12

// RoutesReader is the feature level from which partners have the safeguards of edge posts, and a pairing can end and begin again.
const RoutesReader uint16 = 12

// KeepersReader is the feature level from which there are list keepers, and entries have the references of a program.
const KeepersReader uint16 = 12

// PostSetupReader is the feature level from which a home records how its edge posts are set up.
const PostSetupReader uint16 = 12

// ReversalsReader is the feature level from which stops and merged entries can be split, the owner says which revision corrected an
// identity, and one person's word against another's is reviewed.
const ReversalsReader uint16 = 13
