package account

import (
	"maps"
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
}

// DropLoggedOut drops the sessions that a logout ends.
func (l *LocalSessions) DropLoggedOut(logout PendingLogout) {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.m, func(_ string, s LocalSession) bool { return logout.Ends(&s.Session) })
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
