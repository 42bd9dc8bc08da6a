package galleries

import "sync"

// refCount counts the running searches in a space. It is safe for concurrent use.
type refCount struct {
	mu   sync.Mutex
	n    int
	idle chan struct{} // idle is set by close, and closed when the last search has ended.
}

// acquire counts one more search, and reports false if the space is closed to new searches.
func (u *refCount) acquire() bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.idle != nil {
		return false
	}
	u.n++
	return true
}

func (u *refCount) release() {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.n--; u.n == 0 && u.idle != nil {
		close(u.idle)
	}
}

// close admits no more searches, and returns a channel that is closed when the last search has ended. Call close at
// most once.
func (u *refCount) close() <-chan struct{} {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.idle = make(chan struct{})
	if u.n == 0 {
		close(u.idle)
	}
	return u.idle
}
