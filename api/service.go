package api

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/google/uuid"

	"vigie/api/gen"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// service implements the operations; its methods lie in the files named after
// their resources.
type service struct{ *Server }

var _ gen.StrictServerInterface = (*service)(nil)

// idempotency identifies a write, so that the cluster applies it once however often it is sent.
type idempotency struct {
	// key is the client's, "" for none.
	key string
	// request is what must be the same when the key is used again; it holds no
	// secret.
	request any
	// once, when not nil, keeps the hash for the other commands of the request.
	cachedHash *[]byte
}

// computeHash returns the SHA-256 of operation and request, or nil without a key.
func (i idempotency) computeHash(operation string) ([]byte, error) {
	if i.key == "" {
		return nil, nil
	}
	if i.cachedHash != nil && *i.cachedHash != nil {
		return *i.cachedHash, nil
	}
	b, err := json.Marshal(i.request)
	if err != nil {
		return nil, fmt.Errorf("hash a request: %w", err)
	}
	h := sha256.New()
	h.Write([]byte(operation + "\n"))
	h.Write(b)
	sum := h.Sum(nil)
	if i.cachedHash != nil {
		*i.cachedHash = sum
	}
	return sum, nil
}

// forPart derives the idempotency of the nth command of a request.
func (i idempotency) forPart(n int) idempotency {
	if i.key != "" && n > 0 {
		i.key += "#" + strconv.Itoa(n)
	}
	return i
}

// idNamespace scopes the ids that are derived from idempotency keys.
var idNamespace = uuid.MustParse("6d1f2f0e-5f0e-4b0e-9d38-8c9f3d0f5a11")

// deriveID returns a new UUID. With an idempotency key every try gets the same id, so that a replayed answer names the record that
// the first try made.
func (s *service) deriveID(c *call, i idempotency, what string) (string, error) {
	if i.key == "" {
		return s.opt.NewID()
	}
	return uuid.NewSHA1(idNamespace, []byte(c.caller.ID+"\n"+c.op.id+"\n"+i.key+"\n"+what)).String(), nil
}

// deriveKeyID returns the id of a new API key: 16 hexadecimal digits, which are the same for every try of a request.
func (s *service) deriveKeyID(c *call, i idempotency) (string, error) {
	id, err := s.deriveID(c, i, "key")
	if err != nil {
		return "", err
	}
	sum := sha256.Sum256([]byte(id))
	return hex.EncodeToString(sum[:8]), nil
}

// propose replicates one command and records its index in the call. A refusal of the state machine is an error. A client that goes
// away does not stop the write. On return this node has applied the command, so that the next request sees it, unless the node lags
// by more than ownWriteTimeout.
func (s *service) propose(ctx context.Context, i idempotency, body command.Body) (command.Result, error) {
	return s.proposeWithin(ctx, s.opt.WritePatience, i, body)
}

// proposeWithin is like Propose, with another timeout.
func (s *service) proposeWithin(ctx context.Context, patience time.Duration, i idempotency, body command.Body) (command.Result, error) {
	c := callOf(ctx)
	e := command.New(c.caller.ID, body)
	hash, err := i.computeHash(c.op.id)
	if err != nil {
		return command.Result{}, err
	}
	e.IdemKey, e.IdemHash = i.key, hash
	wctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), patience)
	defer cancel()
	r, err := s.deps.Writer.Propose(wctx, e)
	switch {
	case errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, watchlist.ErrNoLeader):
		return r, &apiError{code: "outcome_unknown", cause: err}
	case errors.Is(err, watchlist.ErrUpgrading) && e.MinReader == command.DetailsReader &&
		(body.Kind() == command.KindEntryPut || body.Kind() == command.KindEntryBatch):
		return r, &apiError{code: "upgrade_unfinished", detail: detailsNeedUpgrade, cause: err}
	case err != nil:
		return r, err
	case r.Code != command.OK:
		return r, convertRefusal(r)
	}
	c.recordWrite(r.Index, r.Replayed)
	awaited, stop := context.WithTimeout(wctx, ownWriteTimeout)
	defer stop()
	if err := s.deps.Consistency.WaitIndex(awaited, r.Index); err != nil {
		s.opt.Logger.Warn("this node lags behind its own write", "index", r.Index, "error", err)
	}
	return r, nil
}

// detailsNeedUpgrade is the answer to an entry that some member could not read yet.
const detailsNeedUpgrade = "An entry can have parents, warnings and contact once every node runs the new release. " +
	"Leave them out for now, or ask the operator to update the nodes that 'vigie cluster members' names."

// ownWriteTimeout bounds the wait for a write to come back from the leader.
const ownWriteTimeout = time.Second

// prepareRead waits until this node has applied minIndex and, with leader, all that is committed. It then stamps the answer.
func (s *service) prepareRead(ctx context.Context, leader bool, minIndex int64) error {
	rctx, cancel := context.WithTimeout(ctx, s.opt.ReadPatience)
	defer cancel()
	if minIndex > 0 {
		if err := s.deps.Consistency.WaitIndex(rctx, uint64(minIndex)); err != nil {
			return explainTimeout(ctx, err, "index_not_reached")
		}
	}
	if leader {
		if err := s.deps.Consistency.Linearizable(rctx); err != nil {
			return explainTimeout(ctx, err, "no_leader")
		}
	}
	callOf(ctx).setStamp(s.deps.Consistency.Stamp())
	return nil
}

// explainTimeout turns the error of a wait that took too long into a problem. A wait that the client gave up keeps its error.
func explainTimeout(ctx context.Context, err error, code string) error {
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		return &apiError{code: code, cause: err}
	}
	return err
}

// catchUp waits until this node has applied all that is committed, so that a change can start from a local read.
func (s *service) catchUp(ctx context.Context) error {
	rctx, cancel := context.WithTimeout(ctx, s.opt.ReadPatience)
	defer cancel()
	return explainTimeout(ctx, s.deps.Consistency.Linearizable(rctx), "no_leader")
}

// waitIndex waits until this node has applied a raft index.
func (s *service) waitIndex(ctx context.Context, index uint64) error {
	rctx, cancel := context.WithTimeout(ctx, s.opt.ReadPatience)
	defer cancel()
	return explainTimeout(ctx, s.deps.Consistency.WaitIndex(rctx, index), "index_not_reached")
}

// timeAt converts Unix milliseconds to a time in UTC.
func timeAt(ms int64) time.Time { return time.UnixMilli(ms).UTC() }

// Writer replicates commands.
type Writer interface {
	// Propose sends a command through the leader and returns what applying it
	// gave, once it is on a quorum's disks. Errors: watchlist.ErrNoLeader,
	// ErrTooLarge, ErrOutcomeUnknown, ErrOverloaded, ErrDiskFull. Safe for
	// concurrent use.
	Propose(ctx context.Context, e command.Envelope) (command.Result, error)
}

// Consistency tells how fresh this node is.
type Consistency interface {
	// WaitIndex returns once the node has applied the index.
	WaitIndex(ctx context.Context, index uint64) error
	// Linearizable returns once the node has applied all that was committed
	// when it was called; watchlist.ErrNoLeader when it can't know.
	Linearizable(ctx context.Context) error
	// Stamp is cheap and never blocks.
	Stamp() watchlist.ListStamp
}

// writeContext returns the context of a write. It has its own timeout and outlasts the client, because the outcome is audited.
func (s *service) writeContext(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithoutCancel(ctx), s.opt.WritePatience)
}

// newIdempotency returns the idempotency of a request with a body about the record with an id. Either may be absent.
func newIdempotency(key, id string, body any) idempotency {
	return idempotency{key: key, request: target{Entry: id, Body: body}}
}
