package command

// This file lists the feature levels, oldest first, each with the first release that has it. A cluster reaches a level when all its
// members run a binary whose Level is at least that level. Only then may it write the commands and fields of that level, and apply
// its rules. Level 1 needs no name. A level has one name for each rule that the code asks about, and keeps its number.

// Feature level 2, release 0.1.0.
const (
	// GroupLevel is the feature level that brought Group.
	GroupLevel uint16 = 2
)

// Feature level 3, release 0.1.0.
const (
	// RecordsLevel is the feature level from which entries are kept as they stood when they came up, and verdicts stay counted when
	// their records are deleted.
	RecordsLevel uint16 = 3
	// RulesLevel is the feature level from which entries are held to the rules on extensions and duplicates (L14, L27): before, some
	// member would apply them otherwise.
	RulesLevel uint16 = 3
)

// Feature level 4, release 0.1.0.
const (
	// ChangesLevel is the feature level from which changes of entries are kept with the values before.
	ChangesLevel uint16 = 4
	// FeedsLevel is the feature level from which a feed is served once its whole list is in it, and what proves a partner's records is
	// kept.
	FeedsLevel uint16 = 4
	// GuardsLevel is the feature level from which the state machine itself holds changes of accounts, keys and their maker, calibrations
	// and the action of a record to what people rely on: before, some member would apply them otherwise.
	GuardsLevel uint16 = 4
	// ServicesLevel is the feature level from which accounts belong to services, rules stand between these, and groups of fields are
	// disclosed.
	ServicesLevel uint16 = 4
	// UndoLevel is the feature level from which undoing an import leaves nobody on an owner's list twice.
	UndoLevel uint16 = 4
	// WitnessLevel is the feature level from which a node's audit log counts again after it was changed, also when its first events had
	// been dropped for their age by then, and an incident that a node opens although its clock is ahead.
	WitnessLevel uint16 = 4
)

// Feature level 5, release 0.1.0.
const (
	// RoundsLevel is the feature level from which a verdict that a cut-off post kept from before the record was opened again is late.
	RoundsLevel uint16 = 5
)

// Feature level 6, release 0.1.0.
const (
	// CreationsLevel is the feature level from which an entry tells itself who created it, and an import remembers what it created in
	// one record for each of its commands.
	CreationsLevel uint16 = 6
)

// Feature level 7, release 0.1.0.
const (
	// EpochsLevel is the feature level from which an epoch of the feeds may have any number that is higher than those before it.
	EpochsLevel uint16 = 7
)

// Feature level 8, release 0.2.0.
const (
	// DetailsLevel is the feature level from which entries have parents, warnings, a contact and an alert override, and feeds carry
	// them.
	DetailsLevel uint16 = 8
	// ReencodeLevel is the feature level from which stored photos are re-encoded.
	ReencodeLevel uint16 = 8
	// ReferralsLevel is the feature level from which referrals have attachments, hits record what followed, and a record tells that it
	// is about a reported document.
	ReferralsLevel uint16 = 8
	// TermsLevel is the feature level from which the terms of an entry can change without the rest of it, and short reasons are measured
	// in characters, as the API does, and not in bytes.
	TermsLevel uint16 = 8
	// WebhooksLevel is the feature level from which messages are set aside, and a replaced secret goes on signing.
	WebhooksLevel uint16 = 8
)

// Feature level 9, release 1.0.0.
const (
	// EndingsLevel is the feature level from which verdicts and measures are checked against the entry as it is now, and the second line
	// can agree with an officer's dismissal.
	EndingsLevel uint16 = 9
	// ListsLevel is the feature level from which an entry can belong to an office's list, which older nodes would take for a public one,
	// and from which entries, sharing policies and feeds have objects. From this level a partner's report also gets a place in the order
	// that webhooks follow.
	ListsLevel uint16 = 9
	// RecoveryLevel is the feature level from which all copies of a lost record are merged, a partner's feed is held back after a loss,
	// and the cluster remembers the audit logs of its former members.
	RecoveryLevel uint16 = 9
	// TheftsLevel is the feature level from which the cluster follows up a stolen machine, and a session names its node.
	TheftsLevel uint16 = 9
)

// Feature level 10, release 1.1.0.
const (
	// LifecycleLevel is the feature level from which endings have a kind, verdicts and clearances hold for the identity that was
	// compared, and entries can be merged.
	LifecycleLevel uint16 = 10
)

// Feature level 11, release 1.2.0.
const (
	// StopsLevel is the feature level from which an order is for a stop, a person can have several warrants, and an ending can be
	// corrected.
	StopsLevel uint16 = 11
)

// Feature level 12, release 1.3.0.
const (
	// ChronologyLevel is the feature level from which measures and dismissals count in the order in which they happened, and from which
	// the copies of an audit log carry and mend its gaps.
	ChronologyLevel uint16 = 12
	// CustodyLevel is the feature level from which a measure has details and can be reviewed, and a record says if it is an exercise.
	CustodyLevel uint16 = 12
	// RoutesLevel is the feature level from which partners have the safeguards of edge posts, and a pairing can end and begin again.
	RoutesLevel uint16 = 12
)

// Feature level 13, release 1.4.0.
const (
	// ReversalsLevel is the feature level from which stops and merged entries can be split, the owner says which revision corrected an
	// identity, and one person's word against another's is reviewed.
	ReversalsLevel uint16 = 13
)

// Feature level 14, release 1.5.0.
const (
	// OldestLevel is the lowest feature level at which this release writes, and the level that it expects of posts, homes and
	// partners. Lower levels are only replayed.
	OldestLevel uint16 = 14
	// CasesLevel is the feature level from which orders go by the whole case of a listed person: by the others who are held as him, by
	// the arrest that his owner meant, and by a raised action.
	CasesLevel uint16 = 14
	// RegistersLevel is the feature level from which a report tells that a person has made it, and a found document is remembered
	// after its erasure.
	RegistersLevel uint16 = 14
	// RestoresLevel is the feature level from which a restore marks the decisions that it may have lost, and edge posts return them.
	RestoresLevel uint16 = 14
)

// Feature level 15, release 2.0.0.
const (
	// DismissalsLevel is the feature level from which keys and invitations end with their maker's rights, an account remembers the roles
	// that it has lost, and accounts and keys wait after a restore.
	DismissalsLevel uint16 = 15
	// BackupsLevel is the feature level from which the cluster backs itself up.
	BackupsLevel uint16 = 15
	// FactsLevel is the feature level from which a hold knows of its handover, a person can be known to be free again, stops carry marks,
	// and an object can be sighted.
	FactsLevel uint16 = 15
	// DescriptionLevel is the feature level from which entries have a watchlist.Description.
	DescriptionLevel uint16 = 15
	// PartsLevel is the feature level from which a part of a batch can be undone.
	PartsLevel uint16 = 15
	// ObjectsLevel is the feature level from which an entry may have objects and no person.
	ObjectsLevel uint16 = 15
	// TalliesLevel is the feature level from which searches are counted by service.
	TalliesLevel uint16 = 15
	// SettingsLevel is the feature level from which the cluster stores its settings, and edge posts follow them.
	SettingsLevel uint16 = 15
	// CountryLevel is the feature level from which machines join with a code, a home vouches for its posts, and a gate's key travels to its
	// post.
	CountryLevel uint16 = 15
)
