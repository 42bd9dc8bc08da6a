package replica

import (
	"time"

	"vigie/watchlist/command"
)

// maxBatchWait is the longest that a command waits for its batch.
const maxBatchWait = 20 * time.Millisecond

// batcher collects the commands that arrive while others are in flight. A batch goes out when the earlier batches are
// applied and their clients have written again, when it fills a log entry, or after maxBatchWait. A lone client never
// waits, and concurrent clients share one log entry, one sync and one transaction.
type batcher struct {
	waiting  []*proposal
	since    time.Time // when the first waiting command arrived
	bytes    int
	inFlight int       // batches not yet answered
	timerAt  time.Time // when the flush timer fires; zero if none is set
	// expected is how many commands will be waiting once the last batch's clients have written again. The next batch
	// waits for that number, but not past until.
	expected int
	until    time.Time
}

// A batch waits up to 1/lingerDivisor of the previous batch's latency for those clients to write again.
const lingerDivisor = 4

// finish records that a batch of n commands was answered after took.
func (g *batcher) finish(n int, took time.Duration) {
	g.inFlight--
	g.expected, g.until = n+len(g.waiting), time.Now().Add(took/lingerDivisor)
}

// remaining is how much longer the waiting commands must wait if no others arrive.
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

// sizeOf is the number of bytes that a command takes in a batch.
func sizeOf(q *proposal) int { return len(q.encoded) + command.GroupOverhead }

// submit proposes a command at once or adds it to the next batch.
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

// flush proposes a batch, and then every further batch that has become due.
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

// nextBatch takes the next batch if it is due, and otherwise schedules a flush. The caller holds p.mu.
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

// scheduleFlush sets the flush timer, unless it already fires earlier. The caller holds p.mu.
func (p *Proposer) scheduleFlush(after time.Duration) {
	if g, at := &p.batch, time.Now().Add(after); g.timerAt.IsZero() || at.Before(g.timerAt) {
		g.timerAt = at
		time.AfterFunc(after, p.flushOnTimer)
	}
}

// flushOnTimer flushes a batch that has waited long enough.
func (p *Proposer) flushOnTimer() {
	p.mu.Lock()
	p.batch.timerAt = time.Time{}
	list := p.nextBatch()
	p.mu.Unlock()
	p.flush(list)
}

// cancel removes a waiting command. It returns false if the command is already in flight.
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
