package watchlist

import (
	"slices"
	"strings"
)

// Role is what an account may do; permissions per role are in the API contract.
type Role string

// The roles.
const (
	RoleOfficer       Role = "officer"
	RoleSupervisor    Role = "supervisor"
	RoleAdministrator Role = "administrator"
	RolePartner       Role = "partner"
	RoleAuditor       Role = "auditor"
	RoleNode          Role = "node"
	// RoleKeeper keeps the list of one service, and manages no accounts or machines.
	RoleKeeper Role = "keeper"
)

// User is the account of one person. Login is unique, lower case.
type User struct {
	ID    UserID `json:"id" cbor:"1,keyasint"`
	Login string `json:"login" cbor:"2,keyasint"`
	Role  Role   `json:"role" cbor:"3,keyasint"`
	// PasswordHash is an argon2id hash in PHC string form, "" for an account of Provider.
	PasswordHash string `json:"-" cbor:"4,keyasint"`
	Disabled     bool   `json:"disabled" cbor:"5,keyasint,omitempty"`
	// Post is the border post of an officer, "" for none.
	Post      string `json:"post,omitempty" cbor:"6,keyasint,omitempty"`
	CreatedAt int64  `json:"created_at" cbor:"7,keyasint"`
	// MustChange asks for a new password at the next sign-in.
	MustChange bool `json:"must_change,omitempty" cbor:"8,keyasint,omitempty"`
	// Authority is the service of the country that the person works for, "" for the one
	// that runs the cluster.
	Authority string `json:"authority,omitempty" cbor:"9,keyasint,omitempty"`
	// Provider is the issuer of the identity provider that the account comes from, "" for
	// an account that was made here. Role, Post and Authority are then what it said last.
	Provider string `json:"provider,omitempty" cbor:"10,keyasint,omitempty"`
	// ProvedAt is when the provider last vouched for the person, Unix milliseconds.
	ProvedAt int64 `json:"proved_at,omitempty" cbor:"11,keyasint,omitempty"`
	// Revision counts the changes from 1; Apply sets it. A change carries the one that it
	// starts from, and is refused when there is a newer one.
	Revision uint64 `json:"revision,omitempty" cbor:"12,keyasint,omitempty"`
	// DisabledAt is when the account was disabled, stamped Unix milliseconds, 0 while it is
	// not; Apply sets it.
	DisabledAt int64 `json:"disabled_at,omitempty" cbor:"13,keyasint,omitempty"`
	// StopLiftedAt is when an administrator last lifted a stop, stamped Unix milliseconds: what
	// the account did until then counts towards no limit. Apply sets it.
	StopLiftedAt int64 `json:"stop_lifted_at,omitempty" cbor:"14,keyasint,omitempty"`
	// PasswordExposed tells that a stolen node holds the hash of the present password. Apply sets it.
	PasswordExposed bool `json:"password_exposed,omitempty" cbor:"15,keyasint,omitempty"`
	// RenewedBySheet identifies the staff sheet that last renewed the password, so that it does so once. It needs feature level 11.
	RenewedBySheet string `json:"-" cbor:"47,keyasint,omitempty"`
	// FullName is how the handover page and the files for a court name the person, or "". It needs feature level 11.
	FullName string `json:"full_name,omitempty" cbor:"16,keyasint,omitempty"`
	// Posting says which edge posts may have the password. With it, PasswordHash may be "": no password opens the account here.
	Posting Posting `json:"-" cbor:"17,keyasint,omitzero"`
	// LastSignInAt is when the person last signed in at this cluster, in Unix milliseconds, or 0. Apply sets it from feature level 11 on,
	// and leaves Revision alone.
	LastSignInAt int64 `json:"last_sign_in_at,omitempty" cbor:"30,keyasint,omitempty"`
	// LostRoles has the roles that the account has had to give up, separated by spaces. Apply sets it from feature level 15 on.
	LostRoles string `json:"-" cbor:"18,keyasint,omitempty"`
	// Unconfirmed tells that a restore has brought the account back, and that it opens nothing until somebody confirms it. Apply sets
	// it, and a change can only clear it.
	Unconfirmed bool `json:"unconfirmed,omitempty" cbor:"19,keyasint,omitempty"`
}

// HasLost reports whether the account has had to give up a role, even if it has that role again.
func (u *User) HasLost(role Role) bool {
	return role != "" && slices.Contains(strings.Split(u.LostRoles, " "), string(role))
}

// KeepAccount is how long a disabled account, or a key that no longer works, is kept, in
// milliseconds: as long as records of what it did.
const KeepAccount = KeepHit

// Administers reports whether the account can administer the cluster: those of other services
// keep their own entries alone.
func (u *User) Administers() bool {
	return u.Role == RoleAdministrator && !u.Disabled && u.Authority == ""
}

// Session is one signed-in browser or terminal. Only the hash of its token is
// kept.
type Session struct {
	// TokenHash is the SHA-256 of the opaque token, hexadecimal.
	TokenHash string `json:"-" cbor:"1,keyasint"`
	User      UserID `json:"user" cbor:"2,keyasint"`
	CreatedAt int64  `json:"created_at" cbor:"3,keyasint"`
	// ExpiresAt is Unix milliseconds; enforced locally.
	ExpiresAt int64 `json:"expires_at" cbor:"4,keyasint"`
	// Node is where the person signed in, or "" if that is not known.
	Node NodeID `json:"node,omitempty" cbor:"5,keyasint,omitempty"`
	// Terms is zero before feature level 11.
	Terms SessionTerms `json:"-" cbor:"6,keyasint,omitzero"`
	// ProviderSignIn is the SHA-256 of the identity provider's id of this sign-in, or NoProviderSignIn. It is "" if that is not known.
	ProviderSignIn string `json:"-" cbor:"7,keyasint,omitempty"`
}

// NoProviderSignIn is the Session.ProviderSignIn of a provider's account that was opened with a passkey.
const NoProviderSignIn = "none"

// SessionTerms says what may end a session before its time. The session carries them, so that all nodes judge it alike.
type SessionTerms struct {
	// IdleLimit is how long the session may go unused, in milliseconds, or 0 for no limit.
	IdleLimit int64 `cbor:"1,keyasint,omitempty"`
	// ActiveAt is the last use that the cluster knows of, in Unix milliseconds.
	ActiveAt int64 `cbor:"2,keyasint,omitempty"`
	// IsScreen marks a console's session, whose locked screen goes on announcing referrals and releases.
	IsScreen bool `cbor:"3,keyasint,omitempty"`
	// HasOneFactor tells that the sign-in would not do for a role that needs two factors.
	HasOneFactor bool `cbor:"4,keyasint,omitempty"`
}

// APIKey is the credential of a machine. Only the hash of its secret is kept.
type APIKey struct {
	ID         KeyID  `json:"id" cbor:"1,keyasint"`
	SecretHash string `json:"-" cbor:"2,keyasint"`
	Role       Role   `json:"role" cbor:"3,keyasint"`
	Label      string `json:"label" cbor:"4,keyasint"`
	Post       string `json:"post,omitempty" cbor:"5,keyasint,omitempty"`
	CreatedAt  int64  `json:"created_at" cbor:"6,keyasint"`
	// ExpiresAt is Unix milliseconds, 0 for never.
	ExpiresAt int64 `json:"expires_at,omitempty" cbor:"7,keyasint,omitempty"`
	Revoked   bool  `json:"revoked,omitempty" cbor:"8,keyasint,omitempty"`
	// Authority is as in User.
	Authority string `json:"authority,omitempty" cbor:"9,keyasint,omitempty"`
	// By is the principal who made the key, and answers for it; Apply sets it.
	By string `json:"by,omitempty" cbor:"12,keyasint,omitempty"`
	// RevokedAt is when it was revoked, stamped Unix milliseconds, 0 while it is not;
	// Apply sets it.
	RevokedAt int64 `json:"revoked_at,omitempty" cbor:"13,keyasint,omitempty"`
	// Templates lets an officer's machine search by face templates that it computed.
	Templates bool `json:"templates,omitempty" cbor:"14,keyasint,omitempty"`
	// Unconfirmed is as in User, except that no change clears it.
	Unconfirmed bool `json:"unconfirmed,omitempty" cbor:"15,keyasint,omitempty"`
	// FromHome marks an edge post's copy of a key that its home keeps. It needs feature level 15.
	FromHome bool `json:"-" cbor:"16,keyasint,omitempty"`
}

// IsKeyOf reports whether the key travels to an edge post. Like staff, only those of the first and the second line do.
func (k *APIKey) IsKeyOf(post string) bool {
	return (k.Role == RoleOfficer || k.Role == RoleSupervisor) && k.Post != "" && SameOffice(k.Post, post)
}

// EndsWithMaker reports whether the key is revoked once the person behind it no longer administers. Only the keys go on that can
// neither read nor change the list or the accounts: those of gates and of monitoring.
func (k *APIKey) EndsWithMaker() bool {
	return k.Role != RoleOfficer && k.Role != RoleNode && k.Role != RolePartner
}

// Principal is who makes a request, after authentication.
type Principal struct {
	// ID is a UserID, a KeyID, or "local" for the node's own operator.
	ID   string
	Name string
	Role Role
	Post string
	// Authority is as in User.
	Authority string
}

// NodeRole says how a node takes part in the cluster.
type NodeRole string

// The node roles. A voter counts for the quorum, a nonvoter only receives.
const (
	NodeVoter    NodeRole = "voter"
	NodeNonvoter NodeRole = "nonvoter"
)

// Member is the replicated record of one node.
type Member struct {
	ID   NodeID   `json:"id" cbor:"1,keyasint"`
	Name string   `json:"name" cbor:"2,keyasint"`
	Role NodeRole `json:"role" cbor:"3,keyasint"`
	// ClusterAddr and APIAddr are host:port as other nodes reach them.
	ClusterAddr string `json:"cluster_addr" cbor:"4,keyasint"`
	APIAddr     string `json:"api_addr" cbor:"5,keyasint"`
	// SPKI is the hexadecimal SHA-256 of the node key's public part; a peer
	// with another key is refused.
	SPKI     string `json:"spki" cbor:"6,keyasint"`
	JoinedAt int64  `json:"joined_at" cbor:"7,keyasint"`
	// NextSPKI is a second key that counts as the node's while it replaces its own, "" for
	// none.
	NextSPKI string `json:"next_spki,omitempty" cbor:"8,keyasint,omitempty"`
	// Trusts and Issuer are what the node last said while the cluster's authority was being
	// replaced: the newest one that it accepts, and the one of its own certificate; the
	// hexadecimal SHA-256 of their certificates, "" for never.
	Trusts string `json:"trusts,omitempty" cbor:"9,keyasint,omitempty"`
	Issuer string `json:"issuer,omitempty" cbor:"10,keyasint,omitempty"`
}

// Pinned reports whether a key, as in SPKI, counts as the node's.
func (m *Member) Pinned(spki string) bool {
	return spki != "" && (spki == m.SPKI || spki == m.NextSPKI)
}
