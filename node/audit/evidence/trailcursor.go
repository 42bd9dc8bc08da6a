package evidence

import (
	"errors"
	"slices"
	"sync"
	"time"

	"vigie/node/audit"
)

// maxRefusals is how often in a row a receiver may name another place before that is an error.
const maxRefusals = 3

// cursor knows how much of a log one receiver holds. It is safe for concurrent use, and need not be stored: the receiver says it.
type cursor struct {
	log chain

	mu sync.Mutex
	// next is the first event that the receiver lacks. While isKnown is false, the receiver is asked first.
	next     uint64
	isKnown  bool
	refusals int
}

func (c *cursor) forget() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isKnown = c.log.Count() == 0 // Nobody holds anything of an empty log.
}

// findNext returns the first event that the receiver is not known to hold.
func (c *cursor) findNext() (next uint64, isKnown bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return max(c.next, c.log.First()), c.isKnown
}

func (c *cursor) countUnsent() uint64 {
	next, _ := c.findNext()
	return c.log.Count() + 1 - next
}

func (c *cursor) isDone() bool {
	next, isKnown := c.findNext()
	isAllHeld := isKnown && next > c.log.Count()
	return c.log.First() > c.log.Count() || isAllHeld
}

// makeBatch returns the next events, of about maxBytes before they are packed.
func (c *cursor) makeBatch(maxBytes int) (b TrailBatch, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	oldest, count := c.log.First(), c.log.Count()
	b.First = count + 1
	if c.isKnown {
		b.First = max(c.next, oldest)
	}
	b.next = b.First
	if b.Prev, err = c.log.ReadHash(b.First - 1); err != nil || b.First > count {
		return b, err
	}
	if c.refusals == 0 {
		b.Context = min(maxContext, b.First-oldest)
	}
	dictionary, isUsable, errDictionary := b.readDictionary(c.log)
	events, err := c.log.ReadCanonical(b.First, count, maxBytes)
	if err := errors.Join(errDictionary, err); err != nil {
		return b, err
	}
	if !isUsable {
		b.Context = 0
	}
	// A gap travels in batches of its own.
	if end := slices.IndexFunc(events, func(e []byte) bool { return audit.IsPlaceholder(e) != audit.IsPlaceholder(events[0]) }); end > 0 {
		events = events[:end]
	}
	b.Prev = audit.FindPrev(events[0])
	b.next += uint64(len(events))
	b.IsOldest, b.Rest = b.First == oldest, count+1-b.next
	err = b.pack(events, dictionary)
	return b, err
}

// takeReceipt moves the cursor, unless another batch has overtaken this one.
func (c *cursor) takeReceipt(b TrailBatch, r TrailReceipt) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isKnown && max(c.next, c.log.First()) != b.First {
		return nil
	}
	c.isKnown = true
	switch {
	case r.IsExpired:
		c.next, c.refusals = b.next+b.Rest, 0
	case r.IsTaken:
		c.next, c.refusals = b.next, 0
	default:
		c.next = 0
		c.refusals++
	}
	for _, m := range r.Marks {
		if m.Seq < c.next || m.Seq > c.log.Count() {
			continue
		}
		if own, err := c.log.ReadHash(m.Seq); err == nil && audit.HashesAgree(own, m.Hash) {
			c.next = m.Seq + 1
		}
	}
	if c.refusals > maxRefusals {
		return errors.New("the receiver finds no place for the audit events: run 'vigie fsck' there")
	}
	return nil
}

func (c *cursor) sendBatch(maxBytes int, send func(TrailBatch) (TrailReceipt, error)) error {
	b, err := c.makeBatch(maxBytes)
	if err != nil {
		return err
	}
	r, err := send(b)
	if err != nil {
		return err
	}
	return c.takeReceipt(b, r)
}

// minPlain is the size of the smallest batch in bytes, before it is packed to about a sixth.
const minPlain = 16 << 10

// batchSize keeps a batch to about a second of the link, so that no withdrawal waits long behind one. The zero value is ready.
type batchSize struct{ bytes int }

func (s *batchSize) sendBatch(c *cursor, send func(TrailBatch) (TrailReceipt, error)) error {
	s.bytes = min(max(s.bytes, minPlain), maxPlain)
	return c.sendBatch(s.bytes, func(b TrailBatch) (TrailReceipt, error) {
		began := time.Now()
		r, err := send(b)
		switch took := time.Since(began); {
		case err != nil || took > 2*time.Second:
			s.bytes /= 4
		case took < time.Second && b.Rest > 0:
			s.bytes *= 2
		}
		return r, err
	})
}
