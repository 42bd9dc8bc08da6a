package audit

import (
	"bytes"
	"fmt"

	"vigie/watchlist"
)

// request is an event on its way to the writer. Whoever appends it encodes it, all at the
// same time; the writer adds the place, which is known only once it is the event's turn.
type request struct {
	ev   watchlist.AuditEvent
	body bytes.Buffer // the canonical bytes of ev with an empty place
	done chan response
}

type response struct {
	seq uint64
	err error
}

// place is what the log itself says of an event: the first fields of watchlist.AuditEvent.
type place struct {
	Seq  uint64 `cbor:"1,keyasint"`
	Prev []byte `cbor:"2,keyasint"`
	Time int64  `cbor:"3,keyasint"`
}

// nowhere is an empty place, without the head of the map that it begins.
var nowhere = must(encMode.Marshal(place{}))[1:]

// request gives one that was used before, or a new one.
func (l *Log) request(ev watchlist.AuditEvent) (*request, error) {
	r, ok := l.used.Get().(*request)
	if !ok {
		r = &request{done: make(chan response, 1)}
	}
	r.ev = ev
	r.ev.Seq, r.ev.Prev, r.ev.Time = 0, nil, 0
	r.body.Reset()
	if err := encMode.MarshalToBuffer(&r.ev, &r.body); err != nil {
		return nil, fmt.Errorf("encoding an audit event: %w", err)
	}
	return r, nil
}

// at appends the canonical bytes of the event at its place to buf.
func (r *request) at(p place, buf []byte) ([]byte, error) {
	b, err := encMode.Marshal(p)
	if err != nil {
		return buf, fmt.Errorf("encoding an audit event: %w", err)
	}
	body := r.body.Bytes()
	head := bytes.Index(body, nowhere) // the number of fields, in 1 or 2 bytes
	buf = append(buf, body[:head]...)
	buf = append(buf, b[1:]...)
	return append(buf, body[head+len(nowhere):]...), nil
}
