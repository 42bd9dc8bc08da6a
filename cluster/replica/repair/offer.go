package repair

import (
	"context"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/cluster/replica"
	"vigie/cluster/seam"
	"vigie/internal/wait"
	"vigie/watchlist"
	"vigie/watchlist/command"
)

// stateOffer tells a follower that the leader's log does not reach back to where it
// stands any more: it must get the state of raft index Index, or a later one.
type stateOffer struct {
	Index uint64 `cbor:"1,keyasint"`
}

// offerReply says which state the follower has, 0 while it has none of that index.
type offerReply struct {
	Have uint64 `cbor:"1,keyasint"`
}

// serveOffer has this node fetch a state by itself, and says when it has it.
func (t *Transfers) serveOffer(_ context.Context, o stateOffer) (offerReply, error) {
	if t.Quarantine.IsRepairing() { // what its registry has, raft does not
		return offerReply{}, fmt.Errorf("%w: %w", transport.ErrRefused, ErrRepairing)
	}
	if have := t.Replica.FSM.Applied(); have >= o.Index {
		return offerReply{have}, nil
	}
	t.least.Store(o.Index)
	wait.Wake(t.offered) // unless it is at it
	return offerReply{}, nil
}

// Offerer is the leader's end of an offer. It needs no running raft until OfferState is called. Set every field.
type Offerer struct {
	Replica *replica.Replica
	Net     seam.Callers
	// Heartbeat is raft's, and AskTimeout bounds a short question to a member.
	Heartbeat, AskTimeout time.Duration
	// ApplyAsLeader commits a command without forwarding it.
	ApplyAsLeader func(context.Context, command.Envelope) (command.Result, error)
	// Stopping is closed when the node stops.
	Stopping <-chan struct{}
}

// OfferState waits while a follower fetches the state, and gives the index that it
// reached. The error wraps transport.ErrUnknownRequest when raft must send its snapshot.
func (o *Offerer) OfferState(id raft.ServerID, index uint64) (uint64, error) {
	if o.Replica.FSM.Applied() < index {
		// What members hand over is the state as of a command, and raft's snapshot also
		// covers entries behind the last one, such as a leader's first: the follower would
		// wait for the next write. So there is one, which changes nothing.
		ctx, cancel := context.WithTimeout(context.Background(), o.AskTimeout)
		_, err := o.ApplyAsLeader(ctx, command.New(replica.NodeActor, command.LevelPut{Version: 1}))
		cancel()
		if err != nil {
			// Perhaps for want of this very follower: raft's snapshot needs no majority.
			return 0, fmt.Errorf("%w: %w", transport.ErrUnknownRequest, err)
		}
	}
	for o.Replica.Leads() {
		var got offerReply
		ctx, cancel := context.WithTimeout(context.Background(), o.AskTimeout)
		err := transport.Post(ctx, o.Net.Client(), watchlist.NodeID(id), pathOffer, stateOffer{index}, &got)
		cancel()
		if err != nil || got.Have >= index {
			return got.Have, err
		}
		select {
		case <-time.After(o.Heartbeat):
		case <-o.Stopping:
			return 0, transport.ErrClosing
		}
	}
	return 0, transport.ErrNotLeader
}
