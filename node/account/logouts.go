package account

import (
	"encoding/json"
	"io/fs"
	"os"
	"slices"
	"sync"
	"time"

	"vigie/internal/durable"
	"vigie/internal/wait"
	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// PendingLogout is one that this node has accepted, from a person or the identity provider, while the cluster could not take it.
type PendingLogout struct {
	Drop  command.SessionDrop `json:"drop"`
	Actor string              `json:"actor"`
	// Until is when its sessions have ended anyway, in Unix milliseconds.
	Until int64 `json:"until"`
}

// Ends reports whether the logout ends a session.
func (l PendingLogout) Ends(s *watchlist.Session) bool {
	switch {
	case l.Drop.TokenHash != "":
		return s.TokenHash == l.Drop.TokenHash
	case l.Drop.ProviderSignIn != "":
		return l.Drop.Ends(s)
	}
	return s.User == l.Drop.User
}

// Logouts are those that the cluster has still to take. The zero value keeps them in memory alone. It is safe for concurrent use.
type Logouts struct {
	mu      sync.Mutex
	file    string
	pending []PendingLogout
}

// Open reads the logouts of the node's last run from a file, and keeps them there from now on, even if that fails. The file holds ids
// and hashes, none of which opens anything.
func (l *Logouts) Open(file string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.file = file
	content, err := os.ReadFile(file)
	if err != nil {
		return wait.Ignore(err, fs.ErrNotExist)
	}
	return json.Unmarshal(content, &l.pending)
}

// Add keeps a logout. It holds in memory even if the error says that it would not outlast a restart.
func (l *Logouts) Add(logout PendingLogout) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pending = append(l.pending, logout)
	return l.save()
}

// Remove forgets a logout that the cluster has taken.
func (l *Logouts) Remove(logout PendingLogout) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pending = slices.DeleteFunc(l.pending, func(other PendingLogout) bool { return other == logout })
	return l.save()
}

// FindNext returns the oldest logout whose sessions may still be valid.
func (l *Logouts) FindNext(now time.Time) (PendingLogout, bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	count := len(l.pending)
	l.pending = slices.DeleteFunc(l.pending, func(old PendingLogout) bool { return old.Until <= now.UnixMilli() })
	if len(l.pending) < count {
		_ = l.save() // Those that stay in the file are dropped again after a restart.
	}
	if len(l.pending) == 0 {
		return PendingLogout{}, false
	}
	return l.pending[0], true
}

// Ends reports whether one of the logouts ends a session of the cluster.
func (l *Logouts) Ends(s *watchlist.Session) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.pending, func(logout PendingLogout) bool { return logout.Ends(s) })
}

// save needs mu.
func (l *Logouts) save() error {
	if l.file == "" {
		return nil
	}
	content, err := json.Marshal(l.pending)
	if err == nil {
		err = durable.WriteFile(l.file, content, 0o600)
	}
	return wrap.Error(err, "write the pending logouts")
}
