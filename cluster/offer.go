package cluster

import (
	"context"
	"fmt"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/internal/rpc"
	"vigie/cluster/internal/wait"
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
func (n *Node) serveOffer(_ context.Context, o stateOffer) (offerReply, error) {
	if n.repairing.Load() { // what its registry has, raft does not
		return offerReply{}, fmt.Errorf("%w: %w", rpc.ErrRefused, ErrRepairing)
	}
	if have := n.rep.FSM.Applied(); have >= o.Index {
		return offerReply{have}, nil
	}
	n.least.Store(o.Index)
	wait.Wake(n.offered) // unless it is at it
	return offerReply{}, nil
}

// offerState waits while a follower fetches the state, and gives the index that it
// reached. The error wraps rpc.ErrUnknownRequest when its release knows no transfer.
func (n *Node) offerState(id raft.ServerID, index uint64) (uint64, error) {
	if n.rep.FSM.Applied() < index {
		// What members hand over is the state as of a command, and raft's snapshot also
		// covers entries behind the last one, such as a leader's first: the follower would
		// wait for the next write. So there is one, which changes nothing.
		ctx, cancel := context.WithTimeout(context.Background(), n.askTimeout())
		_, err := n.proposals.Apply(ctx, command.New(actorNode, command.ReaderPut{Version: 1}), nil)
		cancel()
		if err != nil {
			// Perhaps for want of this very follower: raft's snapshot needs no majority.
			return 0, fmt.Errorf("%w: %w", rpc.ErrUnknownRequest, err)
		}
	}
	for n.leads() {
		var got offerReply
		ctx, cancel := context.WithTimeout(context.Background(), n.askTimeout())
		err := n.post(ctx, watchlist.NodeID(id), pathOffer, stateOffer{index}, &got)
		cancel()
		if err != nil || got.Have >= index {
			return got.Have, err
		}
		select {
		case <-time.After(n.timing.heartbeat):
		case <-n.stopping:
			return 0, rpc.ErrClosing
		}
	}
	return 0, rpc.ErrNotLeader
}
