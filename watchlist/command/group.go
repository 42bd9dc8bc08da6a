package command

import (
	"errors"
	"fmt"
)

// Group is several commands of different clients that reach the log as one: one entry,
// one seal, one transaction. Each keeps its own actor, idempotency key and outcome and
// is applied as if it were alone; the group's time is theirs. Result.Items are their
// results, in order.
type Group struct {
	// Commands are the bytes of Envelope.Encode, of any kind but Group.
	Commands [][]byte `cbor:"1,keyasint"`
	// Decoded is what Decode has read of them.
	Decoded []Envelope `cbor:"-"`
}

const (
	// MaxGrouped is the most bytes that the commands of a Group have together, with
	// GroupOverhead for each: what is left of MaxEncoded is the envelope's.
	MaxGrouped = MaxEncoded - 64
	// GroupOverhead is what stands before each command of a Group, at most.
	GroupOverhead = 5
)

// Groupable tells whether a command may share an entry of the log: it writes one record,
// so that many of them together hold up nobody.
func (e *Envelope) Groupable() bool {
	switch b := e.Body.(type) {
	case EntryPut, SessionPut:
		return true
	case ReportPut:
		return len(b.Items) == 1
	}
	return false
}

// EncodeGroup gives the bytes of a Group with the leader's time. commands are the bytes
// of Encode, of Groupable commands; they are not looked at again.
func EncodeGroup(commands [][]byte, ms int64) ([]byte, error) {
	raw, err := Marshal(Group{Commands: commands})
	if err != nil {
		return nil, fmt.Errorf("encode a group of commands: %w", err)
	}
	return Envelope{Format: Format, MinLevel: GroupLevel, Kind: KindOf(Group{}), Raw: raw}.EncodeAt(ms)
}

// Each gives the commands of a decoded group, with its time, and any other command as it
// is.
func (e Envelope) Each() []Envelope {
	g, ok := e.Body.(Group)
	if !ok {
		return []Envelope{e}
	}
	out := make([]Envelope, len(g.Decoded))
	for i, one := range g.Decoded {
		one.Time = e.Time
		out[i] = one
	}
	return out
}

// decodeCommands returns the group with Decoded filled in.
func (g Group) decodeCommands() (Body, error) {
	if len(g.Commands) == 0 {
		return nil, errors.New("decode a group of commands: it is empty")
	}
	g.Decoded = make([]Envelope, len(g.Commands))
	for i, b := range g.Commands {
		e, err := decodeEnvelope(b)
		if err == nil && e.Kind == KindOf(Group{}) {
			err = errors.New("a group within a group")
		}
		if err == nil {
			err = e.decodeBody()
		}
		if err != nil {
			return nil, fmt.Errorf("command %d of a group: %w", i+1, err)
		}
		g.Decoded[i] = e
	}
	return g, nil
}
