package replica

import (
	"time"

	"vigie/watchlist/command"
)

// gatherFor is how long a command waits for others that are on their way, at most.
const maxBatchWait = 20 * time.Millisecond

// gathering holds the commands that come while others are on their way. They go together
// as soon as those are applied and their clients, most of which write on, have come back;
// when they fill an entry of the log; or after gatherFor. So one client waits for nobody,
// and the more come at once the less each costs: one entry of the log, one sync, one
// transaction for all.
type batcher struct {
	waiting  []*proposal
	since    time.Time // when the first of them came
	bytes    int
	inFlight int       // groups on their way
	timerAt  time.Time // when a timer looks again, zero without one
	// expected is how many will wait once the clients of the last group are back, who are
	// waited for until then.
	expected int
	until    time.Time
}

// linger is which part of the time that a group took the next one waits for its clients.
const lingerDivisor = 4

// landed notes that a group of n commands was answered, which took so long.
func (g *batcher) finish(n int, took time.Duration) {
	g.inFlight--
	g.expected, g.until = n+len(g.waiting), time.Now().Add(took/lingerDivisor)
}

// left is how long what waits has to wait on, unless more comes.
func (g *batcher) remaining() time.Duration {
	left := maxBatchWait - time.Since(g.since)
	switch {
	case g.bytes > command.MaxGrouped, g.inFlight == 0 && len(g.waiting) >= g.expected:
		return 0
	case g.inFlight == 0:
		return min(left, time.Until(g.until))
	}
	return left
}

// sizeOf is what a command takes of a group.
func sizeOf(q *proposal) int { return len(q.encoded) + command.GroupOverhead }

// submit sends a command, or lets it wait for a group.
func (p *Proposer) submit(q *proposal) {
	if !q.env.Groupable() || sizeOf(q) > command.MaxGrouped {
		go p.propose([]*proposal{q})
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	g := &p.batch
	if len(g.waiting) == 0 {
		g.since = time.Now()
	}
	g.waiting, g.bytes = append(g.waiting, q), g.bytes+sizeOf(q)
	if list := p.nextBatch(); list != nil {
		go p.flush(list)
	}
}

// fly proposes a group, and the next one if that has to go.
func (p *Proposer) flush(list []*proposal) {
	for list != nil {
		begun := time.Now()
		p.propose(list)
		p.mu.Lock()
		p.batch.finish(len(list), time.Since(begun))
		list = p.nextBatch()
		p.mu.Unlock()
	}
}

// due takes the next group if it has to go now. Otherwise it sees to it that somebody
// comes back in time. It wants p.mu.
func (p *Proposer) nextBatch() []*proposal {
	g := &p.batch
	if len(g.waiting) == 0 {
		return nil
	}
	if left := g.remaining(); left > 0 {
		p.scheduleFlush(left)
		return nil
	}
	n, size := 0, 0
	for n < len(g.waiting) && n < command.MaxItems && size+sizeOf(g.waiting[n]) <= command.MaxGrouped {
		size += sizeOf(g.waiting[n])
		n++
	}
	list := g.waiting[:n:n]
	g.waiting, g.bytes = g.waiting[n:], g.bytes-size
	g.inFlight++
	if len(g.waiting) > 0 {
		g.since = time.Now()
		p.scheduleFlush(maxBatchWait)
	}
	return list
}

// comeBack looks for a group that has to go after a while. It wants p.mu.
func (p *Proposer) scheduleFlush(after time.Duration) {
	if g, at := &p.batch, time.Now().Add(after); g.timerAt.IsZero() || at.Before(g.timerAt) {
		g.timerAt = at
		time.AfterFunc(after, p.flushOnTimer)
	}
}

// late sends a group that has waited long enough.
func (p *Proposer) flushOnTimer() {
	p.mu.Lock()
	p.batch.timerAt = time.Time{}
	list := p.nextBatch()
	p.mu.Unlock()
	p.flush(list)
}

// takeBack takes a command out that still waits; false when it is on its way.
func (p *Proposer) cancel(q *proposal) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	g := &p.batch
	for i, w := range g.waiting {
		if w == q {
			g.waiting = append(g.waiting[:i:i], g.waiting[i+1:]...)
			g.bytes -= sizeOf(q)
			p.leave()
			return true
		}
	}
	return false
}
