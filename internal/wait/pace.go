package wait

import (
	"context"
	"sync"
	"time"
)

const (
	// idleBeat is how often an idle node wakes. All its loops share these moments, since waking costs more than they do.
	idleBeat = 500 * time.Millisecond
	// idleAfter is how long after its last work a node counts as idle.
	idleAfter = time.Second
)

// NextBeat is time.After for a loop. It moves the moment, by half of idleBeat at most, to one at which the other loops wake too.
func NextBeat(every time.Duration) <-chan time.Time {
	due := time.Now().Add(every)
	return time.After(every + due.Round(min(every, idleBeat)).Sub(due))
}

// Beat waits for NextBeat. It returns false if ctx ends first.
func Beat(ctx context.Context, every time.Duration) bool { return Until(ctx, NextBeat(every)) }

// Pace lets the quick loops of a node sleep while it is idle, and wakes them when work comes. The zero value is ready, and is safe for
// concurrent use. A nil Pace is never idle.
type Pace struct {
	mu        sync.Mutex
	stirredAt time.Time
	// stirred is closed by the next Stir. It is nil while no loop sleeps.
	stirred chan struct{}
}

// Stir says that the node has work, which its loops may have to follow up.
func (p *Pace) Stir() {
	if p == nil {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.stirredAt = time.Now()
	if p.stirred != nil {
		close(p.stirred)
		p.stirred = nil
	}
}

// Next returns two channels, either of which ends a loop's pause. The pause is NextBeat's while the node has work. Otherwise it lasts
// until the next Stir, but no longer than idleBeat, so that a loop also sees what only time changes.
func (p *Pace) Next(every time.Duration) (beat <-chan time.Time, stirred <-chan struct{}) {
	if p == nil || every >= idleBeat {
		return NextBeat(every), nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if time.Since(p.stirredAt) < idleAfter {
		return NextBeat(every), nil
	}
	if p.stirred == nil {
		p.stirred = make(chan struct{})
	}
	return NextBeat(idleBeat), p.stirred
}

// Pause waits for the end of Next's pause. It returns false if ctx ends first.
func (p *Pace) Pause(ctx context.Context, every time.Duration) bool {
	beat, stirred := p.Next(every)
	select {
	case <-beat:
	case <-stirred:
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}
