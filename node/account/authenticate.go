package account

import (
	"context"
	"errors"
	"fmt"
	"time"

	"vigie/watchlist"
)

// Accounts reads the replicated accounts of this node. Methods return
// watchlist.ErrNotFound (wrapped) for an unknown one, don't block on the
// network, and may be called concurrently.
type Accounts interface {
	User(id watchlist.UserID) (watchlist.User, error)
	Session(tokenHash string) (watchlist.Session, error)
	APIKey(id watchlist.KeyID) (watchlist.APIKey, error)
	// IsShutOut reports whether an edge post's home has disabled an account or a key. Unlike a revocation, that can be taken back.
	IsShutOut(id string) bool
}

// maxAhead is how far beyond the node's applied index a session may have been
// stored to be waited for. A token proves nothing until its session is found, so
// an index that no cluster reaches within a second is not believed.
const maxAhead = 1024

// maxPatience bounds the wait for a session that may not exist.
const maxPatience = time.Second

// ErrUnauthenticated: the credential is missing, unknown, expired or revoked.
// Which of them is not told, except by a KeyExpiredError.
var ErrUnauthenticated = errors.New("not authenticated")

// ErrIdle is the ErrUnauthenticated for a session that was not used for too long.
var ErrIdle = fmt.Errorf("the session is idle: %w", ErrUnauthenticated)

// ErrUnconfirmed is the ErrUnauthenticated for the right secret of a key that waits since a restore.
var ErrUnconfirmed = fmt.Errorf("the key is not confirmed: %w", ErrUnauthenticated)

// ErrMakerUnproved is the ErrUnauthenticated for the right secret of a key for whose maker the identity provider has not vouched lately.
var ErrMakerUnproved = fmt.Errorf("the key's maker has not signed in lately: %w", ErrUnauthenticated)

// KeyExpiredError is the ErrUnauthenticated for the right secret of a key that ended At, in Unix milliseconds.
type KeyExpiredError struct{ At int64 }

// Error implements error.
func (*KeyExpiredError) Error() string { return "the key has expired" }

// Unwrap returns ErrUnauthenticated.
func (*KeyExpiredError) Unwrap() error { return ErrUnauthenticated }

// ErrBehind: the session was begun at another node a moment ago, or at this one, which
// has not got so far yet. It is no refusal: the same credential may hold in a second.
var ErrBehind = errors.New("the session has not reached this node")

// Identity is an authenticated principal and what it came with.
type Identity struct {
	watchlist.Principal
	// Machine is true for an API key.
	Machine bool
	// MustChange demands a new password before anything else.
	MustChange bool
	// Templates is watchlist.APIKey.Templates.
	Templates bool
	// TokenHash names the session, "" for a machine.
	TokenHash string
	// Local: the session is one of Authenticator.Local.
	Local bool
	// KeyExpiresAt is watchlist.APIKey.ExpiresAt.
	KeyExpiresAt int64
	// SignedInAt, ExpiresAt and Terms are the session's CreatedAt, ExpiresAt and Terms.
	SignedInAt, ExpiresAt int64
	Terms                 watchlist.SessionTerms
}

// Authenticator turns credentials into identities from this node's accounts.
type Authenticator struct {
	Accounts Accounts
	// Wait returns once the node has applied an index, or when ctx ends. It is
	// called for a session that this node may not have received yet.
	Wait func(ctx context.Context, index uint64) error
	// Patience bounds that wait; default and most is a second.
	Patience time.Duration
	// Applied is the index that the node has applied.
	Applied func() uint64
	// Local are the sessions that this node opened, and Logouts end those that it has ended, while the cluster could not be told.
	Local   LocalSessions
	Logouts Logouts
}

// Authenticate checks a session token or API key at now. It returns
// ErrUnauthenticated (wrapped) when the credential doesn't hold, ErrBehind (wrapped) or
// another error when it can't tell. mayWait is asked once before a wait for a session that the
// node doesn't know yet; false refuses it at once.
func (a *Authenticator) Authenticate(ctx context.Context, credential string, now time.Time, mayWait func() bool) (Identity, error) {
	if k, ok := ParseAPIKeyToken(credential); ok {
		return a.key(k, now)
	}
	if t, ok := ParseSessionToken(credential); ok {
		return a.session(ctx, t, now, mayWait)
	}
	return Identity{}, fmt.Errorf("malformed credential: %w", ErrUnauthenticated)
}

func (a *Authenticator) key(k APIKeyToken, now time.Time) (Identity, error) {
	rec, err := a.Accounts.APIKey(k.ID)
	if errors.Is(err, watchlist.ErrNotFound) {
		return Identity{}, fmt.Errorf("unknown key: %w", ErrUnauthenticated)
	} else if err != nil {
		return Identity{}, fmt.Errorf("read the key: %w", err)
	}
	if !k.Matches(rec.SecretHash) || rec.Revoked || a.Accounts.IsShutOut(string(rec.ID)) {
		return Identity{}, fmt.Errorf("key refused: %w", ErrUnauthenticated)
	}
	if rec.ExpiresAt != 0 && now.UnixMilli() >= rec.ExpiresAt {
		return Identity{}, &KeyExpiredError{At: rec.ExpiresAt}
	}
	if rec.Unconfirmed {
		return Identity{}, ErrUnconfirmed
	}
	return Identity{
		Principal:    watchlist.Principal{ID: string(rec.ID), Name: rec.Label, Role: rec.Role, Post: rec.Post, Authority: rec.Authority},
		Machine:      true,
		Templates:    rec.Templates,
		KeyExpiresAt: rec.ExpiresAt,
	}, nil
}

// awaited waits for the write that stored a session: nil once the node has it,
// watchlist.ErrNotFound when there is nothing to wait for, ErrBehind when it took too long.
func (a *Authenticator) awaited(ctx context.Context, index uint64, mayWait func() bool) error {
	if a.Wait == nil {
		return watchlist.ErrNotFound
	}
	applied := a.Applied()
	if index <= applied || index-applied > maxAhead || !mayWait() {
		return watchlist.ErrNotFound
	}
	patience := maxPatience
	if a.Patience > 0 {
		patience = min(patience, a.Patience)
	}
	wctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if err := a.Wait(wctx, index); err != nil {
		return fmt.Errorf("%w: %w", ErrBehind, err)
	}
	return nil
}

func (a *Authenticator) session(ctx context.Context, t SessionToken, now time.Time, mayWait func() bool) (Identity, error) {
	own, here := a.Local.Get(t.Hash())
	s, err := a.Accounts.Session(t.Hash())
	local := false
	if errors.Is(err, watchlist.ErrNotFound) {
		if here {
			s, err, local = own.Session, nil, true
		} else if err = a.awaited(ctx, t.Index, mayWait); err == nil {
			s, err = a.Accounts.Session(t.Hash())
		}
	}
	if errors.Is(err, watchlist.ErrNotFound) {
		return Identity{}, fmt.Errorf("unknown session: %w", ErrUnauthenticated)
	} else if err != nil {
		return Identity{}, fmt.Errorf("read the session: %w", err)
	}
	if !local && a.Logouts.Ends(&s) {
		return Identity{}, fmt.Errorf("session ended here: %w", ErrUnauthenticated)
	}
	u, err := a.Accounts.User(s.User)
	if errors.Is(err, watchlist.ErrNotFound) {
		return Identity{}, fmt.Errorf("session without account: %w", ErrUnauthenticated)
	} else if err != nil {
		return Identity{}, fmt.Errorf("read the account: %w", err)
	}
	if now.UnixMilli() >= s.ExpiresAt || u.Disabled || u.Unconfirmed {
		return Identity{}, fmt.Errorf("session refused: %w", ErrUnauthenticated)
	}
	return Identity{
		Principal:  watchlist.Principal{ID: string(u.ID), Name: u.Login, Role: u.Role, Post: u.Post, Authority: u.Authority},
		MustChange: u.MustChange,
		TokenHash:  s.TokenHash,
		Local:      local,
		SignedInAt: s.CreatedAt,
		ExpiresAt:  s.ExpiresAt,
		Terms:      s.Terms,
	}, nil
}
