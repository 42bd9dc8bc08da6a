package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/internal/rpc"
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
func (n *Node) serveOffer(w http.ResponseWriter, r *http.Request) {
	var o stateOffer
	if err := rpc.ReadRequest(r, &o); err != nil {
		rpc.Reply(w, nil, err)
		return
	}
	if n.repairing.Load() { // what its registry has, raft does not
		rpc.Reply(w, nil, fmt.Errorf("%w: %w", rpc.ErrRefused, ErrRepairing))
		return
	}
	if have := n.rep.fsm.Applied(); have >= o.Index {
		rpc.Reply(w, offerReply{have}, nil)
		return
	}
	n.least.Store(o.Index)
	select {
	case n.offered <- struct{}{}:
	default: // it is at it
	}
	rpc.Reply(w, offerReply{}, nil)
}

// offerState waits while a follower fetches the state, and gives the index that it
// reached. The error wraps errUnknownRequest when its release knows no transfer.
func (n *Node) offerState(id raft.ServerID, index uint64) (uint64, error) {
	if n.rep.fsm.Applied() < index {
		// What members hand over is the state as of a command, and raft's snapshot also
		// covers entries behind the last one, such as a leader's first: the follower would
		// wait for the next write. So there is one, which changes nothing.
		ctx, cancel := context.WithTimeout(context.Background(), n.askTimeout())
		_, err := n.proposals.apply(ctx, command.New(actorNode, command.ReaderPut{Version: 1}), nil)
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

// InstallSnapshot implements raft.Transport. Raft would send the snapshot in one go,
// and all of it again after a cut. So the follower fetches the state by itself; one of a
// release that can't gets the snapshot.
func (t *raftTransport) InstallSnapshot(id raft.ServerID, target raft.ServerAddress, args *raft.InstallSnapshotRequest, resp *raft.InstallSnapshotResponse, data io.Reader) error {
	have, err := uint64(0), error(rpc.ErrUnknownRequest)
	if t.offer != nil {
		have, err = t.offer(id, args.LastLogIndex)
	}
	if errors.Is(err, rpc.ErrUnknownRequest) {
		return t.NetworkTransport.InstallSnapshot(id, target, args, resp, data)
	}
	if err != nil {
		return err
	}
	t.ahead.Store(id, have)
	*resp = raft.InstallSnapshotResponse{Term: args.Term, Success: true}
	return nil
}

// AppendEntries implements raft.Transport. A follower that fetched its state by itself
// is ahead of the snapshot that raft believes it got: it is sent nothing that it has.
func (t *raftTransport) AppendEntries(id raft.ServerID, target raft.ServerAddress, args *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if err := sendable(args); err != nil {
		return err
	}
	v, ok := t.ahead.Load(id)
	if !ok || len(args.Entries) == 0 {
		return t.NetworkTransport.AppendEntries(id, target, args, resp)
	}
	have, first := v.(uint64), args.Entries[0].Index
	if last := first + uint64(len(args.Entries)) - 1; last <= have {
		*resp = raft.AppendEntriesResponse{Term: args.Term, LastLog: have, Success: true}
		return nil
	}
	if first <= have {
		rest := *args
		at := args.Entries[have-first]
		rest.PrevLogEntry, rest.PrevLogTerm, rest.Entries = at.Index, at.Term, args.Entries[have-first+1:]
		args = &rest
	}
	err := t.NetworkTransport.AppendEntries(id, target, args, resp)
	if err == nil {
		// Not after a cut: raft would offer the same entries again, which the follower can't
		// place, and then go back one by one through all of its log.
		t.ahead.Delete(id)
	}
	return err
}

// take hands raft a snapshot that this node has got by itself.
func (t *raftTransport) take(ctx context.Context, req *raft.InstallSnapshotRequest, data io.Reader) error {
	answer := make(chan raft.RPCResponse, 1)
	select {
	case t.own <- raft.RPC{Command: req, Reader: data, RespChan: answer}:
	case <-ctx.Done():
		return ctx.Err()
	}
	select {
	case a := <-answer:
		if resp, ok := a.Response.(*raft.InstallSnapshotResponse); a.Error == nil && (!ok || !resp.Success) {
			return errors.New("raft did not take the snapshot")
		}
		return a.Error
	case <-ctx.Done():
		return ctx.Err()
	}
}
