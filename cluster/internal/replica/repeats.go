package replica

import (
	"fmt"
	"sync"
	"time"
)

// repeatAfter is how long raft's messages of one kind about one member are left out after
// one was written: raft gives some with every try, several a second for each member that is
// away, and posts are away for weeks.
const repeatAfter = time.Minute

// repeats tells which of raft's messages say again what was written a moment ago.
type repeatFilter struct {
	mu   sync.Mutex
	seen map[string]repeat
}

// said is when a message was written last, and how often it came since.
type repeat struct {
	at      time.Time
	dropped int
}

// next reports whether a message is to be written, and how many like it were left out since
// the last one that was. Only messages about a member are ever left out.
func (r *repeatFilter) allow(msg string, args []any) (dropped int, write bool) {
	member := ""
	for i := 0; i+1 < len(args); i += 2 {
		if args[i] == "peer" {
			member = fmt.Sprint(args[i+1])
		}
	}
	if member == "" {
		return 0, true
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	key := msg + " " + member
	before, known := r.seen[key]
	if known && time.Since(before.at) < repeatAfter {
		before.dropped++
		r.seen[key] = before
		return 0, false
	}
	r.seen[key] = repeat{at: time.Now()}
	return before.dropped, true
}
