package account

import (
	"context"
	"errors"
	"sync"
	"time"

	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Handover tells the cluster of the sessions that began or ended at this node while it was cut off.
type Handover struct {
	*link
	Authenticator *Authenticator

	mu       sync.Mutex // held while the cluster is told of a session
	failedAt time.Time  // when the cluster last failed to take one; guarded by mu

	// kept wakes Run.
	kept chan struct{}
}

// HandoverPause is how long no session is handed over after the cluster failed to take one, because each try delays somebody's
// request.
const HandoverPause = 15 * time.Second

// SyncSession runs before every request of a known caller. It reports whether the caller's session is still valid.
func (h *Handover) SyncSession(ctx context.Context, who *Identity) bool {
	h.deliverLogout(ctx)
	return !who.Local || h.handOver(ctx, who.TokenHash)
}

// tryLock takes mu if the cluster can be told of a session now, and reports whether it did.
func (h *Handover) tryLock() bool {
	if !h.consensus.Stamp().Connected || !h.mu.TryLock() {
		return false
	}
	if h.now().Sub(h.failedAt).Abs() < HandoverPause {
		h.mu.Unlock()
		return false
	}
	return true
}

// ResumeLogouts takes up the logouts that the node's last run has left in a file.
func (h *Handover) ResumeLogouts(file string) {
	h.logLogoutFault(h.Authenticator.Logouts.Open(file))
}

// KeepLogout ends sessions at this node, until the cluster has dropped them.
func (h *Handover) KeepLogout(logout PendingLogout) {
	h.logLogoutFault(h.Authenticator.Logouts.Add(logout))
	wait.Wake(h.kept)
}

// logLogoutFault only logs, because a bad disk must neither keep a person signed in nor stop the node.
func (h *Handover) logLogoutFault(err error) {
	if err != nil {
		h.log.Error("logouts that the cluster has not taken may not outlast a restart", "event", "logouts_unsaved", "error", err)
	}
}

// logoutPause is the time between two tries to tell the cluster of a logout.
const logoutPause = time.Second

// Run tells the cluster of all logouts without waiting for requests, until ctx ends.
func (h *Handover) Run(ctx context.Context) {
	for {
		var again <-chan time.Time
		if _, isPending := h.Authenticator.Logouts.FindNext(h.now()); isPending {
			again = time.After(logoutPause)
		}
		select {
		case <-ctx.Done():
			return
		case <-h.kept:
		case <-again:
			for ctx.Err() == nil && h.deliverLogout(ctx) {
			}
		}
	}
}

// deliverLogout has the cluster take one logout, and reports whether it did.
func (h *Handover) deliverLogout(ctx context.Context) bool {
	logouts := &h.Authenticator.Logouts
	if _, isPending := logouts.FindNext(h.now()); !isPending || !h.tryLock() {
		return false
	}
	defer h.mu.Unlock()
	logout, isPending := logouts.FindNext(h.now()) // Whoever held mu may have delivered the first.
	if !isPending {
		return false
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readTimeout)
	defer cancel()
	r, err := h.consensus.Propose(ctx, command.New(logout.Actor, logout.Drop))
	if err == nil {
		err = h.consensus.WaitIndex(ctx, r.Index) // Until then the sessions would hold here again.
	}
	if err != nil {
		h.failedAt = h.now()
		return false
	}
	h.logLogoutFault(logouts.Remove(logout))
	return true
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
		_, err := h.accounts.Session(hash)
		return err == nil // handed over by now, or refused
	}
	later := func() bool {
		h.failedAt = h.now()
		return true // it is tried again with a later request
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readTimeout)
	defer cancel()
	if h.consensus.Linearizable(ctx) != nil {
		return later()
	}
	if _, err := h.accounts.Session(hash); err == nil {
		h.Authenticator.Local.Drop(hash) // an earlier try came further than its answer
		return true
	}
	u, err := h.accounts.User(l.User)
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
	r, err := h.consensus.Propose(ctx, command.New(string(l.User), body))
	if err != nil || r.Code == command.OK && h.consensus.WaitIndex(ctx, r.Index) != nil {
		return later()
	}
	h.Authenticator.Local.Drop(hash)
	return r.Code == command.OK
}
