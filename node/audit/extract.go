package audit

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/transparency-dev/merkle/proof"
	"github.com/transparency-dev/merkle/rfc6962"

	"vigie/watchlist"
)

// Proved is an event as it stands in a node's log, or an excerpt of it, with the proof that
// the event was there when the others were told of the log's root.
type Proved struct {
	// Event are its canonical bytes, Checkpoint is the number of the checkpoint that Proof
	// leads to.
	Event      []byte   `json:"event" cbor:"1,keyasint"`
	Seq        uint64   `json:"seq" cbor:"2,keyasint"`
	Checkpoint uint64   `json:"checkpoint" cbor:"3,keyasint"`
	Proof      [][]byte `json:"proof" cbor:"4,keyasint"`
	// Leaf is the hash of the whole event when Event leaves out what is not the reader's
	// business: then the proof is about Leaf, and for Event there is the node's word alone.
	Leaf []byte `json:"leaf,omitempty" cbor:"5,keyasint,omitempty"`
}

// Open reads the event of a proof whose bytes were checked by Check.
func (p *Proved) Open() (watchlist.AuditEvent, error) {
	var ev watchlist.AuditEvent
	if err := decMode.Unmarshal(p.Event, &ev); err != nil || ev.Seq != p.Seq {
		return ev, fmt.Errorf("the audit event %d is unreadable", p.Seq)
	}
	return ev, nil
}

// Check checks that the event was in a node's log when a checkpoint of it was made.
func (p *Proved) Check(c *watchlist.AuditCheckpoint) error {
	if p.Seq < c.First || p.Seq > c.Last {
		return errors.New("the checkpoint is not about this event")
	}
	leaf := p.Leaf
	if leaf == nil {
		leaf = rfc6962.DefaultHasher.HashLeaf(p.Event)
	}
	if proof.VerifyInclusion(rfc6962.DefaultHasher, p.Seq-c.First, c.Last-c.First+1, leaf, p.Proof, c.Root) != nil {
		return errors.New("the event is not the one that was in the log, or its proof was changed")
	}
	return nil
}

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
