package transport

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"

	"github.com/fxamacker/cbor/v2"

	"vigie/internal/wrap"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// typeCBOR is the content type of every handler's answer. A 404 without this type comes from an unknown route.
const typeCBOR = "application/cbor"

// MaxReply is the usual limit on the size of an answer, in bytes.
const MaxReply = 1 << 20

// Errors that cross the control plane.
var (
	// ErrNotLeader means that the asked node is not the leader and did nothing.
	ErrNotLeader = errors.New("not the leader")
	// ErrNotTaken means that the target of a leadership transfer did not take over. Nothing else happened.
	ErrNotTaken = fmt.Errorf("no other voter took leadership over in time: %w", watchlist.ErrNoLeader)
	// ErrRefused means that the peer refused for a reason that has no wire code.
	ErrRefused = errors.New("refused by the peer")
	// ErrUnknownRequest means that the peer's release does not have the route.
	ErrUnknownRequest = fmt.Errorf("its release does not know the request: %w", ErrRefused)
	// ErrClosing means that the node is shutting down.
	ErrClosing = fmt.Errorf("the node is shutting down: %w", watchlist.ErrNoLeader)
	// ErrClock means that the node's clock is not trusted to stamp commands or to date certificates.
	ErrClock = fmt.Errorf("the leader's clock is not trusted, set it right: %w", watchlist.ErrNoLeader)
	// ErrOlderRelease means that the cluster writes commands that this binary cannot read.
	ErrOlderRelease = errors.New("this release is older than what the cluster writes: install the release of the other nodes")
	// ErrTokenRefused means that a join token is unknown, used, expired or for another role.
	ErrTokenRefused = errors.New("the join token was refused: unknown, used, ended, or for another role; ask for a new one")
	// ErrAddressTaken means that a node wants to join at the address of a member.
	ErrAddressTaken = errors.New("a member has this cluster address already")
	// ErrCopy means that a node announced itself while the same member answers elsewhere.
	ErrCopy = errors.New("this node is a copy of a member that runs at another address: stop one of the two, and use 'vigie join' " +
		"with an empty data folder to add a node")
)

// codes maps errors to wire codes. The first match counts, so an error comes before the errors that it wraps.
var codes = []struct {
	code   string
	status int
	err    error
}{
	{"not_leader", http.StatusMisdirectedRequest, ErrNotLeader},
	{"not_taken", http.StatusServiceUnavailable, ErrNotTaken},
	{"clock", http.StatusServiceUnavailable, ErrClock},
	{"no_leader", http.StatusServiceUnavailable, watchlist.ErrNoLeader},
	{"outcome_unknown", http.StatusBadGateway, watchlist.ErrOutcomeUnknown},
	{"too_large", http.StatusRequestEntityTooLarge, watchlist.ErrTooLarge},
	{"disk_full", http.StatusInsufficientStorage, watchlist.ErrDiskFull},
	{"disk_stuck", http.StatusServiceUnavailable, watchlist.ErrDiskStuck},
	{"overloaded", http.StatusTooManyRequests, watchlist.ErrOverloaded},
	{"not_found", http.StatusNotFound, watchlist.ErrNotFound},
	{"not_member", http.StatusForbidden, ErrNotMember},
	{"rotating", http.StatusConflict, watchlist.ErrRotating},
	{"member_away", http.StatusServiceUnavailable, watchlist.ErrMemberAway},
	{"older_release", http.StatusConflict, ErrOlderRelease},
	{"bad_token", http.StatusForbidden, ErrTokenRefused},
	{"address_taken", http.StatusConflict, ErrAddressTaken},
	{"copy", http.StatusConflict, ErrCopy},
}

// errorReply is the body of a failed answer.
type errorReply struct {
	Code   string `cbor:"1,keyasint"`
	Detail string `cbor:"2,keyasint"`
}

// decoder ignores unknown fields, because a peer may run a newer release.
var decoder = func() cbor.DecMode {
	m, err := cbor.DecOptions{
		DupMapKey: cbor.DupMapKeyEnforcedAPF, IndefLength: cbor.IndefLengthForbidden, TagsMd: cbor.TagsForbidden,
		MaxNestedLevels: 12, MaxArrayElements: 4096, MaxMapPairs: 256,
	}.DecMode()
	if err != nil {
		panic(err) // constant options
	}
	return m
}()

// Decode decodes a peer's message into v. The error never quotes the message, which may hold personal data.
func Decode(b []byte, v any) error {
	if err := decoder.Unmarshal(b, v); err != nil {
		return errors.New("malformed message")
	}
	return nil
}

// Handle serves POST requests for path by decoding the body, calling f and replying with its result.
func Handle[In, Out any](mux *http.ServeMux, path string, f func(context.Context, In) (Out, error)) {
	mux.HandleFunc("POST "+path, func(w http.ResponseWriter, r *http.Request) {
		var in In
		if err := ReadRequest(r, &in); err != nil {
			Reply(w, nil, err)
			return
		}
		out, err := f(r.Context(), in)
		Reply(w, out, err)
	})
}

// Reply answers with v as CBOR or, if err is not nil, with the status and wire code of err.
func Reply(w http.ResponseWriter, v any, err error) {
	if err == nil {
		b, merr := command.Marshal(v)
		if merr == nil {
			WriteBody(w, http.StatusOK, b)
			return
		}
		err = merr
	}
	out := errorReply{Code: "internal", Detail: err.Error()}
	status := http.StatusInternalServerError
	for _, c := range codes {
		if errors.Is(err, c.err) {
			out.Code, status = c.code, c.status
			break
		}
	}
	b, merr := command.Marshal(out)
	if merr != nil {
		b = nil
	}
	WriteBody(w, status, b)
}

// WriteBody answers with bytes that are already encoded.
func WriteBody(w http.ResponseWriter, status int, b []byte) {
	w.Header().Set("Content-Type", typeCBOR)
	w.Header().Set("Content-Length", strconv.Itoa(len(b)))
	w.WriteHeader(status)
	// A failed write means that the peer has gone.
	_, _ = w.Write(b)
}

// ReadBody reads a request's body. The transport has already limited its size.
func ReadBody(r *http.Request) ([]byte, error) {
	b, err := io.ReadAll(r.Body)
	return b, wrap.Error(err, "reading a request")
}

// ReadRequest decodes a request's body into v.
func ReadRequest(r *http.Request, v any) error {
	b, err := ReadBody(r)
	if err != nil {
		return err
	}
	return Decode(b, v)
}

// Redact strips an error of the details that an unauthenticated caller must not see.
func Redact(err error) error {
	public := []error{
		ErrTokenRefused, ErrOlderRelease, ErrAddressTaken, watchlist.ErrNoLeader, watchlist.ErrOutcomeUnknown, watchlist.ErrOverloaded,
	}
	for _, known := range public {
		if errors.Is(err, known) {
			return known
		}
	}
	if err != nil {
		return ErrRefused
	}
	return nil
}
