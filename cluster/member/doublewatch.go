package member

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
)

// DoubleWatch notices copies of running members, and knows whether this node is one. It is safe for concurrent use.
type DoubleWatch struct {
	// AskAddress asks whoever answers as a member for the address that it advertises. It returns "" without an answer.
	AskAddress func(context.Context, watchlist.NodeID) string
	// Memory is how long a copy is reported after its last announcement.
	Memory time.Duration
	Log    *slog.Logger

	isCopy atomic.Bool
	last   atomic.Pointer[sighting]
}

type sighting struct {
	advice string
	at     time.Time
}

// CheckMove refuses a member's new address while that member still answers at its recorded one.
func (w *DoubleWatch) CheckMove(ctx context.Context, m watchlist.Member, address string) error {
	if m.ClusterAddr == "" || address == m.ClusterAddr || w.AskAddress(ctx, m.ID) != m.ClusterAddr {
		return nil
	}
	advice := fmt.Sprintf("a copy of %s runs at %q and is refused: stop it. If nobody made that copy, its keys are stolen", m.Name, address)
	if w.Advise() == "" {
		w.Log.Error(advice, "event", "member_copied")
	}
	w.last.Store(&sighting{advice, time.Now()})
	return transport.ErrCopy
}

// NoteAnswer takes the result of this node's own announcement. Only an announcement that was accepted clears a copy.
func (w *DoubleWatch) NoteAnswer(err error) {
	if err == nil {
		w.isCopy.Store(false)
	}
	if errors.Is(err, transport.ErrCopy) && !w.isCopy.Swap(true) {
		w.Log.Error(transport.ErrCopy.Error(), "event", "member_copied")
	}
}

// Advise says what an operator must do about a copy, or "".
func (w *DoubleWatch) Advise() string {
	if w.isCopy.Load() {
		return transport.ErrCopy.Error()
	}
	if last := w.last.Load(); last != nil && time.Since(last.at) < w.Memory {
		return last.advice
	}
	return ""
}

// Guard keeps a copy from opening raft connections, so that it asks for no votes in the name of its original.
func (w *DoubleWatch) Guard(stream raft.StreamLayer) raft.StreamLayer {
	return guardedStream{stream, w}
}

type guardedStream struct {
	raft.StreamLayer
	watch *DoubleWatch
}

// Dial implements raft.StreamLayer.
func (s guardedStream) Dial(address raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	if s.watch.isCopy.Load() {
		return nil, transport.ErrCopy
	}
	return s.StreamLayer.Dial(address, timeout)
}
