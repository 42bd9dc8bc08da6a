package command

import "vigie/watchlist"

// Op says what an EntryPut does, for the audit and for the precondition.
type Op string

// The operations of EntryPut.
const (
	OpCreate     Op = "create"
	OpReplace    Op = "replace"
	OpPatch      Op = "patch"
	OpWithdraw   Op = "withdraw"
	OpFaceAdd    Op = "face_add"
	OpFaceRemove Op = "face_remove"
)

// Envelope is one replicated command.
type Envelope struct {
	// Format is the version of the body's encoding, MinLevel the oldest
	// feature level that may apply it.
	Format   uint16 `cbor:"1,keyasint"`
	MinLevel uint16 `cbor:"2,keyasint"`
	Kind     Kind   `cbor:"3,keyasint"`
	// Time is stamped by the leader: Unix milliseconds, never falling.
	Time int64 `cbor:"4,keyasint"`
	// Actor is the principal's id.
	Actor string `cbor:"5,keyasint"`
	// IdemKey is the client's idempotency key, "" for none; it is scoped by
	// Actor and kept 24 hours of stamped time. IdemHash is the SHA-256 of the
	// client's request: the same key with another hash is refused.
	IdemKey  string `cbor:"6,keyasint,omitempty"`
	IdemHash []byte `cbor:"7,keyasint,omitempty"`
	Body     Body   `cbor:"-"`
	// Raw is the encoded body.
	Raw []byte `cbor:"8,keyasint"`
}

// Body is the payload of a command: one of the structs that kinds.go lists. Encode refuses any other value.
type Body any

// EntryPut writes one whole entry if the stored revision is IfRevision (0: the
// entry must not exist). Apply sets Revision, CreatedAt, UpdatedAt, Extensions
// and the AddedAt of new faces.
type EntryPut struct {
	Op         Op              `cbor:"1,keyasint"`
	Entry      watchlist.Entry `cbor:"2,keyasint"`
	IfRevision uint64          `cbor:"3,keyasint"`
	// Assessment is what a later review or end date rests on; Apply keeps it in
	// Entry.Extensions, which a command leaves empty.
	Assessment string `cbor:"4,keyasint,omitempty"`
	// Reason is why somebody changed the entry, for its history.
	Reason string `cbor:"5,keyasint,omitempty"`
	// TermsOnly says that Entry holds only id, origin and terms (see Entry.WithTerms), and that the rest stays as it is
	// stored. Such a command is small however large the entry is.
	TermsOnly bool `cbor:"6,keyasint,omitempty"`
}

// KeepTermsOnly returns p without the part of its entry that TermsOnly leaves as it is stored.
func (p EntryPut) KeepTermsOnly() EntryPut {
	p.Entry, p.TermsOnly = *new(watchlist.Entry).WithTerms(&p.Entry), true
	return p
}

// EntryBatch writes entries of one import batch; each item stands alone.
// Several commands may carry the same Batch.
type EntryBatch struct {
	Batch watchlist.BatchID `cbor:"1,keyasint"`
	Label string            `cbor:"2,keyasint"`
	Items []EntryPut        `cbor:"3,keyasint"`
}

// BatchUndo withdraws the entries that a batch created and puts back the
// earlier version of those it changed, unless they were changed since.
type BatchUndo struct {
	Batch  watchlist.BatchID `cbor:"1,keyasint"`
	Reason string            `cbor:"2,keyasint"`
}

// UserPut creates or replaces an account. Create demands that the login is free; a change
// demands that User.Revision is the stored one (Conflict), and that an administrator who
// can sign in is left (LastAdministrator). The sessions of an account end when it is
// disabled, and when its password changes.
type UserPut struct {
	User   watchlist.User `cbor:"1,keyasint"`
	Create bool           `cbor:"2,keyasint"`
}

// SessionPut stores a session. Account is the revision of the account whose password was
// checked: with another one no session begins (Conflict). 0 asks nothing.
type SessionPut struct {
	Session watchlist.Session `cbor:"1,keyasint"`
	Account uint64            `cbor:"2,keyasint,omitempty"`
}

// SessionDrop ends a session. Without TokenHash it ends those that may have begun with ProviderSignIn, or else every session of User.
type SessionDrop struct {
	TokenHash string           `cbor:"1,keyasint"`
	User      watchlist.UserID `cbor:"2,keyasint"`
	// ProviderSignIn is set from feature level 14 on. With it, User may be "".
	ProviderSignIn string `cbor:"3,keyasint,omitempty"`
}

// APIKeyPut creates or replaces an API key; revoking puts it with Revoked set.
type APIKeyPut struct {
	Key watchlist.APIKey `cbor:"1,keyasint"`
}

// MemberPut records a node.
type MemberPut struct {
	Member watchlist.Member `cbor:"1,keyasint"`
}

// MemberDrop removes a node's record; its certificate is refused from then on.
type MemberDrop struct {
	ID watchlist.NodeID `cbor:"1,keyasint"`
}

// TokenPut registers a single-use join token by the SHA-256 of its secret.
type TokenPut struct {
	Hash      []byte             `cbor:"1,keyasint"`
	Role      watchlist.NodeRole `cbor:"2,keyasint"`
	ExpiresAt int64              `cbor:"3,keyasint"`
	// Sealed makes this the record of a join code instead: the file that the code opens, under the code's name in Hash. Such a record has
	// no Role, and so admits nobody. It needs feature level 15.
	Sealed []byte `cbor:"4,keyasint,omitempty"`
}

// TokenBurn uses a join token and records the node that it admits, in one step.
type TokenBurn struct {
	Hash   []byte           `cbor:"1,keyasint"`
	Member watchlist.Member `cbor:"2,keyasint"`
}

// ClusterSetup is the first command of a cluster: its id, its origin and its
// certificate authority (the key sealed under the cluster key).
type ClusterSetup struct {
	ClusterID string           `cbor:"1,keyasint"`
	Origin    watchlist.Origin `cbor:"2,keyasint"`
	CACert    []byte           `cbor:"3,keyasint"`
	CAKey     []byte           `cbor:"4,keyasint"`

	// What follows is set by AuthorityPut and AuthorityDrop alone. NextCert and NextKey are
	// the authority that is to take the place of the other one, Absent the members that are
	// not waited for.
	NextCert []byte             `cbor:"5,keyasint,omitempty"`
	NextKey  []byte             `cbor:"6,keyasint,omitempty"`
	Absent   []watchlist.NodeID `cbor:"7,keyasint,omitempty"`
	// FormerKey is the key of the authority that was replaced at ChangedAt, stamped Unix
	// milliseconds: what was derived from it counts for a while.
	FormerKey []byte `cbor:"8,keyasint,omitempty"`
	ChangedAt int64  `cbor:"9,keyasint,omitempty"`
}

// CalibrationPut puts a calibration in force if the one in force is IfVersion
// ("": none was recorded). The file travels as a blob: it is on a majority of
// the voters before the command is proposed.
type CalibrationPut struct {
	// Version, Model, File, Reason and Shipped are as in
	// watchlist.CalibrationDecision.
	Version   string           `cbor:"1,keyasint"`
	Model     string           `cbor:"2,keyasint"`
	File      watchlist.BlobID `cbor:"3,keyasint"`
	IfVersion string           `cbor:"4,keyasint"`
	Reason    string           `cbor:"5,keyasint"`
	Shipped   bool             `cbor:"6,keyasint,omitempty"`
}
