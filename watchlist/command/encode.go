package command

import (
	"errors"
	"fmt"
	"slices"

	"vigie/internal/wrap"
	"vigie/watchlist"
)

// Format is the version of the bodies that this binary writes, and the newest that it
// reads.
const Format uint16 = 1

// The limits of one command.
const (
	// MaxEncoded is the most bytes of an encoded Envelope: larger ones stall the
	// replication to slow followers.
	MaxEncoded = 64 << 10
	// MaxItems is the most items of an EntryBatch.
	MaxItems = 1024
)

// ErrUnknown: the command is of a kind or a version that this binary does not
// know. The node must stop, not skip it.
var ErrUnknown = errors.New("unknown command, this binary is too old")

// New wraps a body for the log. The caller may set IdemKey and IdemHash; the
// leader sets Time.
func New(actor string, body Body) Envelope {
	return Envelope{Format: Format, MinLevel: minLevel(body), Kind: KindOf(body), Actor: actor, Body: body}
}

// Encode gives the bytes of e for the log and sets Raw and Kind from Body. Equal
// commands give equal bytes. It fails with ErrUnknown for an operation outside
// Op, with watchlist.ErrTooLarge past MaxEncoded or MaxItems, and for whatever
// else Decode would refuse: such bytes in the log would stop every node.
func (e *Envelope) Encode() ([]byte, error) {
	if KindOf(e.Body) == 0 {
		return nil, fmt.Errorf("encode command: the body is a %T, and no command", e.Body)
	}
	if err := checkBody(e.Body); err != nil {
		return nil, fmt.Errorf("encode command: %w", err)
	}
	raw, err := Marshal(e.Body)
	if err != nil {
		return nil, fmt.Errorf("encode command body: %w", err)
	}
	e.Raw, e.Kind = raw, KindOf(e.Body)
	b, err := Marshal(*e)
	if err != nil {
		return nil, fmt.Errorf("encode command: %w", err)
	}
	if len(b) > MaxEncoded {
		return nil, fmt.Errorf("encode command: %d of at most %d bytes: %w", len(b), MaxEncoded, watchlist.ErrTooLarge)
	}
	if _, err := Decode(b); err != nil {
		return nil, fmt.Errorf("encode command: %w", err)
	}
	return b, nil
}

// EncodeAt gives the bytes of e stamped with another time. What Encode or Decode left
// in Raw is taken as it is: the body is neither encoded nor checked again. It fails
// with watchlist.ErrTooLarge past MaxEncoded, since a stamp takes more room than none.
func (e Envelope) EncodeAt(ms int64) ([]byte, error) {
	if e.Raw == nil {
		return nil, errors.New("encode command: the body was not encoded")
	}
	e.Time = ms
	b, err := Marshal(e)
	if err != nil {
		return nil, fmt.Errorf("encode command: %w", err)
	}
	if len(b) > MaxEncoded {
		return nil, fmt.Errorf("encode command: %d of at most %d bytes: %w", len(b), MaxEncoded, watchlist.ErrTooLarge)
	}
	return b, nil
}

// Decode reads the bytes of one command, strictly: unknown or double keys,
// indefinite lengths, tags, bad UTF-8, NaN, trailing bytes and sizes past the
// limits are errors. An unknown kind or a MinLevel above Level gives
// ErrUnknown. Errors never hold a value of the input.
func Decode(b []byte) (Envelope, error) {
	e, err := decodeEnvelope(b)
	if err == nil {
		err = e.decodeBody()
	}
	if err != nil {
		return Envelope{}, err
	}
	return e, nil
}

// decodeEnvelope is Decode without the body.
func decodeEnvelope(b []byte) (Envelope, error) {
	if len(b) > MaxEncoded {
		return Envelope{}, fmt.Errorf("decode command: %d of at most %d bytes: %w", len(b), MaxEncoded, watchlist.ErrTooLarge)
	}
	var e Envelope
	if err := strict.Unmarshal(b, &e); err != nil {
		return Envelope{}, fmt.Errorf("decode command: %w", scrub(err))
	}
	if e.MinLevel > Level {
		return Envelope{}, fmt.Errorf("decode command: needs reader %d, this is %d: %w", e.MinLevel, Level, ErrUnknown)
	}
	return e, nil
}

// decodeBody reads the body from Raw.
func (e *Envelope) decodeBody() error {
	decode := kinds[e.Kind].decode
	if decode == nil {
		return fmt.Errorf("decode command: kind %d: %w", e.Kind, ErrUnknown)
	}
	body, err := decode(e.Raw)
	if err != nil {
		return fmt.Errorf("decode command body of kind %d: %w", e.Kind, scrub(err))
	}
	if err := checkBody(body); err != nil {
		return fmt.Errorf("decode command: %w", err)
	}
	if g, ok := body.(Group); ok {
		body, err = g.decodeCommands()
	}
	e.Body = body
	return err
}

// checkBody refuses what would be applied differently by another version.
func checkBody(b Body) error {
	switch v := b.(type) {
	case Adjudicate:
		if len(v.Findings) > watchlist.MaxFindings {
			return fmt.Errorf("%d of at most %d findings: %w", len(v.Findings), watchlist.MaxFindings, watchlist.ErrTooLarge)
		}
	case EntryPut:
		return v.Op.check()
	case *EntryPut:
		return v.Op.check()
	case *EntryBatch:
		return checkBody(*v)
	case *ReportPut:
		return checkBody(*v)
	case ReportPut:
		if len(v.Items) > MaxItems {
			return fmt.Errorf("%d of at most %d items: %w", len(v.Items), MaxItems, watchlist.ErrTooLarge)
		}
		if slices.ContainsFunc(v.Items, func(it ReportItem) bool { return it.Op != OpCreate && it.Op != OpReplace && it.Op != OpWithdraw }) {
			return fmt.Errorf("operation: %w", ErrUnknown)
		}
	case EntryBatch:
		if len(v.Items) > MaxItems {
			return fmt.Errorf("%d of at most %d items: %w", len(v.Items), MaxItems, watchlist.ErrTooLarge)
		}
		for _, it := range v.Items {
			if err := it.Op.check(); err != nil {
				return err
			}
		}
	}
	return nil
}

func (o Op) check() error {
	switch o {
	case OpCreate, OpReplace, OpPatch, OpWithdraw, OpFaceAdd, OpFaceRemove:
		return nil
	}
	return fmt.Errorf("operation: %w", ErrUnknown)
}

// Encode gives the bytes of r, for the idempotency record and for the answer to
// a forwarding node.
func (r Result) Encode() ([]byte, error) {
	b, err := Marshal(r)
	return b, wrap.Error(err, "encode result")
}

// DecodeResult reads the bytes of Result.Encode, as strictly as Decode.
func DecodeResult(b []byte) (Result, error) {
	var r Result
	if err := Unmarshal(b, &r); err != nil {
		return Result{}, fmt.Errorf("decode result: %w", err)
	}
	return r, nil
}
