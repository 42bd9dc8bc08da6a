package auth

import (
	"maps"
	"slices"
	"sync"
	"time"

	"vigie/watchlist"
)

// maxLocal is far more than people sit at one post.
const maxLocal = 4096

// LocalSession is one that a node opened while the cluster could not take it, since the node
// was cut off or no disk had room. It holds at that node alone until the cluster has taken it
// over.
type LocalSession struct {
	watchlist.Session
	// Ended: it is the cluster's, and its person has ended it here while the cluster could not be
	// told. This node refuses it until the cluster has dropped it.
	Ended bool
	// PasswordHash is what the password was checked against, "" when none was.
	PasswordHash string
	// Passkey has opened the session, if its ID is set.
	Passkey watchlist.Passkey
}

// LocalSessions are kept in memory: after a restart people sign in again. The zero value is
// ready; it is safe for concurrent use.
type LocalSessions struct {
	mu sync.Mutex
	m  map[string]LocalSession
	// logouts are those that the cluster has still to take.
	logouts []*PendingLogout
}

// PendingLogout reports whether the identity provider has ended a session.
type PendingLogout func(*watchlist.Session) bool

// BeginLogout drops the sessions that this node opened and a logout ends. IsLoggedOut reports the cluster's until done is called.
func (l *LocalSessions) BeginLogout(ends PendingLogout) (done func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.m, func(_ string, s LocalSession) bool { return !s.Ended && ends(&s.Session) })
	l.logouts = append(l.logouts, &ends)
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.logouts = slices.DeleteFunc(l.logouts, func(other *PendingLogout) bool { return other == &ends })
	}
}

// IsLoggedOut reports whether a logout that the cluster has still to take ends one of the cluster's sessions.
func (l *LocalSessions) IsLoggedOut(accounts Accounts, tokenHash string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.logouts) == 0 {
		return false
	}
	s, err := accounts.Session(tokenHash)
	return err == nil && slices.ContainsFunc(l.logouts, func(ends *PendingLogout) bool { return (*ends)(&s) })
}

// Put keeps a session; false when there are too many.
func (l *LocalSessions) Put(s LocalSession, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.m, func(_ string, old LocalSession) bool { return now.UnixMilli() >= old.ExpiresAt })
	if len(l.m) >= maxLocal {
		return false
	}
	if l.m == nil {
		l.m = map[string]LocalSession{}
	}
	l.m[s.TokenHash] = s
	return true
}

// Get gives the session of a token's hash.
func (l *LocalSessions) Get(tokenHash string) (LocalSession, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s, ok := l.m[tokenHash]
	return s, ok
}

// Ended gives one of the sessions that the cluster must still drop.
func (l *LocalSessions) Ended() (LocalSession, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, s := range l.m {
		if s.Ended {
			return s, true
		}
	}
	return LocalSession{}, false
}

// Drop ends a session here, and tells whether there was one.
func (l *LocalSessions) Drop(tokenHash string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	_, ok := l.m[tokenHash]
	delete(l.m, tokenHash)
	return ok
}

// Once remembers what may be used one time only, until it has ended by itself. The zero
// value is ready; it is safe for concurrent use.
type Once struct {
	mu sync.Mutex
	m  map[string]time.Time
}

// First tells whether a key is used for the first time.
func (o *Once) First(key string, ends, now time.Time) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	maps.DeleteFunc(o.m, func(_ string, at time.Time) bool { return !now.Before(at) })
	if _, used := o.m[key]; used {
		return false
	}
	if o.m == nil {
		o.m = map[string]time.Time{}
	}
	o.m[key] = ends
	return true
}
