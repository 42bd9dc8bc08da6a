package evidence

import (
	"bytes"
	"compress/flate"
	"errors"
	"io"
	"slices"

	"github.com/fxamacker/cbor/v2"

	"vigie/node/audit"
)

const (
	// MaxTrailBatch bounds a batch in bytes, packed or not. It has room for the largest event after maxPlain bytes of others.
	MaxTrailBatch = 2 << 20
	maxPlain      = 256 << 10
	// maxContext is how many earlier events a batch may refer to.
	maxContext = 8
	// shortHash is the length of a hash that finds a place or a mishap, and proves nothing.
	shortHash = 8
)

// ErrMalformed means that a batch does not hold a chain of events.
var ErrMalformed = errors.New("malformed batch of audit events")

// TrailBatch carries consecutive events of a log. Without events it asks whether the receiver holds the log up to First.
type TrailBatch struct {
	// First is the number of the first event, and Prev the chain hash before it.
	First uint64 `cbor:"1,keyasint"`
	Prev  []byte `cbor:"2,keyasint"`
	// Events are their canonical bytes with zeros for the chain hashes, deflated. The Context events before First are the dictionary.
	Events  []byte `cbor:"3,keyasint,omitempty"`
	Context uint64 `cbor:"4,keyasint,omitempty"`
	// Head begins the chain hash of the last event, and Rest counts the sender's events after it.
	Head []byte `cbor:"5,keyasint,omitempty"`
	Rest uint64 `cbor:"6,keyasint,omitempty"`
	// IsOldest tells that the sender has nothing before First.
	IsOldest bool `cbor:"7,keyasint,omitempty"`
	// IsAdvance tells that the events are those of hits, sent ahead of a backlog in a chain of their own.
	IsAdvance bool `cbor:"8,keyasint,omitempty"`
	// Repair takes the place of all other fields.
	Repair *Repair `cbor:"9,keyasint,omitempty"`

	// next is the number after the last event. Only the sender knows it.
	next uint64
}

// TrailReceipt answers a batch.
type TrailReceipt struct {
	// IsTaken tells that the events are on the receiver's disk, and IsExpired that it has deleted the whole log for its age.
	IsTaken   bool `cbor:"1,keyasint,omitempty"`
	IsExpired bool `cbor:"2,keyasint,omitempty"`
	// Marks are places in what the receiver holds. The sender goes on after the last one that is in its own log.
	Marks []Mark `cbor:"3,keyasint,omitempty"`
	// Gaps changes with the gaps in a home's copies of a post's log, and is 0 without any. Repair answers that of the batch.
	Gaps   uint32 `cbor:"4,keyasint,omitempty"`
	Repair Repair `cbor:"5,keyasint,omitzero"`
}

// Mark is an event's number with the beginning of its chain hash.
type Mark struct {
	Seq  uint64 `cbor:"1,keyasint"`
	Hash []byte `cbor:"2,keyasint"`
}

// chain is the part of audit.Log that is sent from.
type chain interface {
	First() uint64
	Count() uint64
	ReadHash(seq uint64) ([]byte, error)
	ReadCanonical(first, last uint64, maxBytes int) ([][]byte, error)
}

// joinEvents leaves out the chain hashes, which do not compress and which the receiver computes.
func joinEvents(events [][]byte) (joined []byte) {
	for _, e := range events {
		joined = append(joined, e...)
		clear(audit.FindPrev(joined[len(joined)-len(e):]))
	}
	return joined
}

// readDictionary also reports whether the dictionary is usable. With a gap it is not, since the other side may hold the true event.
func (b *TrailBatch) readDictionary(log chain) (dictionary []byte, isUsable bool, _ error) {
	if b.Context == 0 {
		return nil, true, nil
	}
	events, err := log.ReadCanonical(b.First-b.Context, b.First-1, maxPlain)
	if err != nil || slices.ContainsFunc(events, audit.IsPlaceholder) {
		return nil, false, err
	}
	return joinEvents(events), true, nil
}

func (b *TrailBatch) pack(events [][]byte, dictionary []byte) error {
	var packed bytes.Buffer
	w, err := flate.NewWriterDict(&packed, flate.DefaultCompression, dictionary)
	if err != nil {
		return err
	}
	_, err = w.Write(joinEvents(events))
	err = errors.Join(err, w.Close())
	b.Events, b.Head = packed.Bytes(), audit.HashEvent(events[len(events)-1])[:shortHash]
	return err
}

func (b *TrailBatch) unpack(dictionary []byte) (events [][]byte, _ error) {
	rest, err := io.ReadAll(io.LimitReader(flate.NewReaderDict(bytes.NewReader(b.Events), dictionary), MaxTrailBatch))
	head := b.Prev
	for err == nil && len(rest) > 0 {
		var e cbor.RawMessage
		if rest, err = cbor.UnmarshalFirst(rest, &e); err != nil || copy(audit.FindPrev(e), head) == 0 {
			return nil, ErrMalformed
		}
		events = append(events, e)
		head = audit.HashEvent(e)
	}
	if err != nil || len(events) == 0 || !slices.Equal(head[:shortHash], b.Head) {
		return nil, ErrMalformed
	}
	return events, nil
}
