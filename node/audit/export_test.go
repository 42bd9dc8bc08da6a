package audit

import (
	"bytes"
	"errors"
	"slices"

	"github.com/transparency-dev/merkle/rfc6962"

	"vigie/watchlist"
)

// Last is the number of the last event.
func (p *Page) Last() uint64 { return p.First + p.tree.End() - 1 }

// Extract gives the events of a checkpoint that pick takes, with their proofs. pick is asked
// from the newest event on; trim takes out of a picked one what the reader must not learn,
// and tells whether the event may not be shown whole. Extract fails with a *CorruptError when
// the log does not give the checkpoint's root any more, also when nothing is picked.
func (l *Log) Extract(c *watchlist.AuditCheckpoint, pick, trim func(*watchlist.AuditEvent) bool) ([]Proved, error) {
	events, err := l.Read(c.First, int(c.Last-c.First)+1)
	if err != nil {
		return nil, err
	}
	if root, _, err := l.HashRange(c.First, c.Last); err != nil || !bytes.Equal(root, c.Root) {
		return nil, errors.Join(newMismatch(c), err)
	}
	var seqs []uint64
	for i := range slices.Backward(events) {
		if pick(&events[i]) {
			seqs = append(seqs, events[i].Seq)
		}
	}
	slices.Reverse(seqs)
	return l.Prove(c, seqs, trim)
}

// NewPage makes the tree over events as Read gives them, one at least. It checks that each
// is chained to the one before, and fails with a *CorruptError otherwise.
func NewPage(events []watchlist.AuditEvent) (*Page, error) {
	if len(events) == 0 {
		return nil, errors.New("a page of the audit log has one event at least")
	}
	head := events[0].Prev
	var leaves [][]byte
	for _, ev := range events {
		b, err := Canonical(ev)
		if err != nil {
			return nil, err
		}
		if !bytes.Equal(ev.Prev, head) {
			return nil, &CorruptError{Seq: ev.Seq, Reason: "the event is not chained to the one before"}
		}
		head = chain(ev.Prev, b)
		leaves = append(leaves, rfc6962.DefaultHasher.HashLeaf(b))
	}
	p := newTree(events[0].Seq, leaves)
	p.Head = head
	return p, nil
}

// Cut is how many bytes of an unacknowledged record Open removed.
func (l *Log) Cut() int64 { return l.cut }
