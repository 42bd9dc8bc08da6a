package transport

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"vigie/internal/wait"

	"vigie/watchlist"
	"vigie/watchlist/command"
)

// CallError is a call that got no complete answer.
type CallError struct {
	err error
	// Unsent is true if the peer certainly did not get the request.
	Unsent bool
}

// Error implements error.
func (e *CallError) Error() string { return e.err.Error() }

// Unwrap returns the cause.
func (e *CallError) Unwrap() error { return e.err }

// guardedBody is a request body that can be withheld until its first byte is read. net/http may still be writing a
// request after the call has returned, so only the body can guarantee that the peer never gets the request.
type guardedBody struct {
	r     *bytes.Reader
	state *atomic.Int32 // 0, bodyBegun or bodyWithheld
}

const (
	bodyBegun    = 1
	bodyWithheld = 2
)

var errWithheld = errors.New("the request was given up")

// Read implements io.Reader.
func (b guardedBody) Read(p []byte) (int, error) {
	if !b.state.CompareAndSwap(0, bodyBegun) && b.state.Load() == bodyWithheld {
		return 0, errWithheld
	}
	return b.r.Read(p)
}

// Close implements io.Closer.
func (guardedBody) Close() error { return nil }

// Post sends in to a member as CBOR and decodes the answer into out, which may be nil.
func Post(ctx context.Context, client *http.Client, peer watchlist.NodeID, path string, in, out any) error {
	return PostLimit(ctx, client, peer, path, in, out, MaxReply)
}

// PostLimit is Post for an answer of up to limit bytes.
func PostLimit(ctx context.Context, client *http.Client, peer watchlist.NodeID, path string, in, out any, limit int64) error {
	b, err := command.Marshal(in)
	if err != nil {
		return fmt.Errorf("encoding a request: %w", err)
	}
	body, err := RoundTrip(ctx, client, http.MethodPost, peer, path, b, limit)
	if err != nil || out == nil {
		return err
	}
	return Decode(body, out)
}

// RoundTrip sends one request to a member and returns up to limit bytes of the answer. The error is a *CallError if no
// answer arrived, and otherwise the error that the peer reported.
func RoundTrip(
	ctx context.Context, client *http.Client, method string, peer watchlist.NodeID, path string, in []byte, limit int64,
) ([]byte, error) {
	var state atomic.Int32
	req, err := http.NewRequestWithContext(ctx, method, "https://"+string(peer)+path, nil)
	if err != nil {
		return nil, fmt.Errorf("making a request: %w", err)
	}
	if len(in) > 0 {
		// net/http asks for a fresh body when it finds a connection dead before writing anything.
		req.GetBody = func() (io.ReadCloser, error) { return guardedBody{bytes.NewReader(in), &state}, nil }
		req.Body, req.ContentLength = guardedBody{bytes.NewReader(in), &state}, int64(len(in))
	}
	resp, err := client.Do(req)
	if err != nil {
		return nil, &CallError{err: fmt.Errorf("asking node %s: %w", peer, err), Unsent: state.CompareAndSwap(0, bodyWithheld)}
	}
	defer resp.Body.Close()
	var buf bytes.Buffer
	buf.Grow(int(min(max(resp.ContentLength, 0), MaxReply)) + bytes.MinRead)
	if _, err := buf.ReadFrom(io.LimitReader(resp.Body, limit)); err != nil {
		return nil, &CallError{err: fmt.Errorf("reading the answer of node %s: %w", peer, err)}
	}
	b := buf.Bytes()
	if resp.StatusCode == http.StatusOK {
		return b, nil
	}
	if resp.StatusCode == http.StatusNotFound && resp.Header.Get("Content-Type") != typeCBOR {
		return nil, ErrUnknownRequest
	}
	return nil, ReplyError(b)
}

// ReplyError decodes the body of a failed answer. An error without a known code wraps ErrRefused.
func ReplyError(b []byte) error {
	var e errorReply
	if err := Decode(b, &e); err != nil {
		return ErrRefused
	}
	for _, c := range codes {
		if c.code == e.Code {
			return fmt.Errorf("%w (peer: %s)", c.err, e.Detail)
		}
	}
	return fmt.Errorf("%w: %s", ErrRefused, e.Detail)
}

// ClassifyLeaderError wraps the error of a call to the leader in watchlist.ErrNoLeader if the call certainly had no
// effect, and in watchlist.ErrOutcomeUnknown if the answer was lost. Other errors pass unchanged.
func ClassifyLeaderError(err error) error {
	var ce *CallError
	switch {
	case errors.As(err, &ce) && !ce.Unsent:
		return fmt.Errorf("%w: %w", watchlist.ErrOutcomeUnknown, err)
	case errors.As(err, &ce), errors.Is(err, ErrNotLeader):
		return fmt.Errorf("%w: %w", watchlist.ErrNoLeader, err)
	}
	return err
}

// Pause waits for d, as between two tries. It returns false if ctx ends first.
func Pause(ctx context.Context, d time.Duration) bool { return wait.Sleep(ctx, d) == nil }

// Poll waits for a condition of the cluster that sends no signal. It returns ErrClosing once stopping is closed.
func Poll(ctx context.Context, stopping <-chan struct{}, ok func() bool) error {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for !ok() {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("waiting for the cluster: %w", ctx.Err())
		case <-stopping:
			return ErrClosing
		}
	}
	return nil
}
