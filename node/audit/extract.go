package audit

import (
	"errors"
	"fmt"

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
