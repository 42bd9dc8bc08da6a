package audit

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"vigie/cluster/store/disk"
	"vigie/internal/wait"
	"vigie/watchlist"
)

// maxAhead is how far the last event may lie ahead of the clock for the next one to wait for
// it. One further ahead is of a clock that was wrong then: later ones must not be dated by it.
const maxAhead = 24 * time.Hour

// write is the writer goroutine. It never waits for more events: those that come while it
// syncs share the next sync.
func (l *Log) write() {
	batch := make([]*request, 0, maxBatch)
	for {
		batch = batch[:0]
		select {
		case r := <-l.reqs:
			batch = append(batch, r)
		case <-l.stop:
			select {
			case r := <-l.reqs: // queued before Close
				batch = append(batch, r)
			default:
				close(l.headWake)
				return
			}
		}
	more:
		for len(batch) < maxBatch {
			select {
			case r := <-l.reqs:
				batch = append(batch, r)
			default:
				break more
			}
		}
		l.commit(batch)
	}
}

// commit writes a batch, syncs, and answers every request in it.
func (l *Log) commit(batch []*request) {
	l.writing.Lock()
	defer l.writing.Unlock()
	defer func() {
		if v := recover(); v != nil {
			l.opt.Logger.Error("audit log: writer panicked", "stack", string(debug.Stack()))
			l.fail(errors.New("audit log: writer panicked"))
			answer(batch, response{err: errors.New("audit log: writer panicked")})
		}
	}()
	l.mu.RLock()
	broken := l.broken
	l.mu.RUnlock()
	if broken != nil {
		answer(batch, response{err: broken})
		return
	}
	if l.off >= l.opt.SegmentSize || l.turn.Swap(false) && l.filled() {
		if err := l.rotate(); err != nil {
			answer(batch, response{err: err})
			return
		}
	}
	buf, next, seqs := l.encode(batch)
	if err := l.store(buf); err != nil {
		answer(batch, response{err: err})
		return
	}
	l.end = next
	l.off += int64(len(buf))
	l.mu.Lock()
	l.durable, l.tailOff = l.end, l.off
	l.mu.Unlock()
	for i, r := range batch {
		batch[i] = nil // once answered it may be another's
		r.done <- seqs[i]
	}
	wait.Wake(l.headWake)
}

// filled reports whether the last segment holds an event: another one can't begin before.
func (l *Log) filled() bool {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.end.seq >= l.firsts[len(l.firsts)-1]
}

func answer(batch []*request, resp response) {
	for i, r := range batch {
		if r != nil {
			batch[i] = nil
			r.done <- resp
		}
	}
}

// encode chains, seals and frames a batch. An event that can't be encoded gets
// its own error and no number. The bytes are good until the next call.
func (l *Log) encode(batch []*request) ([]byte, position, []response) {
	buf, at, plain := l.buf[:0], l.end, l.plain
	out, ad := make([]response, len(batch)), []byte(adEvent)
	now := l.opt.Now().UnixMilli()
	trusted := l.clockTrusted.Swap(false)
	if ahead := at.time - now; !trusted && ahead > 0 && (ahead < maxAhead.Milliseconds() || l.opt.Behind != nil && l.opt.Behind()) {
		now = at.time
	}
	for i, r := range batch {
		p := place{Seq: at.seq + 1, Prev: at.hash, Time: now}
		var err error
		if plain, err = r.at(p, plain[:0]); err != nil {
			out[i].err = err
			continue
		}
		sealed, err := l.opt.Sealer.Seal(plain, ad)
		if err != nil {
			out[i].err = fmt.Errorf("sealing an audit event: %w", err)
			continue
		}
		if len(sealed) > maxRecord {
			out[i].err = fmt.Errorf("audit event: %w", watchlist.ErrTooLarge)
			continue
		}
		buf = frame(buf, sealed)
		at = position{seq: p.Seq, hash: chain(at.hash, plain), time: p.Time}
		out[i].seq = p.Seq
	}
	if cap(buf) <= maxOver { // a batch of huge events doesn't stay
		l.buf, l.plain = buf, plain
	}
	return buf, at, out
}

// extend appends events that have their places already. It takes none unless all continue the chain. The caller holds writing.
func (l *Log) extend(events [][]byte) error {
	at := l.end
	for _, plain := range events {
		e, err := decodeEvent(at.seq+1, plain)
		isCanonical := bytes.Equal(e.Prev, FindPrev(plain)) && len(e.Prev) == hashLen && IsLost(&e) == IsPlaceholder(plain)
		if err != nil || !isCanonical || !continuesChain(at.hash, plain) {
			return cmp.Or(err, errUnchained)
		}
		at = position{seq: e.Seq, hash: HashEvent(plain), time: e.Time}
	}
	buf, err := l.appendSealed(nil, events)
	if err != nil {
		return err
	}
	if err := l.store(buf); err != nil {
		return err
	}
	l.end = at
	l.off += int64(len(buf))
	l.mu.Lock()
	l.durable, l.tailOff = l.end, l.off
	tail := Part{l.firsts[len(l.firsts)-1], at.seq}
	l.mu.Unlock()
	if slices.ContainsFunc(events, IsPlaceholder) {
		_, err = l.salvage(tail, true)
	}
	return err
}

// store appends bytes and syncs them. When that fails, what was written is cut off
// again, and the cut synced, before anything else: after a failed sync nobody knows
// what the disk holds beyond off, and what lies before it was synced earlier.
func (l *Log) store(buf []byte) error {
	if err := l.settle(); err != nil {
		return err
	}
	end := l.opt.Watch(true)
	err := l.put(buf)
	end(err)
	if err == nil {
		return nil
	}
	l.unsettled = true
	if serr := l.settle(); serr != nil {
		l.opt.Logger.Error("audit log: an unfinished event could not be taken back yet", "error", serr)
	}
	return err
}

func (l *Log) put(buf []byte) error {
	if _, err := l.f.WriteAt(buf, l.off); err != nil {
		return fmt.Errorf("writing audit events: %w", disk.MarkFull(err))
	}
	if err := l.f.Sync(); err != nil {
		return fmt.Errorf("syncing audit events: %w", disk.MarkFull(err))
	}
	return nil
}

// settle takes back what a failed write left.
func (l *Log) settle() error {
	if !l.unsettled {
		return nil
	}
	end := l.opt.Watch(true)
	err := errors.Join(l.f.Truncate(l.off), l.f.Sync())
	end(err)
	if err != nil {
		return fmt.Errorf("taking audit events back: %w", disk.MarkFull(err))
	}
	l.unsettled = false
	l.setAside(l.f)
	return nil
}

func (l *Log) fail(err error) {
	l.mu.Lock()
	if l.broken == nil {
		l.broken = fmt.Errorf("audit log is out of service until a restart: %w", err)
	}
	l.mu.Unlock()
}

// headEvery is how long the head waits after it was written. Each head costs a sync;
// one per write would be as many as the events themselves need.
const headEvery = 100 * time.Millisecond

// writeHeads keeps the head file behind the log, and a spare for its next segment, beside
// the writer so that no Append waits for them.
func (l *Log) writeHeads(hf *headFile) {
	pause := time.NewTimer(0)
	defer pause.Stop()
	for range l.headWake {
		l.writeHead(hf)
		if l.bare.Swap(false) {
			l.stockUp()
		}
		pause.Reset(headEvery)
		select {
		case <-pause.C:
		case <-l.stop:
		}
	}
	l.writeHead(hf)
	if err := hf.f.Close(); err != nil {
		l.opt.Logger.Warn("audit log: closing the head failed", "error", err)
	}
}

func (l *Log) writeHead(hf *headFile) {
	l.mu.RLock()
	p := l.durable
	l.mu.RUnlock()
	if err := hf.write(p); err != nil {
		l.opt.Logger.Error("audit log: the head could not be written", "error", err)
	}
}
