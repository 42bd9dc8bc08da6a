package backend

import (
	"context"
	"iter"

	"vigie/node/audit/evidence"
	"vigie/node/stop/dossier"
	"vigie/watchlist"
	"vigie/watchlist/sharing"
	"vigie/watchlist/stop/lifecycle"
)

// Services supplies the inter-service policy of this country, whose services share one list.
type Services interface {
	// Between returns the rules, nil for none. It reads memory; the caller changes nothing.
	Between() *sharing.Policy
}

// PasskeyReader reads this node's copy of the passkeys.
type PasskeyReader interface {
	// Passkeys lists those of an account, oldest first; there may be none.
	Passkeys(user watchlist.UserID) ([]watchlist.Passkey, error)
}

// AccountLister lists this node's copy of the accounts.
type AccountLister interface {
	Users() ([]watchlist.User, error)
	APIKeys() ([]watchlist.APIKey, error)
}

// AdjudicationReader reads this node's copy of what people made of candidates.
type AdjudicationReader interface {
	// Adjudication returns watchlist.ErrNotFound for an unknown id.
	Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error)
	Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error)
	// Clearances lists the travellers known to be others than the person of an entry.
	Clearances(entry watchlist.EntryID) ([]watchlist.Clearance, error)
	// HitReports lists those to partners and from them, with acknowledgments.
	HitReports() ([]watchlist.HitReport, error)
}

// Referrals keeps the attachments of referrals, and tells accounts what became of their own referrals.
type Referrals interface {
	// Attach stores an attachment on this node. Errors: watchlist.ValidationError, watchlist.ErrReferralClosed,
	// ErrUpgrading, ErrOverloaded, ErrDiskFull.
	Attach(a *watchlist.Attachment) error
	// Attachment returns the attachment of a record from whichever node holds it, or nil and the reason why not.
	Attachment(ctx context.Context, record *watchlist.Adjudication) (*watchlist.Attachment, watchlist.AttachmentState, error)
	// Referrals answers as soon as the list differs from the one seen, or when the wait or ctx ends. current is false
	// while the link is down.
	List(ctx context.Context, q watchlist.ReferralQuery) (list []watchlist.Referral, current bool, err error)
}

// Webhooks knows the systems outside that are told of the second line's records.
type Webhooks interface {
	Webhooks() ([]watchlist.Webhook, error)
	// TestWebhook sends a message. fault is why it was not taken, "" when it was.
	TestWebhook(ctx context.Context, w *watchlist.Webhook) (fault string, err error)
}

// AuditReader is the audit log of this node.
type AuditReader interface {
	// Read returns at most limit events from number from on (counted from 1).
	Read(from uint64, limit int) ([]watchlist.AuditEvent, error)
	// Count is the number of the last event, 0 for none.
	Count() uint64
	// Verify reads the whole log. Damage is no error.
	Verify() (evidence.LogProof, error)
	// ListEntryEvents returns an entry's events without reading the others.
	ListEntryEvents(ctx context.Context, id watchlist.EntryID, last uint64, limit int) ([]watchlist.AuditEvent, error)
}

// Evidence makes signed archives for an authority. It asks the other nodes, and names those that can't be asked.
type Evidence interface {
	// Dossier is the file on a hit.
	Dossier(ctx context.Context, d dossier.Disclosure) ([]byte, error)
	// Journal is what was done in a time, by the audit logs of all nodes.
	Journal(ctx context.Context, d dossier.JournalDisclosure) ([]byte, error)
	// ReadGaps returns the gaps that a file of evidence states.
	ReadGaps(file []byte) ([]dossier.TrailGap, error)
	// ReadTrail gathers what Evidence.Journal would put into a file.
	ReadTrail(ctx context.Context, d dossier.JournalDisclosure) (dossier.TrailPage, error)
	// NameActor returns the login, key label or node name for an id of the log, or "" if it is unknown.
	NameActor(id string) string
	// CheckFile keeps nothing of the file. A bad file is a result, and no error.
	CheckFile(ctx context.Context, file []byte) (dossier.FileCheck, error)
}

// Handovers prepares a hit for the people who decide on it and for those who take the person over.
type Handovers interface {
	// Compare sets a traveller beside an entry, field by field.
	Compare(t *watchlist.Traveller, e *watchlist.Entry) []watchlist.FieldComparison
	// MakePage returns the handover page as HTML.
	MakePage(ctx context.Context, h dossier.HandoverRequest) ([]byte, error)
}

// CaseReader reads this node's copy of what has a deadline by law.
type CaseReader interface {
	// Case returns watchlist.ErrNotFound for an unknown id.
	Case(id watchlist.CaseID) (watchlist.Case, error)
	Cases() ([]watchlist.Case, error)
	// Canaries lists the entries that nobody has business with.
	Canaries() ([]watchlist.Canary, error)
}

// Statistician counts what the nodes' audit logs hold.
type Statistician interface {
	// Searches returns the counts per month and post up to now, of every node that can be reached, among them those of verdicts
	// whose records are deleted. A month and post may come several times.
	Searches(ctx context.Context) ([]watchlist.Tally, []evidence.Counted, error)
}

// ActivityCounter counts the recent searches of all members. It is cheap enough to be polled.
type ActivityCounter interface {
	// CountActivity counts from the full hour since on, in Unix milliseconds.
	CountActivity(ctx context.Context, since int64) ([]evidence.NodeActivity, error)
}

// AlertNotes reads what this node knows of alerts beside their entries.
type AlertNotes interface {
	// AlertEnd returns how an erased entry or a deleted copy ended, or the zero value if nobody said.
	AlertEnd(id watchlist.EntryID) (watchlist.AlertEnd, error)
	// Arrests and Clearances list those on an entry, or on all entries if entry is "".
	Arrests(entry watchlist.EntryID) ([]watchlist.Arrest, error)
	Clearances(entry watchlist.EntryID) ([]watchlist.Clearance, error)
	// IsEndUnconfirmed says whether a partner has said that its entry has ended.
	IsEndUnconfirmed(watchlist.EntryID) (bool, error)
	// Relistings returns one note for each entry whose person the owner must list again.
	Relistings(now int64) ([]lifecycle.RuledOut, error)
	// ErasedOwner returns the service that owned an erased entry, or "" if that is not known.
	ErasedOwner(id watchlist.EntryID) (string, error)
	// These iterate from the newest on, over at least: the arrests whose entry is neither withdrawn nor gone, the reports on which
	// somebody was kept, the reports with a clearance, and this country's clearances.
	StandingArrests() iter.Seq2[watchlist.Arrest, error]
	StoppingReports() iter.Seq2[watchlist.HitReport, error]
	ClearingReports() iter.Seq2[watchlist.HitReport, error]
	NewestClearances() iter.Seq2[watchlist.Clearance, error]
	// ReportsOn iterates over the reports on an entry, the newest first.
	ReportsOn(watchlist.EntryID) iter.Seq2[watchlist.HitReport, error]
}

// Corrections stores the second line's corrections of referred travellers.
type Corrections interface {
	// Correct has the errors of Referrals.Attach, and watchlist.ErrMemberAway.
	Correct(ctx context.Context, record *watchlist.Adjudication, c watchlist.Correction) error
}

// EditionNotes reads what the next edition of a list must know beside the entries.
type EditionNotes interface {
	// TakenOff returns the digests of erased entries, and their key.
	TakenOff() (all []watchlist.TakenOff, key []byte, err error)
	// MergedParts lists the parts of a merged entry, or of all merged entries if into is "".
	MergedParts(into watchlist.EntryID) ([]watchlist.MergedPart, error)
	// ListSources returns what the named lists of all owners remember.
	ListSources() ([]watchlist.ListSource, error)
	// Batches lists the past imports.
	Batches() ([]watchlist.Batch, error)
	// SentVersions says what lists and programs have last sent.
	SentVersions(item watchlist.EntryID) ([]watchlist.SentVersion, error)
}

// RecordReader reads records of the second line.
type RecordReader interface {
	// Adjudication returns watchlist.ErrNotFound for an unknown id.
	Adjudication(id watchlist.AdjudicationID) (watchlist.Adjudication, error)
	Adjudications(q watchlist.AdjudicationQuery) ([]watchlist.Adjudication, error)
}

// LocalRecords reads the records as this node knows them: with the findings of audit events that the cluster has not got yet.
type LocalRecords interface {
	RecordReader
	// FindOrOpen returns the record of an encounter, or a new one that is not stored.
	FindOrOpen(e *watchlist.Encounter) (watchlist.Adjudication, error)
	IsEdgePost() bool
	// DecidesAlone reports whether verdicts and measures may take effect here before the cluster has them.
	DecidesAlone() bool
	// IsAppointed reports whether an account with a role of the second line counts as such.
	IsAppointed(account string) bool
	// FindLogin returns the login of an account of the home or of an edge post, or "".
	FindLogin(account string) string
	// Arrests lists the arrests on an entry, with those that have not left this node yet.
	Arrests(watchlist.EntryID) ([]watchlist.Arrest, error)
	// ListLosses says what damaged files may have cost.
	ListLosses() []watchlist.Loss
	// IsRemoved says whether this node is an edge post that its home has removed.
	IsRemoved() bool
	// Holds lists who is held as a person, with what this node has recorded since it last reached its cluster.
	Holds(person watchlist.EntryID) ([]watchlist.Hold, error)
}

// FactorRules knows of which roles other machines demand two factors.
type FactorRules interface {
	// ListTwoFactorRoles returns the roles that the members name, and those that an edge post's home names.
	ListTwoFactorRoles() (ofMembers, ofHome []watchlist.Role, err error)
}
