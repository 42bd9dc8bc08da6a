package cluster

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"vigie/cluster/member/transport"
	"vigie/watchlist"
)

// handOver gives leadership to the voter to, any for "", that answers now, is not known to have a wrong
// state, and that fit takes (nil: any), the most advanced first. Raft's own choice goes by what it sent last,
// which may be to a node that is down.
func (n *Node) handOver(ctx context.Context, to watchlist.NodeID, fit func(progressReply) bool) error {
	type heir struct {
		server   raft.Server
		received uint64
	}
	var mu sync.Mutex
	var heirs []heir
	var wg sync.WaitGroup
	for _, s := range n.Replica.Servers() {
		if s.Suffrage != raft.Voter || s.ID == raft.ServerID(n.Identity.Node) || to != "" && s.ID != raft.ServerID(to) {
			continue
		}
		wg.Go(func() {
			if p, err := n.askProgress(ctx, watchlist.NodeID(s.ID)); err == nil && (fit == nil || fit(p)) && !n.knownWrong(watchlist.NodeID(s.ID)) {
				mu.Lock()
				heirs = append(heirs, heir{s, p.Received})
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	slices.SortFunc(heirs, func(a, b heir) int { return cmp.Compare(b.received, a.received) })
	err := fmt.Errorf("no fit voter answers: %w", watchlist.ErrNoLeader)
	for _, h := range heirs {
		if err = n.abdicate(ctx, h.server); err == nil {
			return nil
		}
		if err = fmt.Errorf("%w: %w", transport.ErrNotTaken, err); !n.Leads() || ctx.Err() != nil {
			return err
		}
	}
	return err
}

// abdicate has a voter stand for election at once, with all that is in this node's log, and waits
// until this node leads no more. Commands wait meanwhile.
//
// Raft's own LeadershipTransfer (v1.8.0) can hang after an earlier one to a follower that did not
// answer in time. Its node then refuses every command whenever it leads again, until it is restarted:
// simulated seed 3215.
func (n *Node) abdicate(ctx context.Context, heir raft.Server) error {
	ctx, cancel := context.WithTimeout(ctx, 2*n.timing.election)
	defer cancel()
	go func() {
		select {
		case <-n.stopping: // which waits for the commands that are held back
			cancel()
		case <-ctx.Done():
		}
	}()
	resume, err := n.Proposer.Hold(ctx, n.timing.election/2)
	if err != nil {
		return err
	}
	defer resume()
	for {
		p, err := n.askProgress(ctx, watchlist.NodeID(heir.ID))
		if err != nil {
			return err
		}
		if p.Received >= n.Replica.Raft.LastIndex() {
			break
		}
		if !transport.Pause(ctx, time.Millisecond) {
			return fmt.Errorf("node %s lacks the end of the log: %w", heir.ID, ctx.Err())
		}
	}
	addr, id := n.Replica.Raft.LeaderWithID()
	stand := raft.TimeoutNowRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(id), Addr: []byte(addr)}}
	err = n.Replica.Await(ctx, answered(func() error {
		return n.trans.TimeoutNow(heir.ID, heir.Address, &stand, new(raft.TimeoutNowResponse))
	}))
	if err != nil {
		return fmt.Errorf("asking node %s to stand for election: %w", heir.ID, err)
	}
	for n.Leads() {
		if !transport.Pause(ctx, time.Millisecond) {
			return fmt.Errorf("node %s was not elected: %w", heir.ID, ctx.Err())
		}
	}
	return nil
}

// answered is a call that waits for its answer, as a raft.Future.
type answered func() error

// Error implements raft.Future.
func (f answered) Error() error { return f() }
