package api

import (
	"maps"
	"sync"
	"time"
)

const (
	// guessBurst and guessEvery bound the tries at one account's password from all addresses
	// together, but for those from which its owner has signed in: whoever guesses from many
	// machines has 164 tries on the first day, and does not shut the owner out.
	guessBurst = 20
	guessEvery = 10 * time.Minute
	guessKeys  = 100_000
	// placeKept is how long after a sign-in an address is taken for the owner's.
	placeKept = 30 * 24 * time.Hour
)

// knownPlaces remembers from where people have signed in at this node, since it was started. It is
// safe for concurrent use.
type knownPlaces struct {
	mu sync.Mutex
	m  map[string]time.Time // guarded by mu
}

// add notes a sign-in. Beyond loginKeys places it forgets the old ones, and then arbitrary ones.
func (p *knownPlaces) add(key string, now time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.m) >= loginKeys {
		maps.DeleteFunc(p.m, func(_ string, at time.Time) bool { return now.Sub(at) > placeKept })
		for k := range p.m {
			if len(p.m) < loginKeys {
				break
			}
			delete(p.m, k)
		}
	}
	if p.m == nil {
		p.m = map[string]time.Time{}
	}
	p.m[key] = now
}

func (p *knownPlaces) has(key string, now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	at, ok := p.m[key]
	return ok && now.Sub(at) <= placeKept
}
