package repair

import (
	"context"
	"fmt"
	"sync"

	"vigie/internal/wait"
)

// listing is the manifest that a state is fetched by. While it is open, one goroutine makes
// it grow; the others ask for names.
type listing struct {
	Manifest
	mu    sync.Mutex
	grown chan struct{} // closed, and replaced, when there are more names
}

// at gives the name of chunk n once it is known; ok is false when the state has no such
// chunk.
func (l *listing) at(ctx context.Context, n int) (name Name, ok bool, err error) {
	for {
		l.mu.Lock()
		if n < l.Chunks() {
			defer l.mu.Unlock()
			return l.name(n), true, nil
		}
		open, grown := l.Open, l.grown
		l.mu.Unlock()
		if !open {
			return name, false, nil
		}
		if !wait.Until(ctx, grown) {
			return name, false, ctx.Err()
		}
	}
}

// grow adds the names of m, which go on where these end.
func (l *listing) grow(m *Manifest) error {
	if len(m.Names)%nameLen != 0 || m.Open && len(m.Names) == 0 || l.Chunks()+m.Chunks() > maxChunks {
		return fmt.Errorf("a manifest without sense: %w", ErrWrong)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.Names, l.Open = append(l.Names, m.Names...), m.Open
	close(l.grown)
	l.grown = make(chan struct{})
	return nil
}
