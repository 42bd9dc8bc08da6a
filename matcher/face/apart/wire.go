package apart

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/fxamacker/cbor/v2"

	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/mrz"
)

// overhead is what a message may have beside the photo in it.
const overhead = 1 << 20

// errTooLong: the other side announces more than it may send.
var errTooLong = errors.New("a message of the face worker is too long")

// task says what is wanted of a photo.
type task string

const (
	taskExtract task = "extract"
	taskEnrol   task = "enrol"
	taskJudge   task = "judge" // as a probe
	taskEnrolOK task = "judge-reference"

	taskEnrolHOG task = "enrol-hog"
	taskScanPage task = "scan-page"
	taskConvert  task = "convert"

	// These are the command line's.
	taskShrink   task = "shrink"
	taskScanZone task = "scan-zone"
	taskBoth     task = "both"
)

type request struct {
	Task  task            `cbor:"1,keyasint"`
	Photo watchlist.Photo `cbor:"2,keyasint"`
	// Long is the most pixels on the long side of taskShrink's answer.
	Long int `cbor:"3,keyasint,omitempty"`
}

type reply struct {
	Sample watchlist.FaceSample  `cbor:"1,keyasint"`
	Stages []watchlist.StageTime `cbor:"2,keyasint,omitempty"`
	// Kept is the photo that an entry keeps, or the answer to taskConvert or taskShrink.
	Kept []byte `cbor:"3,keyasint,omitempty"`
	// Refused is a *watchlist.FaceError, Failed any other error.
	Refused *refusal `cbor:"4,keyasint,omitempty"`
	Failed  string   `cbor:"5,keyasint,omitempty"`
	// Scan answers taskScanPage and taskScanZone.
	Scan *mrz.Scan `cbor:"6,keyasint,omitempty"`
	// Reference is the second template of taskBoth.
	Reference []float32 `cbor:"7,keyasint,omitempty"`
}

type refusal struct {
	Code, Detail, Cause string
	Boxes               []watchlist.Box
	Measure             *watchlist.FaceMeasure
}

// error gives the reply's error as the engine made it, but for the type of its cause.
func (r *reply) error() error {
	switch {
	case r.Refused != nil:
		e := &watchlist.FaceError{Code: r.Refused.Code, Detail: r.Refused.Detail, Boxes: r.Refused.Boxes, Measure: r.Refused.Measure}
		if r.Refused.Cause != "" {
			e.Err = errors.New(r.Refused.Cause)
		}
		return e
	case r.Failed != "":
		return errors.New(r.Failed)
	}
	return nil
}

// fail puts an error into the reply.
func (r *reply) fail(err error) {
	var face *watchlist.FaceError
	switch {
	case err == nil:
	case errors.As(err, &face):
		r.Refused = &refusal{Code: face.Code, Detail: face.Detail, Boxes: face.Boxes, Measure: face.Measure}
		if face.Err != nil {
			r.Refused.Cause = face.Err.Error()
		}
	default:
		r.Failed = err.Error()
	}
}

// send writes one message: its length, four bytes, and its CBOR.
func send(w io.Writer, v any) error {
	body, err := cbor.Marshal(v)
	if err != nil {
		return fmt.Errorf("encoding for the face worker: %w", err)
	}
	_, err = w.Write(append(binary.BigEndian.AppendUint32(make([]byte, 0, 4+len(body)), uint32(len(body))), body...))
	return err
}

// receive reads one message of at most limit bytes.
func receive(r io.Reader, limit int64, v any) error {
	var head [4]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return err
	}
	n := int64(binary.BigEndian.Uint32(head[:]))
	if n > limit {
		return errTooLong
	}
	body := make([]byte, n)
	if _, err := io.ReadFull(r, body); err != nil {
		return err
	}
	return wrap.Error(cbor.Unmarshal(body, v), "decoding a message of the face worker")
}
