package request

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"runtime"
	"runtime/debug"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/google/uuid"

	"vigie/node"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// Env is what every handler needs: the node, the clock, ids, and reads and writes that are consistent with the cluster. Fields that
// api.Options also has are described there. It is safe for concurrent use.
type Env struct {
	Node      *node.Node
	Logger    *slog.Logger
	Metrics   *Metrics
	Scheduler *Scheduler
	Now       func() time.Time
	Post      string

	ReadTimeout, WriteTimeout, AnswerTimeout time.Duration
	// Stopping is set once the server begins to shut down.
	Stopping atomic.Bool

	listed atomic.Bool // see HasList
}

// Idempotency identifies a write, so that the cluster applies it once however often it is sent.
type Idempotency struct {
	// Key is the client's, "" for none.
	Key string
	// Request is what must be the same when the key is used again; it holds no secret.
	Request any
	// once, when not nil, keeps the hash for the other commands of the request.
	CachedHash *[]byte
}

// computeHash returns the SHA-256 of operation and request, or nil without a key.
func (i Idempotency) computeHash(operation string) ([]byte, error) {
	if i.Key == "" {
		return nil, nil
	}
	if i.CachedHash != nil && *i.CachedHash != nil {
		return *i.CachedHash, nil
	}
	b, err := json.Marshal(i.Request)
	if err != nil {
		return nil, fmt.Errorf("hash a request: %w", err)
	}
	h := sha256.New()
	h.Write([]byte(operation + "\n"))
	h.Write(b)
	sum := h.Sum(nil)
	if i.CachedHash != nil {
		*i.CachedHash = sum
	}
	return sum, nil
}

// ForPart derives the idempotency of the nth command of a request.
func (i Idempotency) ForPart(n int) Idempotency {
	if i.Key != "" && n > 0 {
		i.Key += "#" + strconv.Itoa(n)
	}
	return i
}

// idNamespace scopes the ids that are derived from idempotency keys.
var idNamespace = uuid.MustParse("6d1f2f0e-5f0e-4b0e-9d38-8c9f3d0f5a11")

// NewID draws the id of an entry or a request.
func (env *Env) NewID() string {
	return uuid.Must(uuid.NewV7()).String() // Only a failed read of crypto/rand is an error, and that never fails.
}

// DeriveID returns a new UUID. With an idempotency key every try gets the same id, so that a replayed answer names the record that
// the first try made.
func (env *Env) DeriveID(c *Call, i Idempotency, what string) string {
	if i.Key == "" {
		return env.NewID()
	}
	return uuid.NewSHA1(idNamespace, []byte(c.Caller.ID+"\n"+c.Operation.ID+"\n"+i.Key+"\n"+what)).String()
}

// Propose replicates one command and records its index in the call. A refusal of the state machine is an error. A client that goes
// away does not stop the write. On return this node has applied the command, so that the next request sees it, unless the node lags
// by more than ownWriteTimeout.
func (env *Env) Propose(ctx context.Context, i Idempotency, body command.Body) (command.Result, error) {
	return env.ProposeWithin(ctx, env.WriteTimeout, i, body)
}

// ProposeWithin is like Propose, with another timeout.
func (env *Env) ProposeWithin(ctx context.Context, patience time.Duration, i Idempotency, body command.Body) (command.Result, error) {
	c := CallOf(ctx)
	e := command.New(c.Caller.ID, body)
	hash, err := i.computeHash(c.Operation.ID)
	if err != nil {
		return command.Result{}, err
	}
	e.IdemKey, e.IdemHash = i.Key, hash
	wctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), patience)
	defer cancel()
	r, err := env.Node.Consensus.Propose(wctx, e)
	switch {
	case errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, watchlist.ErrNoLeader):
		return r, &Error{Code: "outcome_unknown", Cause: err}
	case err != nil:
		return r, err
	case r.Code != command.OK:
		return r, ConvertRefusal(r)
	}
	c.RecordWrite(r.Index, r.Replayed)
	awaited, stop := context.WithTimeout(wctx, ownWriteTimeout)
	defer stop()
	if err := env.Node.Consensus.WaitIndex(awaited, r.Index); err != nil {
		env.Logger.Warn("this node lags behind its own write", "index", r.Index, "error", err)
	}
	return r, nil
}

// ownWriteTimeout bounds the wait for a write to come back from the leader.
const ownWriteTimeout = time.Second

// LocalRead is the value of the parameter consistency that lets a read skip the leader.
const LocalRead = "local"

// PrepareRead waits until this node has applied minIndex and, with leader, all that is committed. It then stamps the answer.
func (env *Env) PrepareRead(ctx context.Context, leader bool, minIndex int64) error {
	rctx, cancel := context.WithTimeout(ctx, env.ReadTimeout)
	defer cancel()
	if minIndex > 0 {
		if err := env.Node.Consensus.WaitIndex(rctx, uint64(minIndex)); err != nil {
			return explainTimeout(ctx, err, "index_not_reached")
		}
	}
	if leader {
		if err := env.Node.Consensus.Linearizable(rctx); err != nil {
			return explainTimeout(ctx, err, "no_leader")
		}
	}
	CallOf(ctx).SetStamp(env.Node.Consensus.Stamp())
	return nil
}

// explainTimeout turns the error of a wait that took too long into a problem. A wait that the client gave up keeps its error.
func explainTimeout(ctx context.Context, err error, code string) error {
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return &Error{Code: code, Cause: err}
	}
	return err
}

// CatchUp waits until this node has applied all that is committed, so that a change can start from a local read.
func (env *Env) CatchUp(ctx context.Context) error {
	rctx, cancel := context.WithTimeout(ctx, env.ReadTimeout)
	defer cancel()
	return explainTimeout(ctx, env.Node.Consensus.Linearizable(rctx), "no_leader")
}

// WaitIndex waits until this node has applied a raft index.
func (env *Env) WaitIndex(ctx context.Context, index uint64) error {
	rctx, cancel := context.WithTimeout(ctx, env.ReadTimeout)
	defer cancel()
	return explainTimeout(ctx, env.Node.Consensus.WaitIndex(rctx, index), "index_not_reached")
}

// WriteContext returns the context of a write. It has its own timeout and outlasts the client, because the outcome is audited.
func (env *Env) WriteContext(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithoutCancel(ctx), env.WriteTimeout)
}

// NewIdempotency returns the idempotency of a request with a body about the record with an id. Either may be absent.
func NewIdempotency(key, id string, body any) Idempotency {
	return Idempotency{Key: key, Request: Target{Entry: id, Body: body}}
}

// HasList reports whether the node has a state to answer from. A node never loses that state.
func (env *Env) HasList() bool {
	if !env.listed.Load() && env.Node.Consensus.Stamp().AppliedIndex > 0 {
		env.listed.Store(true)
	}
	return env.listed.Load()
}

// ErrPanic is the error of a handler that panicked.
var ErrPanic = errors.New("panic")

// CatchPanic calls run and turns a panic into ErrPanic, so that the node goes on.
func (env *Env) CatchPanic(c *Call, run func() error) (err error) {
	defer func() {
		r := recover()
		if r == nil {
			return
		}
		if r == http.ErrAbortHandler {
			panic(r)
		}
		// The value may hold personal data: only the runtime's own errors are shown, of others the type.
		what := fmt.Sprintf("value of type %T", r)
		if re, ok := r.(runtime.Error); ok {
			what = re.Error()
		}
		env.Metrics.panics.Inc()
		env.Logger.Error("panic in a request", slog.String("trace", c.Trace),
			slog.String("panic", what), slog.String("stack", string(debug.Stack())))
		err = ErrPanic
	}()
	return run()
}

// Target is what the idempotency of a change remembers. Its JSON is hashed into the replicated state, so its fields never change.
type Target struct {
	Entry, Face, IfMatch string
	Body                 any
}

// LatestTime is the latest that it may be: Now, or a clock in doubt that is ahead of it. No date before it counts as a future one.
func (env *Env) LatestTime() time.Time {
	if doubt := env.Node.Consensus.Stamp().Clock; doubt.Machine > doubt.Trusted {
		return time.UnixMilli(doubt.Machine)
	}
	return env.Now()
}
