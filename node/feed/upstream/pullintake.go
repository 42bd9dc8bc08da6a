package upstream

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/time/rate"

	"vigie/cluster/received"
	"vigie/cluster/registry"
	"vigie/watchlist"
	"vigie/watchlist/command"
	"vigie/watchlist/feed"
)

const (
	// inline is the most bytes of parts that one command carries, beside the rest of
	// it; a longer part is staged in pieces of that size.
	inline = 56 << 10
	// maxPlain is the most that the buckets of one command hold unpacked, so that no
	// command holds up the others for long.
	maxPlain = 4 << 20
	// A partner may have burst bytes written at once, and then perSecond: what goes into
	// the log, and what is rewritten for it.
	burst     = 256 << 20
	perSecond = 4 << 20
)

// Cluster is the node that feeds are received for.
type Cluster interface {
	// Propose puts a command into the log and gives its result.
	Propose(ctx context.Context, e command.Envelope) (command.Result, error)
	// WaitIndex returns once this node has applied an index.
	WaitIndex(ctx context.Context, index uint64) error
	// Registry is the node's replicated state.
	Registry() *registry.Store
	// Clock is the present time, Unix milliseconds, and whether other nodes agree.
	Clock() (now int64, trusted bool)
}

// errRaced: somebody else took the same part over meanwhile; begin anew.
var errRaced = errors.New("the feed has moved on here")

// intake puts parts of one partner's feed into the log.
type intake struct {
	c      Cluster
	origin watchlist.Country
	actor  string
	limit  *rate.Limiter
}

func newIntake(c Cluster, origin watchlist.Country, actor string) *intake {
	return &intake{c: c, origin: origin, actor: actor, limit: rate.NewLimiter(perSecond, burst)}
}

// kept is what this node has accepted of the feed; Feed is "" until something was.
type kept struct {
	registry.Received
	r feed.Ratchet
}

// view reads the node's state.
func (in *intake) view(fn func(*registry.View) error) error {
	v, err := in.c.Registry().View()
	if err != nil {
		return fmt.Errorf("partner's feed: %w", err)
	}
	return errors.Join(fn(v), v.Close())
}

func (in *intake) kept() (k kept, err error) {
	err = in.view(func(v *registry.View) error {
		k.Received, err = v.Received(in.origin)
		if errors.Is(err, watchlist.ErrNotFound) {
			return nil
		}
		if err == nil && k.Feed != "" {
			k.r, err = feed.DecodeRatchet(k.Ratchet)
		}
		return err
	})
	return k, err
}

// readBodyVersion returns the newest version of the bodies that every member reads.
func (in *intake) readBodyVersion() (uint8, error) {
	reader, err := in.c.Registry().Level()
	return received.BodyVersion(reader), err
}

// now is the present time. The origin's is never held against it: either may be wrong, and withdrawals must cross all the same.
func (in *intake) now() int64 {
	now, _ := in.c.Clock()
	return now
}

// try judges parts on this node's state and changes nothing.
func (in *intake) try(id feed.ID, parts []command.ReceivedPart) (t *received.Taking, err error) {
	clock := feed.Clock{Now: in.now()}
	err = in.view(func(v *registry.View) error {
		pins, err := received.PinsOf(v, in.origin)
		if err != nil {
			return err
		}
		if t, err = received.Begin(v, pins, string(id), clock); err != nil {
			return err
		}
		return t.Take(parts)
	})
	return t, err
}

// take tries parts and, if they hold, has every node take them over, all or none. At
// most one of them may be longer than a command.
func (in *intake) take(ctx context.Context, id feed.ID, parts []command.ReceivedPart) error {
	isShortFrame := len(parts) == 1 && feed.PartType(parts[0].Type) == feed.PartFrame && len(parts[0].Data) <= inline/2
	if id.Post() != "" && isShortFrame {
		// The state machine verifies the frame too, and a post need not guard its log against its home. Only a refusal is tried
		// here, to learn its reason.
		_, err := in.propose(ctx, command.ReceivedParts{Origin: in.origin, Feed: string(id), Parts: parts})
		if !errors.Is(err, errRaced) {
			return err
		}
	}
	t, err := in.try(id, parts)
	if err != nil {
		return err
	}
	cost := t.Written()
	cost += watchlist.Sum(parts, func(p command.ReceivedPart) int { return len(p.Data) })
	if err := in.limit.WaitN(ctx, min(cost, burst)); err != nil {
		return fmt.Errorf("partner's feed: %w", err)
	}
	for i, p := range parts {
		if len(p.Data) > inline/2 {
			sum, err := in.stage(ctx, p.Data)
			if err != nil {
				return err
			}
			parts[i].Data, parts[i].Staged = nil, sum
		}
	}
	for {
		res, err := in.propose(ctx, command.ReceivedParts{Origin: in.origin, Feed: string(id), Parts: parts})
		if err != nil || !res.More {
			return err
		}
		if err := in.limit.WaitN(ctx, min(t.Written(), burst)); err != nil {
			return fmt.Errorf("partner's feed: %w", err)
		}
	}
}

// stage puts a part into the log in pieces.
func (in *intake) stage(ctx context.Context, b []byte) ([]byte, error) {
	sum := sha256.Sum256(b)
	for at := 0; at < len(b); at += inline {
		piece := command.ReceivedPiece{Origin: in.origin, Sum: sum[:], Size: uint32(len(b)), Offset: uint32(at), Data: b[at:min(at+inline, len(b))]}
		if _, err := in.propose(ctx, piece); err != nil {
			return nil, err
		}
	}
	return sum[:], nil
}

// propose sends a command and waits until this node has applied it.
func (in *intake) propose(ctx context.Context, body command.Body) (command.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	res, err := in.c.Propose(ctx, command.New(in.actor, body))
	if err != nil {
		return res, fmt.Errorf("partner's feed: %w", err)
	}
	switch res.Code {
	case command.OK:
		return res, in.c.WaitIndex(ctx, res.Index)
	case command.FeedRefused, command.NotFound:
		// It held here a moment ago.
		return res, errRaced
	}
	return res, fmt.Errorf("partner's feed: the command was refused: %s", res.Code)
}

// lacking lists the buckets with records that have no copy here, although their owner
// shows them.
func (in *intake) lacking() (out []int, err error) {
	now := in.now()
	isLacking := func(r registry.ReceivedRecord) bool {
		return r.Aside || r.Revoked > 0 || isDropped(r) && r.Expires > now
	}
	err = in.view(func(v *registry.View) error {
		if k, err := v.Received(in.origin); err == nil && k.Live == k.Entries+k.Reports {
			return nil // Every record has its copy.
		}
		for n := range feed.Buckets {
			list, err := v.ReceivedBucket(in.origin, n)
			if err != nil {
				return err
			}
			if slices.ContainsFunc(list, isLacking) {
				out = append(out, n)
			}
		}
		return nil
	})
	return out, err
}

// table is the table of bucket hashes of what is held here.
func (in *intake) table() (table []byte, err error) {
	err = in.view(func(v *registry.View) error {
		table, err = received.Table(v, in.origin)
		return err
	})
	return table, err
}

func part(t feed.PartType, data, proof []byte) command.ReceivedPart {
	return command.ReceivedPart{Type: uint8(t), Data: data, Proof: proof}
}
