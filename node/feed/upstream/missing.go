package upstream

import (
	"errors"
	"sync"
	"time"

	"vigie/watchlist"
)

// minBackoff and maxBackoff bound how long an edge post waits before asking again for a file that its home lacks. Each
// request costs the link a new connection.
const (
	minBackoff = 30 * time.Second
	maxBackoff = time.Hour
)

// missingFiles remembers the files that an edge post's home reported as missing.
type missingFiles struct {
	mu    sync.Mutex
	files map[watchlist.BlobID]missingFile // guarded by mu
}

type missingFile struct {
	wait  time.Duration
	until time.Time
}

// fetch calls ask, unless the home recently reported the file as missing. The wait doubles with each such report.
func (l *missingFiles) fetch(id watchlist.BlobID, now time.Time, ask func() ([]byte, int, error)) ([]byte, int, error) {
	l.mu.Lock()
	x := l.files[id]
	l.mu.Unlock()
	if now.Before(x.until) {
		return nil, 0, watchlist.ErrNotFound
	}
	b, size, err := ask()
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case err == nil:
		delete(l.files, id)
	case errors.Is(err, watchlist.ErrNotFound):
		if l.files == nil {
			l.files = map[watchlist.BlobID]missingFile{}
		}
		x.wait = min(max(2*x.wait, minBackoff), maxBackoff)
		x.until = now.Add(x.wait)
		l.files[id] = x
	}
	return b, size, err
}

// retryNow ends the wait for a file, because somebody wants to see the photo.
func (l *missingFiles) retryNow(id watchlist.BlobID) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if x, ok := l.files[id]; ok {
		x.until = time.Time{}
		l.files[id] = x
	}
}
