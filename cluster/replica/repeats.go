package replica

import (
	"fmt"
	"strings"
	"sync"
	"time"
)

// repeatAfter is how long repeats of a message about one peer are dropped. Raft logs several such messages a second
// for an absent member, and posts are absent for weeks.
const repeatAfter = time.Minute

// repeatFilter limits how often the same message about the same peer is logged.
type repeatFilter struct {
	mu   sync.Mutex
	seen map[string]repeat
}

// repeat holds when a message was last logged and how often it was dropped since.
type repeat struct {
	at      time.Time
	dropped int
}

// allow reports whether to log a message, and how many repeats were dropped before it. A message that names no peer is
// always logged, except that of a failed election, which a voter without a majority repeats every second.
func (r *repeatFilter) allow(msg string, args []any) (dropped int, write bool) {
	member := ""
	for i := 0; i+1 < len(args); i += 2 {
		if args[i] == "peer" || args[i] == "target" || args[i] == "from" {
			member = fmt.Sprint(args[i+1])
		}
	}
	if member == "" && !strings.HasPrefix(msg, "Election timeout reached") {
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
