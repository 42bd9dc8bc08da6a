package accounts

import (
	"context"
	"errors"
	"sync"
	"time"

	"vigie/api/auth"
	"vigie/api/internal/request"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Handover tells the cluster of the sessions that began or ended at this node while it was cut off.
type Handover struct {
	*request.Env
	Authenticator *auth.Authenticator
	Accounts      auth.Accounts

	mu       sync.Mutex // held while the cluster is told of a session
	failedAt time.Time  // when the cluster last failed to take one; guarded by mu
}

// HandoverPause is how long no session is handed over after the cluster failed to take one, because each try delays somebody's
// request.
const HandoverPause = 15 * time.Second

// SyncSession runs before every request of a known caller. It reports whether the caller's session is still valid.
func (h *Handover) SyncSession(ctx context.Context, who *auth.Identity) bool {
	h.dropEnded(ctx)
	if who.Local {
		return h.handOver(ctx, who.TokenHash)
	}
	return who.Machine || !h.Authenticator.Local.IsLoggedOut(h.Accounts, who.TokenHash)
}

// tryLock takes mu if the cluster can be told of a session now, and reports whether it did.
func (h *Handover) tryLock() bool {
	if !h.Consistency.Stamp().Connected || !h.mu.TryLock() {
		return false
	}
	if h.Now().Sub(h.failedAt).Abs() < HandoverPause {
		h.mu.Unlock()
		return false
	}
	return true
}

// dropEnded has the cluster drop one session that was ended here while the node was cut off.
func (h *Handover) dropEnded(ctx context.Context) {
	l, ok := h.Authenticator.Local.Ended()
	if !ok || !h.tryLock() {
		return
	}
	defer h.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), h.ReadTimeout)
	defer cancel()
	r, err := h.Writer.Propose(ctx, command.New(string(l.User), command.SessionDrop{TokenHash: l.TokenHash}))
	if err == nil {
		err = h.Consistency.WaitIndex(ctx, r.Index) // until then it would hold here again
	}
	if err != nil {
		h.failedAt = h.Now()
		return
	}
	h.Authenticator.Local.Drop(l.TokenHash)
}

// handOver returns the cluster a session that this node opened by itself, if the cluster is reachable and the account and its
// credentials are unchanged. It reports whether the session is still valid.
func (h *Handover) handOver(ctx context.Context, hash string) bool {
	if !h.tryLock() {
		return true // not yet
	}
	defer h.mu.Unlock()
	l, ok := h.Authenticator.Local.Get(hash)
	if !ok {
		_, err := h.Accounts.Session(hash)
		return err == nil // handed over by now, or refused
	}
	later := func() bool {
		h.failedAt = h.Now()
		return true // it is tried again with a later request
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), h.ReadTimeout)
	defer cancel()
	if h.Consistency.Linearizable(ctx) != nil {
		return later()
	}
	if _, err := h.Accounts.Session(hash); err == nil {
		h.Authenticator.Local.Drop(hash) // an earlier try came further than its answer
		return true
	}
	u, err := h.Accounts.User(l.User)
	if errors.Is(err, watchlist.ErrNotFound) || err == nil && (u.Disabled || l.PasswordHash != "" && l.PasswordHash != u.PasswordHash) {
		h.Authenticator.Local.Drop(hash)
		return false
	}
	if err != nil {
		return true
	}
	var body command.Body = command.SessionPut{Session: l.Session, Account: u.Revision}
	if l.Passkey.ID != nil {
		body = command.PasskeyUse{ID: l.Passkey.ID, Counter: l.Passkey.Counter, Session: l.Session, Account: u.Revision}
	}
	r, err := h.Writer.Propose(ctx, command.New(string(l.User), body))
	if err != nil || r.Code == command.OK && h.Consistency.WaitIndex(ctx, r.Index) != nil {
		return later()
	}
	h.Authenticator.Local.Drop(hash)
	return r.Code == command.OK
}
